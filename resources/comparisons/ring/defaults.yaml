duration: 0 s
compare: scheme
values: [mod, ring, rendezvous]
sliders: [vnodes, servers, keys]
set: [seeded=on]
ready-made: [ring-and-mod, virtual-nodes, keys-moved]
cases:
  - {action: vnodes, compare: vnodes, value: 200, measure: deviation}
  - {when: dial.scheme = bounded, compare: scheme, value: ring, measure: spread}
  - {when: dial.hash = number, set: [hash=xxhash64, keys=5000]}
  - {action: add}
  - {action: add-at}
  - {action: remove}
  - {when: dial.scheme = ring, compare: vnodes, value: 200, measure: deviation, set: keys=1000}
