duration: 60 s
compare: latency
values: [1..2 ms, 40..80 ms]
sliders: [timeout, arrivals, latency, objective]
set: [traffic=fixed]
