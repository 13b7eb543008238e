duration: 60 s
compare: policy
values: [least-connections, two-choices, round-robin]
sliders: [arrivals, service, slow, servers, timeout]
givens: ["slow=Slowdown of {server}", "speed=Speed of {server}"]
ready-made: [policies, supermarket]
cases:
  - {when: dial.health-check != none, action: crash, compare: health-check, value: none, measure: overall.failed}
