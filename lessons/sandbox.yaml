# Settings that every topic with a network has. See README.md for the format.
settings:
  - name: latency
    label: Message delay
    tooltip: Each message takes a random time in this range to arrive.
  - name: loss
    label: Message loss
    tooltip: The percentage of messages that the network drops.
  - name: duplicate
    label: Duplicate messages
    tooltip: The percentage of messages that arrive twice.
  - name: reorder
    label: Reorder messages
    tooltip: Lets a message overtake an earlier one on the same link.
