the-cluster: top
cluster-simulation-nodes-messages-and-faults: top
pauses-of-every-length: machinery-states.html#pauses-of-every-length
merging-equal-states: machinery-states.html#merging-equal-states
