duration: 60 s
compare: consumers
values: [3, 4]
sliders: [arrivals, service, consumers, visibility, limit]
set: [traffic=fixed]
cases:
  - {action: crash, compare: visibility, value: 1 s}
  - {when: dial.partitions > 1, compare: partitions, value: 3}
