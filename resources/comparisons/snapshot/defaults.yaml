duration: 200 ms
compare: latency
values: [40..80 ms, 1..2 ms]
sliders: [servers, latency, transfer-every]
