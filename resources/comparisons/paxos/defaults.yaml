duration: 1 s
compare: latency
values: [40..80 ms, 1..2 ms]
sliders: [acceptors, latency, proposers, loss]
ready-made: [backoff, proposers]
cases:
  - {when: dial.multi = on and dial.alpha = off or chosen != none, compare: acceptors, value: 7, measure: messages-sent}
