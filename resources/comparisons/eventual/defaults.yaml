duration: 1 s
compare: fanout
values: [2, 1, 3]
sliders: [latency, gossip, fanout, loss, servers]
cases:
  - {when: dial.spread = gossip, action: partition, compare: gossip, value: 150 ms}
