scenarios:
  - name: Normal traffic
    id: normal-traffic
    description: Requests pass through five services, and each one leaves a trace.
    script: |
      topic observe
      arrivals 1
      request
  - name: Slow service
    id: slow-service
    description: One service is ten times slower than usual. Follow the critical path to find it.
    script: |
      topic observe
      arrivals 0.5
      slow stock x10
      request
  - name: Missing header
    id: missing-header
    description: The cart service does not propagate the traceparent header, so stock starts a separate trace.
    script: |
      topic observe
      arrivals 1
      propagation cart off
      request
  - name: Clock skew
    id: clock-skew
    description: The pay service's clock is 200 ms behind, so the log shows the payment before the order.
    script: |
      topic observe
      arrivals 1
      offset pay -200 ms
      request
  - name: Failing payments
    id: failing-payments
    description: Half of all payments fail, which burns the error budget and triggers a page.
    chart: burn
    script: |
      topic observe
      arrivals 5
      alert burn-rate
      errors pay 50 %
      run 9 s

actions:
  - verb: request
    label: Send a request
  - verb: slow
    label: Slow a service
  - verb: crash
    label: Crash a service
  - verb: try-out
    label: Test the alert
    menu: yes

settings:
  - name: arrivals
    label: Traffic (requests/s)
    tooltip: Users send requests at random at this average rate.
    main: yes
  - name: errors
    label: Error rate
    tooltip: A service, and the percentage of its requests that fail at random.
    main: yes
  - name: propagation
    label: Propagate trace header
    tooltip: Whether a service includes the traceparent header in the calls that it makes.
    main: yes
  - name: offset
    label: Clock offset
    tooltip: A service, and how far its clock is ahead. A negative offset means that it is behind.
    main: yes
  - name: timeout
    label: Call timeout
    tooltip: How long a service waits for a response before it fails the request.
  - name: sampling
    label: Trace sampling
    tooltip: "Which traces are kept: all, a random percentage (head 10 %), or the slow and failed ones (tail)."
  - name: buckets
    label: Histogram bounds (s)
    tooltip: The upper bounds of the latency histogram's buckets, in seconds.
  - name: objective
    label: Success rate target (SLO)
    tooltip: The percentage of requests that must succeed over 30 days. The rest is the error budget.
  - name: alert
    label: Alerting rule
    tooltip: How the alert decides when to page the on-call engineer.
    choices:
      - value: threshold
        label: Error rate threshold
        description: Pages when the error rate in one window exceeds a threshold.
      - value: burn-rate
        label: Multiwindow burn rate
        description: Pages when the error budget is burning fast in both a long and a short window.
  - name: threshold
    label: Alert threshold
    tooltip: The error rate above which the alert pages.
    when: dial.alert = threshold
  - name: window
    label: Alert window
    tooltip: How far back the alert looks when it calculates the error rate.
    when: dial.alert = threshold
  - name: hold
    label: Alert delay
    tooltip: How long the error rate must stay above the threshold before the alert pages.
    when: dial.alert = threshold
  - name: traffic
    label: Random traffic
    tooltip: Whether runs with the same seed and different settings get the same requests.
    when: dial.traffic = fixed
    choices:
      - {value: default, label: Default, description: Changing any setting can change the arrival times and errors.}
      - {value: fixed, label: Fixed by the seed, description: Each request has its own random numbers.}

rules:
  - title: A service receives a request
    code: observe/trace#begin-span
    lines:
      - text: "if it has no traceparent header:"
      - text: "  start a new trace"
        events: [observe.requested, observe.torn]
        values: "request {request}"
      - text: "start a span; parent = caller's span"
        events: [observe.began]
        values: "{service}, request {request}"
  - title: A service calls another service
    code: observe/shop#propagate
    lines:
      - text: "traceparent = (trace ID, own span ID)"
        flaws: [passes-on-unchanged]
      - text: "send the request with traceparent"
        events: [observe.asked]
        values: "{service} → {other}"
      - text: "unless async: wait for the response"
      - text: "on timeout: fail the request"
        events: [observe.gave_up]
        values: "after {time}"
  - title: A service finishes
    code: observe/shop#finish
    lines:
      - text: "count its latency in a bucket"
      - text: "on error: mark the span as failed"
        events: [observe.failed]
      - text: "end the span; respond unless async"
        events: [observe.ended]
      - text: "front: respond to the user"
        events: [observe.answered, observe.refused]
        values: "after {time}"
  - title: Find the critical path
    code: observe/trace#critical-path
    lines:
      - text: "walk back from the end of the span"
      - text: "follow the last child it waited for"
      - text: "the remaining time is self time"
  - title: Threshold alert
    code: observe/alert#threshold
    lines:
      - text: "rate = errors / requests in window"
      - text: "page if rate > threshold for the delay"
  - title: Burn-rate alert
    code: observe/alert#burn-rate
    lines:
      - text: "burn = error rate / (1 − SLO)"
      - text: "page if burn > 14.4 in 1 h and 5 min"
      - text: "  or burn > 6 in 6 h and 30 min"
      - text: "ticket if burn > 1 in 3 days and 6 h"
        events: [observe.ticketed]
      - text: "both windows must exceed the limit"
        flaws: [long-window-only]
  - title: The alert changes state
    code: observe/shop#watch
    lines:
      - text: "starts firing: page the engineer"
        events: [observe.paged]
      - text: "stops firing: resolve the alert"
        events: [observe.calmed]
milestones:
  - {event: observe.failed, with: request, label: Service fails, headline: "The {service} service fails on request {request}."}
  - {event: observe.gave_up, label: Timeout, headline: "The {service} service times out after {time}."}
  - {event: observe.answered, label: Response, headline: ["Request {request} ends after {time}.", "The request ends after {time}."]}
  - {event: observe.refused, label: Error, headline: ["Request {request} fails after {time}.", "The request fails after {time}."]}
  - {event: observe.paged, label: Page}
  - {event: observe.ticketed, label: Ticket}
  - {event: observe.calmed, label: Alert resolves}
  - {event: observe.tried_out, label: Alert tested, headline: "The alert detects {found} of {incidents} significant incidents."}
  - {event: observe.requested, label: "Request {request}"}
sentences:
  - {events: observe.paged, if: "page = firing"}
  - {events: observe.ticketed, if: "ticket = firing"}
causes:
  - {events: [observe.paged, observe.ticketed], after: observe.refused}
  - {events: observe.calmed, after: [observe.paged, observe.ticketed]}
