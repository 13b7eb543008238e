# How the sandbox presents this topic. See app/session/sandbox/README.md for the format.
scenarios:
  - name: Trip and recover
    id: trip-and-recover
    description: A circuit breaker stops calls to a failing service, the dependency. It opens after three failures in a row, and tries again 2 s later.
    actions: [succeed, fail, down, up]
    settings: [trip, wait, errors]
    panels: [graph, states, calls]
    rules: [A call arrives, While closed or disabled, A call finishes, Breaker checks its trip rule, While open, While half-open]
    script: |
      topic breaker
      seed 117
      trip consecutive 3
      wait 2 s
      arrivals 2
      service 200 ms
      note "A circuit breaker stops calls to a failing service, the dependency. It opens after three failures in a row, and tries again 2 s later." auto
      run until answered = 2
      errors 100 %
      run until state = open
      errors 0 %
      run until state = closed
      expect rejected > 0
      note "The breaker blocked calls for 2 s, and closed once a probe succeeded."  # TRY Stop the dependency, and see what a failed probe does.
  - name: Flaky dependency
    id: flaky-dependency
    description: With 40% errors, three failures in a row happen by chance, so the breaker keeps opening.
    actions: [succeed, fail, down, up]
    settings: [trip, wait, errors]
    panels: [graph, states, calls]
    rules: [A call arrives, While closed or disabled, A call finishes, Breaker checks its trip rule, While open, While half-open]
    script: |
      topic breaker
      trip consecutive 3
      wait 2 s
      arrivals 4
      service 200 ms
      errors 40 %
      note "With 40% errors, three failures in a row happen by chance, so the breaker keeps opening." auto
      run until state = open
      run until state = closed
      run until state = open
      note "Random failures keep opening the breaker, which rejects good calls too."  # TRY Require 10 failures in a row under the trip rule.
  - name: Outage
    id: outage
    description: The dependency goes down and stays down, so every probe fails and the breaker reopens.
    actions: [down, up]
    settings: [trip, wait, fallback]
    panels: [graph, states, calls]
    rules: [A call arrives, While closed or disabled, A call finishes, Breaker checks its trip rule, While open, While half-open]
    script: |
      topic breaker
      trip count-window 10
      wait 2 s
      arrivals 4
      service 200 ms
      note "The dependency goes down and stays down, so every probe fails and the breaker reopens." auto
      run 1 s
      down
      run until openings = 3
      note "Once the breaker opened, only its probes reached the dependency."  # TRY Start the dependency, and watch the next probe.
  - name: Bad requests
    id: bad-requests
    description: The breaker ignores HTTP 400 errors. Set Client errors to Failure, and it cuts off a healthy dependency.
    chart: answers
    actions: [succeed, fail]
    settings: [client-errors, bad-requests, trip]
    panels: [graph, states, calls]
    rules: [A call arrives, While closed or disabled, A call finishes, Breaker checks its trip rule, While open, While half-open]
    script: |
      topic breaker
      trip count-window 6
      wait 2 s
      arrivals 2
      service 200 ms
      bad-requests 60 %
      note "The breaker ignores HTTP 400 errors. Set Client errors to Failure, and it cuts off a healthy dependency." auto
      run until bad-requests >= 6
      expect openings = 0
      note "Half of the calls got HTTP 400, but the breaker stayed closed."  # TRY Set Client errors to Failure.
  - name: Stalled dependency
    id: stalled-dependency
    description: Without a timeout, stuck calls use up every thread while the breaker stays closed.
    chart: threads
    actions: [down, up]
    settings: [timeout, threads, trip]
    panels: [graph, states, calls]
    rules: [A call arrives, While closed or disabled, A call finishes, Breaker checks its trip rule, While open, While half-open, A call fails or is rejected]
    script: |
      topic breaker
      trip consecutive 3
      threads 4
      arrivals 4
      service 1000 s
      note "Without a timeout, stuck calls use up every thread while the breaker stays closed." auto
      run until starved >= 3
      expect state = closed
      note "The stuck calls never finished, so the breaker counted no failures."  # TRY Set a timeout, and rerun with the change.
  - name: One bad host
    id: one-bad-host
    description: Each host has its own breaker, so calls to the healthy hosts keep working.
    chart: answers
    actions: [down, up]
    settings: [scope, trip, wait]
    panels: [graph]
    rules: [A call arrives, While closed or disabled, A call finishes, Breaker checks its trip rule, While open, While half-open]
    script: |
      topic breaker
      servers a b c
      scope host
      trip consecutive 3
      wait 2 s
      arrivals 6
      service 100 ms
      note "Each host has its own breaker, so calls to the healthy hosts keep working." auto
      down b
      run until state.b = open
      run 1 s
      expect state.a = closed and state.c = closed
      note "Only b's breaker opened, and calls to a and c kept working."  # TRY Start over with Breaker scope set to Whole service.
  - name: Adaptive throttling
    id: adaptive-throttling
    description: Instead of a breaker, the caller rejects a fraction of its calls to an overloaded dependency.
    chart: passed
    actions: [down, up]
    settings: [throttle, capacity, arrivals]
    panels: [graph, throttle]
    rules: [Adaptive throttling]
    script: |
      topic breaker
      throttle 2
      lately 10 s
      arrivals 20
      service 500 ms
      capacity 2
      note "Instead of a breaker, the caller rejects a fraction of its calls to an overloaded dependency." auto
      run until rejected >= 30
      note "The caller rejects many calls itself, which spares the dependency."  # TRY Raise the capacity, and watch the throttle open up.
actions:
  - verb: succeed
    label: Successful call
  - verb: fail
    label: Failed call
  - verb: down
    label: Stop the dependency
    when: dependency != down
  - verb: up
    label: Start the dependency
    when: dependency != up

settings:
  - name: trip
    label: Trip rule
    tooltip: What opens the breaker, either consecutive failures or the failure rate in a window of calls or time.
    main: yes
    when: dial.throttle = none
    choices:
      - value: consecutive N
        label: Consecutive
        description: Opens after this many failures in a row.
      - value: count-window N
        label: Count window
        description: Checks the failure rate over this many recent calls.
      - value: time-window D
        label: Time window
        description: Checks the failure rate over this length of time.
  - name: failure-rate
    label: Failure threshold
    tooltip: The breaker opens when this percentage of the calls in its window have failed.
    main: yes
    when: dial.throttle = none and not dial.trip contains consecutive
  - name: client-errors
    label: Client errors
    tooltip: How the breaker counts an error that is the caller's own mistake, such as HTTP 400.
    main: yes
    when: dial.throttle = none and (dial.bad-requests > 0 % or bad-requests > 0)
    choices:
      - value: ignored
        label: Ignore
        description: The result does not count, and a probe is replaced, as with Resilience4j's ignoreExceptions.
      - value: failure
        label: Failure
        description: It counts like any other error, which is Resilience4j's default.
      - value: success
        label: Success
        description: It counts as a success, because the dependency responded.
  - name: wait
    label: Wait duration
    tooltip: How long an open breaker rejects calls before it allows a probe.
    main: yes
    when: dial.throttle = none
  - name: errors
    label: Error rate
    tooltip: The percentage of calls for which the dependency returns an error.
    changes:
      - {to: 100 %, say: The dependency starts failing., label: Failures begin}
      - {to: 0 %, say: The dependency's error rate drops to zero., label: Failures end}
      - {say: "The dependency now fails {value} of its calls."}
    main: yes
    when: dial.service != none
  - name: timeout
    label: Call timeout
    tooltip: How long the caller waits before it counts a call as failed.
    main: yes
  - name: bad-requests
    label: Bad request rate
    tooltip: The percentage of calls that get a client error (HTTP 400).
    when: dial.service != none
  - name: minimum-calls
    label: Minimum calls
    tooltip: How many calls the window must hold before the breaker checks its failure rate.
    when: dial.throttle = none and not dial.trip contains consecutive
  - name: slow-call
    label: Slow call duration
    tooltip: A call that takes longer than this counts as slow.
  - name: slow-rate
    label: Slow call threshold
    tooltip: The breaker opens when this percentage of the calls in its window are slow.
    when: dial.throttle = none and not dial.trip contains consecutive
  - name: wait-jitter
    label: Wait jitter
    tooltip: Randomly lengthens or shortens each wait by up to this percentage.
    when: dial.throttle = none
  - name: probes
    label: Probe limit
    tooltip: How many calls a half-open breaker lets through.
    when: dial.throttle = none
  - name: automatic-half-open
    label: Half-open on a timer
    tooltip: Becomes half-open as soon as the wait ends, rather than at the next call.
    when: dial.throttle = none
  - name: half-open-wait
    label: Half-open time limit
    tooltip: The breaker reopens if its probes have not finished after this time.
    when: dial.throttle = none
  - name: late-outcomes
    label: Late results
    tooltip: What to do with the result of a call that began before the last state change.
    when: dial.throttle = none
    choices:
      - value: ignored
        label: Ignore (gobreaker)
        description: Only calls that began in the current state count.
      - value: counted
        label: Count (Resilience4j)
        description: Every result counts toward the current state.
  - name: callers
    label: Callers
    tooltip: How many callers there are. Each has its own breaker and threads.
  - name: scope
    label: Breaker scope
    tooltip: Which calls one breaker counts.
    choices:
      - value: service
        label: Whole service
        description: One breaker counts the calls to all hosts.
      - value: host
        label: Per host
        description: Each host has its own breaker.
  - name: arrivals
    label: Calls per second
    tooltip: The average rate of calls that arrive automatically.
  - name: threads
    label: Caller threads
    tooltip: How many calls a caller can have in progress at once.
  - name: service
    label: Response time
    tooltip: How long the dependency takes to respond. With none, you finish each call yourself.
  - name: capacity
    label: Host capacity
    tooltip: How many calls a host can handle at once. Additional calls fail immediately.
  - name: fallback
    label: Fallback
    tooltip: Returns the last successful response when a call fails or is rejected.
  - name: throttle
    label: Adaptive throttling (K)
    tooltip: Replaces the breaker. The caller sends up to about K calls for each one that is accepted.
  - name: lately
    label: Throttling window
    tooltip: How far back adaptive throttling counts requests and accepts.
    when: dial.throttle != none
  - name: breaker
    label: Circuit breaker
    tooltip: Without a breaker, every call goes to the dependency.
  - name: traffic
    label: Random traffic
    tooltip: Whether runs with the same seed and different settings get the same requests.
    when: dial.traffic = fixed
    choices:
      - {value: default, label: Default, description: Changing any setting can change the arrival times and errors.}
      - {value: fixed, label: Fixed by the seed, description: Each request has its own random numbers.}

rules:
  - title: A call arrives
    code: breaker/calls#ask
    reason: Each call holds a thread until it ends, so a slow dependency can use them all up.
    lines:
      - text: "if no thread is free: fail"
        events: [breaker.no_thread]
        values: "pool size {threads}"
      - text: "otherwise ask the breaker"
  - title: While closed or disabled
    code: breaker/breaker#let-through
    reason: Until the breaker opens, it has no effect on the calls.
    lines:
      - text: "let the call through"
        events: [breaker.call_passed]
        with: breaker
        values: "call {call}"
  - title: A call finishes
    code: breaker/breaker#record
    reason: Only results that reflect the dependency's current health should count.
    lines:
      - text: "on success: record it"
        events: [breaker.call_succeeded, breaker.call_slow]
        values: "call {call}"
      - text: "on error or timeout: record a failure"
        events: [breaker.call_failed, breaker.call_timed_out, breaker.turned_away]
        values: "call {call}"
      - text: "on HTTP 400: ignore it"
        events: [breaker.bad_request, breaker.error_ignored]
        values: "call {call}"
        when: dial.client-errors = ignored
      - text: "on HTTP 400: record a failure"
        events: [breaker.bad_request]
        values: "call {call}"
        when: dial.client-errors = failure
      - text: "on HTTP 400: record a success"
        events: [breaker.bad_request]
        values: "call {call}"
        when: dial.client-errors = success
      - text: "if the state has changed: ignore it"
        events: [breaker.outcome_ignored]
  - title: Breaker checks its trip rule
    code: breaker/breaker#judge-window
    reason: More calls to a failing dependency would only tie up threads and add to its load.
    lines:
      - text: "if too few calls so far: stay closed"
        events: [breaker.below_minimum]
        values: "{calls} < {needed}"
      - text: "if too many failed or were slow:"
        events: [breaker.opened]
        if: "state.{guard} = closed"
        values: ["{failures} of {calls} failed", "{slow} of {calls} slow", "{failures} in a row", "no successful test"]
      - text: "  open, and start the wait"
  - title: While open
    code: breaker/breaker#let-through
    reason: Failing fast frees the caller and gives the dependency time to recover.
    lines:
      - text: "until the wait is over: reject calls"
        events: [breaker.call_refused]
        with: rest
        values: "call {call}"
        flaws: [forgets-opening]
      - text: "then become half-open"
        events: [breaker.half_opened]
        with: wait
        values: "wait = {wait}"
        flaws: [closes-by-itself]
      - text: "if forced open: reject every call"
        events: [breaker.call_refused]
        when: state = forced-open
        values: "call {call}"
  - title: While half-open
    code: breaker/breaker#judge-probes
    reason: A few probes test the dependency without overwhelming it again.
    lines:
      - text: "let a few probes through"
        events: [breaker.probe_passed]
        values: "probe {number} of {probes}"
      - text: "reject all other calls"
        events: [breaker.call_refused]
        with: probes
        values: "call {call}"
        flaws: [open-door]
      - text: "if the probes go well: close"
        events: [breaker.closed]
      - text: "otherwise open again"
        events: [breaker.opened]
        if: "state.{guard} != closed"
  - title: A call fails or is rejected
    code: breaker/calls#fall-back
    reason: A stale response is often more useful than an error.
    lines:
      - text: "use the fallback, if there is one"
        events: [breaker.fell_back]
        values: "{age} old"
  - title: Adaptive throttling
    code: breaker/throttle#refusal-chance
    reason: The fewer calls the dependency accepts, the more the caller rejects locally.
    lines:
      - text: "excess = requests - K * accepts"
      - text: "p = max(0, excess / (requests + 1))"
      - text: "reject the call with probability p"
        events: [breaker.throttled]
        values: "p = {percent}%"
      - text: "otherwise let it through"
        events: [breaker.call_passed]
        without: breaker
        values: "call {call}"
events:
  - event: breaker.opened
    label: Reopens
    title: ["Each of {several} breakers reopens.", "{breaker} reopens before its probes decide.", "{breaker} reopens."]
    say: "Each of {several} breakers reopens."
    if: "state.{guard} = open"
    cases:
      - {with: slow, label: Opens, title: ["{breaker} opens: {slow} of {calls} {calls|call|calls} {slow|was|were} slow.", "{breaker} opens."], say: "Each of {several} breakers reopens.", if: "state.{guard} = open"}
      - {with: calls, label: Opens, title: ["{breaker} opens: {failures} of {calls} {calls|call|calls} failed.", "{breaker} opens."], say: "Each of {several} breakers reopens.", if: "state.{guard} = open"}
      - {with: failures, label: Opens, say: "Each of {several} breakers reopens.", if: "state.{guard} = open"}
      - {with: wait, label: Reopens, title: "{breaker} reopens: a probe failed.", say: "Each of {several} breakers reopens.", if: "state.{guard} = open"}
    causes:
      - {with: slow, after: [breaker.call_slow, breaker.call_timed_out], count: slow, unless: breaker.outcome_ignored}
      - {after: [breaker.call_failed, breaker.call_timed_out, breaker.turned_away, breaker.bad_request, breaker.half_opened], count: failures, since: [breaker.closed, breaker.reset], unless: breaker.outcome_ignored}
  - event: breaker.half_opened
    label: Half-open
    title: ["Each of {several} breakers becomes half-open.", "{breaker} is half-open and allows a probe.", "{breaker} is half-open."]
    say: "Each of {several} breakers becomes half-open."
    if: count(state.* = half-open) >= 1
    cases:
      - {flawed: yes, label: Half-open, title: "{breaker} becomes half-open too early.", say: "Each of {several} breakers becomes half-open.", if: count(state.* = half-open) >= 1}
    causes:
      - {after: breaker.opened}
  - event: breaker.closed
    label: Closes
    if: count(state.* = closed) >= 1
    causes:
      - {after: [breaker.call_succeeded, breaker.call_slow, breaker.half_opened], unless: breaker.outcome_ignored}
  - event: breaker.forced_open
    label: Forced open
    title: "Each of {several} breakers is forced open."
    say: "Each of {several} breakers is forced open."
  - {event: breaker.disabled, label: Disabled, title: "Each of {several} breakers is disabled.", say: "Each of {several} breakers is disabled."}
  - {event: breaker.reset, label: Reset, title: "Each of {several} breakers is reset.", say: "Each of {several} breakers is reset."}
  - event: breaker.dependency_down
    label: Outage
    title: "The dependency goes down on hosts {all}."
    say: "The dependency goes down on hosts {all}."
    if: "dependency.{host} = down"
  - event: breaker.dependency_up
    label: Outage ends
    title: "The dependency is back up on hosts {all}."
    say: "The dependency is back up on hosts {all}."
    if: "dependency.{host} = up"
  - {event: breaker.call_succeeded, label: "Call {call} succeeds"}
  - event: breaker.call_failed
    label: "Call {call} fails"
    causes:
      - {with: host, after: breaker.dependency_down, since: breaker.dependency_up}
  - event: breaker.call_refused
    label: "Call {call} rejected"
    cases:
      - {with: breaker, label: "Call {call} rejected", if: count(state.* != closed) >= 1}
  - {event: breaker.probe_passed, label: Probe, if: count(state.* = half-open) >= 1}
  - {event: breaker.bad_request, label: HTTP 400}
  - {event: breaker.error_ignored, label: HTTP 400, title: The breaker ignores this client error.}
  - event: breaker.below_minimum
    label: Too few calls
    title: ["{breaker} needs {needed} calls, but has seen {calls}.", "{breaker} stays closed."]
    if: count(state.* = closed) >= 1
  - {event: breaker.fell_back, label: Fallback, title: The fallback returns a cached response.}
  - {event: breaker.no_thread, label: No free thread}
  - {event: breaker.throttled, label: "Call {call} throttled"}
  - event: breaker.call_passed
    cases:
      - {with: breaker, if: count(state.* = closed) >= 1 or count(state.* = disabled) >= 1}
situations:
  - id: keeps-reopening
    after: breaker.opened
    per: breaker
    times: 3
    since: [breaker.closed, breaker.reset, breaker.disabled]
    tone: trouble
    label: Keeps reopening
    say: "{breaker} keeps reopening."
    why: Its probes have not shown a recovery, so it waits again.
  - id: flapping
    after: breaker.opened
    per: breaker
    follows: recovered
    if: event.failures > 0
    tone: trouble
    label: Opens again
    say: "{breaker} opens again after an earlier recovery."
    why: A successful probe does not prove that the dependency has stopped failing.
  - id: recovered
    after: breaker.closed
    per: breaker
    if: flaws = none
    tone: recovery
    label: Closes
    say: "{breaker} is closed, and calls flow again."
    why: The probe results suggest that the dependency has recovered.
  - id: isolated
    after: breaker.call_refused
    while: dial.scope = host and count(state.* = open) = 1 and count(state.* != closed) = 1 and count(state.* = closed) >= 1 and flaws = none
    label: One host cut off
    say: One breaker is open, and calls still pass through the rest.
    why: Each host has its own breaker, so one bad host does not block the others.
  - id: fails-fast
    after: breaker.call_refused
    while: state = open and count(state.* != open) = 0 and flaws = none
    label: Calls fail fast
    say: The open breaker rejects calls at once.
    why: Callers do not wait, and the dependency gets time to recover.
  - id: no-threads
    after: breaker.no_thread
    while: last = starved
    since: [breaker.call_succeeded, breaker.call_failed, breaker.call_timed_out, breaker.call_slow, breaker.bad_request, dial.turned]
    tone: trouble
    label: No free thread
    say: Unfinished calls hold every thread in the pool.
    why: New calls fail until one of them finishes or times out.
  - id: threads-return
    after: [breaker.call_passed, breaker.probe_passed]
    follows: no-threads
    times: 5
    since: breaker.no_thread
    tone: recovery
    label: Threads are free
    say: New calls are finding free threads again.
  - id: ignores-client-errors
    after: breaker.error_ignored
    while: state = closed and count(state.* != closed) = 0
    times: 5
    since: [dial.turned, breaker.call_failed]
    label: Stays closed
    say: Client errors do not open the breaker.
    why: An HTTP 400 error is the caller's mistake, and says nothing about the dependency's health.
  - id: throttling
    after: breaker.throttled
    while: refusal > 0
    times: 20
    label: Steady throttling
    say: The caller rejects some of its own calls.
    why: The fewer calls the dependency accepts, the fewer the caller sends.
