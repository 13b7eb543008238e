scenarios:
  - name: Shared queue
    id: shared-queue
    description: Three workers share one queue at 90% utilization, so bursts of jobs have to wait.
    chart: queue
    script: |
      topic scale
      workers 3
      arrivals 27
  - name: Separate queues
    id: separate-queues
    description: Each job goes to a random worker. Watch a worker sit idle while jobs wait for another.
    chart: queue
    script: |
      topic scale
      workers 3
      arrivals 24
      queues separate
  - name: Amdahl's law
    id: amdahls-law
    description: Eight workers share one job, and seven of them wait for its serial part.
    script: |
      topic scale
      workers 8
      contention 20 %
      split
  - name: All-to-all communication
    id: all-to-all-communication
    description: Every worker sends its result to every other, so adding workers can slow the job down.
    script: |
      topic scale
      workers 6
      coherency 10 %
      split
  - name: Closed-loop load test
    id: closed-loop-load-test
    description: The client sends nothing while the worker is stalled, so it measures only one slow job.
    chart: percentiles
    script: |
      topic scale
      clients 1
      pace 50 ms
      service 20 ms
      service-distribution constant
      run 210 ms
      stall 1 s

actions:
  - verb: job
    label: Send a job
  - verb: split
    label: Split one job
  - verb: stall
    label: Stall the workers
  - verb: measure
    label: Reset measurements
    menu: yes

settings:
  - name: workers
    label: Workers
    tooltip: The number of workers that run jobs.
    main: yes
  - name: arrivals
    label: Arrival rate (jobs/s)
    tooltip: Jobs arrive at random at this average rate, however busy the workers are (an open loop).
    main: yes
  - name: service
    label: Service time
    tooltip: The mean time that one worker needs for one job.
    main: yes
  - name: contention
    label: Serial fraction
    tooltip: The fraction of a job that only one worker can run while the others wait. Also called contention.
    main: yes
  - name: coherency
    label: Message cost
    tooltip: The time to send a result to one other worker, as a fraction of a job. Also called coherency.
  - name: service-distribution
    label: Service time distribution
    tooltip: How much the service time varies from job to job.
    choices:
      - {value: exponential, label: Exponential, description: "Most jobs are short, and a few are very long."}
      - {value: constant, label: Constant, description: Every job takes the same time.}
  - name: clients
    label: Closed-loop clients
    tooltip: Each of these clients waits for a response before it sends its next job.
  - name: pace
    label: Client interval
    tooltip: The planned time between a client's jobs. Without it, a client sends as soon as it has a response.
    when: dial.clients != none
  - name: queue
    label: Queue limit
    tooltip: A new job is rejected if this many jobs are already waiting.
  - name: queues
    label: Queues
    tooltip: Whether the workers share one queue or each has its own.
    choices:
      - {value: shared, label: Shared, description: A free worker takes the oldest job.}
      - {value: separate, label: Separate, description: Each job joins the queue of a random worker.}

rules:
  - title: A job arrives
    code: scale/work#arrive
    lines:
      - text: "if a worker is idle: start(job)"
        flaws: [own-queues]
        when: dial.queues = shared
      - text: "pick a random worker and its queue"
        when: dial.queues = separate
      - text: "if that worker is idle: start(job)"
        when: dial.queues = separate
      - text: "else if queue is full: reject job"
        events: [scale.rejected]
        values: "job {job}"
      - text: "else: append job to queue"
        events: [scale.waits]
        values: "job {job}, position {place}"
  - title: A worker starts a job
    code: scale/work#begin
    lines:
      - text: "wait = now − job.arrived"
      - text: "run job for its service time"
        events: [scale.began]
        values: "job {job} on W{worker}"
  - title: A worker finishes a job
    code: scale/work#finish
    lines:
      - text: "latency = now − job.arrived"
        events: [scale.finished]
        values: "{time} for job {job}"
        flaws: [forgets-the-wait]
      - text: "if queue is not empty:"
      - text: "  start(first job in queue)"
  - title: A client gets its response
    code: scale/work#client
    lines:
      - text: "wait until its interval has passed"
      - text: "send the next job"
  - title: All workers share one job
    reason: More workers shorten only the parallel part of a job, so the rest limits the speedup.
    code: scale/schedule#phases
    lines:
      - text: "W1 runs the serial part; others wait"
        events: [scale.serial]
      - text: "each runs 1/N of the parallel part"
        events: [scale.parallel]
      - text: "repeat N − 1 times:"
        when: dial.coherency > 0 %
      - text: "  each sends its result to one other"
        when: dial.coherency > 0 %
        events: [scale.exchange]
        values: "round {round}"
      - text: "speedup = work / elapsed time"
        events: [scale.split_done]
        values: "{work} / {time}"
  - title: The workers stall
    code: scale/work#stall
    lines:
      - text: "delay every running job"
        events: [scale.stalled]
        values: "by {time}"
      - text: "keep accepting new jobs"
milestones:
  - {event: scale.rejected, label: "Job {job} rejected"}
  - {event: scale.stalled, label: Stall}
  - {event: scale.measured_anew, label: Measurements reset}
  - {event: scale.swept, label: Sweep, headline: "The sweep measures worker counts from {from} to {to}."}
  - {event: scale.given, label: New measurements}
  - {event: scale.split_done, label: Job done}
  - {event: scale.serial, label: Serial part}
  - {event: scale.parallel, label: Parallel part}
  - {event: scale.waits, label: "Job {job} waits"}
  - {event: scale.began, label: "Job {job} starts"}
causes:
  - {events: scale.split_done, after: [scale.parallel, scale.serial]}
  - {events: scale.rejected, after: scale.waits}
