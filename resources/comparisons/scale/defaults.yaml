duration: 60 s
compare: workers
values: [4, 6]
sliders: [arrivals, workers, service, contention, coherency]
