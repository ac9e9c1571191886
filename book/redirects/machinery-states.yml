every-state: top
states-as-data: top
