duration: 1 s
compare: replicas
values: [3, 1, 2]
sliders: [latency, servers, timeout, loss]
