reference: simulation-reference.html
experiments-reference: simulation-reference.html
what-a-model-can-use: simulation-reference.html#what-a-model-can-use
one-run-or-many: simulation-reference.html#one-run-or-many
every-order: simulation-reference.html#every-order
when-a-search-is-inconclusive: simulation-reference.html#when-a-search-is-inconclusive
