"""Try pauses of every length at once, by leaving the time of each step unknown.

In a search, `now()` returns a `Moment`. Comparing two of them splits the run: in one
branch enough time has passed, and in the other it hasn't. A `Zone` holds what the
answers so far say about the times, so that no branch contradicts itself. Model checkers
for timed automata work this way (Bengtsson and Yi, "Timed Automata", 2004).
"""
