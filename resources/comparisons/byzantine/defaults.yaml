duration: 1 s
compare: servers
values: [7, 5]
sliders: [latency, wait, servers, loss]
