duration: 1 s
compare: mode
values: [local, quorum, linearizable]
sliders: [latency, read-quorum, write-quorum, timeout]
cases:
  - {when: dial.handoff = on, compare: latency, value: 1..2 ms}
  - {when: dial.mode = local, action: partition, compare: latency, value: 1..2 ms}
