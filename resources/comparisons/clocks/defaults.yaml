duration: 200 ms
compare: flaw.no-maximum
values: ["on", "off"]
sliders: [latency, loss, servers]
