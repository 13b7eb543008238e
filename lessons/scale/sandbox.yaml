scenarios:
  - name: Shared queue
    id: shared-queue
    description: Three workers can finish 30 jobs per second, and on average only 27 arrive. The system has run for over 20 s. Why do jobs still wait?
    chart: queue
    actions: [job, stall, measure]
    settings: [workers, arrivals, queues]
    panels: [workers, metrics]
    rules: [A job arrives, A worker starts a job, A worker finishes a job]
    script: |
      topic scale
      seed 1202
      workers 3
      arrivals 27
      run 20 s
      run until waiting = 0
      note "Three workers can finish 30 jobs per second, and on average only 27 arrive. Why would a job ever wait?" at queue why "Arrivals and service times are random, so the average says little about any one second." auto
      run until waiting >= 8
      run until waiting = 0
      expect busy > 0.88 and busy < 0.92 and wait > 250 ms
      note "At 90% **utilization**, bursts are so common that the mean wait exceeds 250 ms." at queue try "add a fourth worker" "workers 4" "measure" why "Only the spare 10% of capacity can clear a backlog, so waits grow sharply as utilization nears 100%."
  - name: Separate queues
    id: separate-queues
    description: Each job goes to a random worker. Watch a worker sit idle while jobs wait for another.
    chart: queue
    actions: [job, stall, measure]
    settings: [queues, workers, arrivals]
    panels: [workers, metrics]
    rules: [A job arrives, A worker starts a job, A worker finishes a job]
    script: |
      topic scale
      workers 3
      arrivals 24
      queues separate
      run 10 s
      run until waiting = 0
      note "Each worker has its own queue, and each job joins one at random. Is that as good as one shared queue?" at queue why "The capacity is the same either way, but a job cannot move once it has joined a queue." auto
      run until waiting >= 10
      run until working < 3
      expect waiting > 0
      note "Jobs waited for one worker while another had nothing to do." at queue try "share one queue" "queues shared" "measure" why "With a shared queue, a job waits only if every worker is busy."
  - name: Amdahl's law
    id: amdahls-law
    description: Eight workers share one job, and seven of them wait for its serial part.
    actions: [split]
    settings: [workers, contention]
    panels: [workers]
    rules: [All workers share one job]
    script: |
      topic scale
      workers 8
      contention 20 %
      note "Eight workers share one job, but 20% of it is **serial**: only one worker can do that part. How much faster will it finish?" at workers why "Extra workers shorten only the parallel part of a job." auto
      split
      run until split.phase = done
      expect split.speedup > 3.3 and split.speedup < 3.4
      note "The serial part limits eight workers to a speedup of 3.3. This is **Amdahl's law**." at phase/serial try "double the workers" "workers 16" "split" why "The speedup is 1 / (0.2 + 0.8 / 8). No number of workers can push it past 5."
  - name: All-to-all communication
    id: all-to-all-communication
    description: Every worker sends its result to every other, so adding workers can slow the job down.
    actions: [split]
    settings: [workers, coherency]
    panels: [workers]
    rules: [All workers share one job]
    script: |
      topic scale
      workers 6
      coherency 10 %
      note "Six workers share one job, but each must send its result to all the others. Do more workers still help?" at workers why "Each worker's share of the job shrinks as 1/N, but the number of messages grows as N(N − 1)." auto
      split
      run until split.phase = done
      expect split.speedup < 3
      note "Six workers spent more time exchanging results than computing them, so the speedup is only 1.5." at phase/exchange try "use only three workers" "workers 3" "split" why "Past some point, another worker adds more communication than it saves in computation."
  - name: Closed-loop load test
    id: closed-loop-load-test
    description: The client sends nothing while the worker is stalled, so it measures only one slow job.
    chart: percentiles
    actions: [stall, measure]
    settings: [clients, pace]
    panels: [workers, curve, metrics]
    rules: [A worker finishes a job, A client gets its response, The workers stall]
    script: |
      topic scale
      clients 1
      pace 50 ms
      service 20 ms
      service-distribution constant
      run 5100 ms
      note "This **closed-loop** load test waits for each response before it sends another job. Can it measure a stall correctly?" at source why "Real users keep arriving during a stall, but a closed-loop client stops sending." auto
      run 110 ms
      stall 1 s
      run 1600 ms
      expect measured.p99 = 20 ms and true.p99 > 900 ms
      note "The measured p99 is 20 ms, but the corrected p99 is almost a second." at truth try "stall the worker again" "stall 1 s" why "The correction adds the jobs that the client should have sent during the stall, each with the wait it would have had."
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
    changes:
      - {to: none, say: New jobs stop arriving., label: Traffic stops}
      - {say: "Jobs now arrive at a rate of {value} per second.", label: Traffic changes}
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
    changes:
      - {to: shared, say: The workers now share one queue., label: Shared queue}
      - {say: Each worker now has its own queue., label: Separate queues}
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
events:
  - event: scale.waits
    label: "Job {job} waits"
    at: [queue, workers]
    cases:
      - {with: idle, label: "Job {job} waits", title: "Job {job} waits although W{idle} is idle.", at: [queue, workers]}
  - {event: scale.stays_idle, at: [workers, queue]}
  - event: scale.rejected
    tell: never
    label: "Job {job} rejected"
    at: [queue, workers]
    causes:
      - {after: scale.waits}
  - {event: scale.stalled, label: Stall, at: [service, workers]}
  - {event: scale.measured_anew, label: Measurements reset, at: [queue, workers]}
  - {event: scale.swept, label: Sweep, title: "The sweep measures worker counts from {from} to {to}.", at: [queue, workers]}
  - {event: scale.given, label: New measurements, at: [queue, workers]}
  - event: scale.split_done
    label: Job done
    at: [summary, workers]
    causes:
      - {after: [scale.parallel, scale.serial]}
  - {event: scale.serial, label: Serial part, at: [phase/serial, workers]}
  - {event: scale.parallel, label: Parallel part, at: [phase/parallel, workers], tell: always}
  - {event: scale.began, label: "Job {job} starts", at: [queue, workers]}
  - {event: dial.turned, at: [queue, workers]}
  - {event: flaw.switched, at: [queue, workers]}
  - {event: scale.finished, at: [service, workers]}
  - {event: scale.exchange, at: [phase/exchange, workers], tell: always}
situations:
  - id: overload
    after: scale.waits
    if: waiting >= 10
    while: waiting >= 4 and dial.arrivals != none and predicted.wait = none
    tone: trouble
    label: Overload
    say: The workers cannot keep up with the arrivals.
    why: They have no spare capacity to clear the backlog.
    at: [queue, workers]
  - id: long-queue
    after: scale.waits
    if: waiting >= 8 and dial.clients = none
    while: waiting >= 1 and predicted.wait != none
    tone: trouble
    label: Backlog builds
    say: "The average load is below capacity, but a burst has left a backlog."
    why: For a while, jobs arrived faster than they finished. Catching up takes time.
    at: [queue, workers]
  - id: drained
    after: scale.finished
    follows: [long-queue, overload]
    if: waiting = 0
    tone: recovery
    label: Backlog drains
    say: The workers have caught up.
    why: Only spare capacity clears a backlog, so busier workers take longer to recover.
    at: [queue, workers]
  - id: all-busy
    after: scale.waits
    follows: drained
    if: waiting = 1 and dial.queues = shared and dial.arrivals != none and flaws = none and predicted.wait != none
    label: A job waits
    say: Job {job} must wait, because no worker is free.
    why: Jobs arrive at random, so they sometimes come in bursts.
    at: [queue, workers]
  - id: idle-worker
    after: [scale.waits, scale.finished]
    if: waiting >= 3
    while: dial.queues = separate and waiting > 0 and ((working < 2 and workers > 1) or (working < 3 and workers > 2) or (working < 4 and workers > 3))
    tone: trouble
    label: A worker idles
    say: A worker sits idle while jobs wait for another.
    why: With separate queues, a job cannot move to a free worker.
    at: [queue, workers]
  - id: one-slow-job
    after: scale.finished
    if: dial.clients = 1 and dial.arrivals = none and dial.pace <= 200 ms and event.time > 500
    tone: trouble
    label: One slow job
    say: The client records one slow job, which took {time}.
    why: It skipped the jobs that it should have sent in the meantime.
    at: source
  - id: omission
    after: scale.finished
    follows: one-slow-job
    times: 5
    while: measured.p99 < 100 and true.p99 > 300
    tone: trouble
    label: Stall is hidden
    say: "The measured p99 is far too low, because the skipped jobs were never measured. This is **coordinated omission**."
    why: "The client stopped sending exactly when the system was slow."
    at: [measured, source]
  - id: steady
    after: scale.finished
    while: waiting < 8 and predicted.wait != none and dial.queues = shared and flaws = none
    if: waiting = 0
    times: 5
    since: [scale.stalled, scale.rejected]
    label: Keeping up
    say: The workers are keeping up with the arrivals.
    why: A job waits only if it arrives while every worker is busy.
    at: [queue, workers]
# Conditions on the time or on a count leave a run's first operations to be told step by step.
answers:
  - after: scale.measured_anew
    if: dial.arrivals != none
    wait-ms: 20000
    say: Over the last 20 s, the mean wait was <wait> ms, at <busy%> utilization.
    why: Waits grow sharply as utilization nears 100%. Separate queues make them longer still.
    at: [queue, workers]
  - after: dial.turned
    if: dial.arrivals != none and (event.dial = workers or event.dial = arrivals or event.dial = queues or event.dial = service)
    wait-ms: 5000
    watch: waiting
    say: ["In the 5 s since this change, the number of waiting jobs {changed} from {before} to {after}.", "After 5 s, the number of waiting jobs is unchanged, at <waiting>."]
    why: The queue length varies at random. Reset the measurements to compare mean waits.
    at: [queue, workers]
  - after: [scale.serial, scale.parallel]
    if: time > 0
    wait-ms: 60000
    until: split.phase = done
    say: The job finishes in <split.time> ms, a speedup of <split.speedup> over a single worker.
    why: More workers shorten the parallel part, but not the serial part, and they lengthen any exchange of results.
    at: [summary, workers]
    otherwise: The job is still running.
  - after: scale.stalled
    if: dial.arrivals = none and true.p99 > 300 and event.time <= 1000
    wait-ms: 1200
    say: After this stall, the measured p99 is <measured.p99> ms, and the corrected p99 is <true.p99> ms.
    why: A closed-loop client records one slow job per stall, so its p99 rises only once those exceed 1% of all jobs.
    at: [measured, source]
  - after: dial.turned
    if: dial.arrivals != none or dial.clients != none
    wait-ms: 5000
    watch: waiting
    say: ["In the 5 s since this change, the number of waiting jobs {changed} from {before} to {after}.", "After 5 s, the number of waiting jobs is unchanged, at <waiting>."]
    why: Jobs wait when they arrive faster than the workers finish them.
    at: [queue, workers]
  - after: flaw.switched
    if: flaws contains own-queues and event.flaw contains Each
    say: "New flaw: {flaw}. It matters when several workers share a heavy load."
    why: A flaw can go unnoticed until the code that it breaks has to make a decision.
  - after: flaw.switched
    if: flaws contains forgets-the-wait and event.flaw contains omits
    say: "New flaw: {flaw}. It matters when jobs have to wait."
    why: A flaw can go unnoticed until the code that it breaks has to make a decision.
