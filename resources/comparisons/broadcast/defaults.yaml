duration: 200 ms
compare: protocol
values: [isis, lamport, sequencer]
sliders: [latency, servers, loss]
cases:
  - {when: dial.protocol = relay, action: crash, compare: protocol, value: isis, measure: all-deliveries}
