the-cluster: machinery-cluster.html
histories: machinery-histories.html
drawing: top
for-later-chapters: machinery-states.html
the-machinery: top
what-a-model-can-use: simulation-reference.html#what-a-model-can-use
one-run: simulation-reference.html#one-run-or-many
every-order: simulation-reference.html#every-order
