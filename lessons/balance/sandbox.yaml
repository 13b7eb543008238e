scenarios:
  - name: One slow server
    id: one-slow-server
    description: Round robin sends requests to the three servers in turn, but server b takes three times as long to finish each one.
    chart: queue
    actions: [request, slow, crash]
    settings: [policy, arrivals, servers]
    panels: [queues]
    rules: [A request arrives, A server receives a request, A request ends]
    script: |
      topic balance
      servers a b c
      seed 6
      arrivals 6
      service 150..450 ms
      given b slow=3
      note "**Round robin** gives the servers equal turns, but server b is three times slower." at b hide totals why "The load balancer only counts turns. It does not check how busy a server is." auto
      run until queue.b >= 12
      expect queue.a < 4 and queue.c < 4
      note "Round robin ignores load, so requests pile up at slow server b." at b try "least connections" "policy least-connections" why "Server b gets a third of the requests, which is more than it can finish."
  - name: Least connections
    id: least-connections
    description: With the same traffic and the same slow server, the load balancer picks the server with the fewest open requests.
    chart: queue
    actions: [request, slow, crash]
    settings: [policy, arrivals, servers]
    panels: [queues]
    rules: [A request arrives, A server receives a request, A request ends]
    script: |
      topic balance
      servers a b c
      policy least-connections
      seed 6
      arrivals 6
      service 150..450 ms
      given b slow=3
      note "Server b is three times as slow as the others. **Least connections** picks the server with the fewest open requests." at balancer why "The load balancer cannot see a server's speed, but it can count the requests that have not finished." auto
      run 12 s
      expect picks.b < picks.a and picks.b < picks.c and queue.b < 3
      note "Slow server b got the fewest requests, so its queue stayed short." at b try "switch to round robin" "policy round-robin" why "A slow server keeps its requests open longer, so it is less often the least busy."
  - name: Weighted servers
    id: weighted-servers
    description: Server a is three times as fast and has weight 3. Smooth weighted round robin spreads out its turns.
    actions: [weight, slow, crash]
    settings: [policy, arrivals, servers]
    panels: [servers, totals]
    rules: [A request arrives, A server receives a request, A request ends]
    script: |
      topic balance
      servers a:3 b:1 c:1
      policy smooth-weighted-round-robin
      arrivals 4
      service 600..1200 ms
      given a speed=3
      note "Server a is three times as fast, so equal turns would waste it. It has a **weight** of 3." at a why "Weighted round robin gives each server turns in proportion to its weight." auto
      run until requests = 45
      expect picks.a = 27
      note "Server a got three of every five requests, which matches its speed." at a try "ignore the weights" "policy round-robin" why "The weights are 3, 1 and 1. The smooth algorithm spreads out a's turns, so that they do not come in a burst."
  - name: A server crashes
    id: a-server-crashes
    description: Requests to server b fail until it has failed three consecutive health checks and is taken out of rotation.
    chart: lost
    actions: [request, crash]
    settings: [health-check, fall, next-server]
    panels: [servers, totals]
    rules: [A request arrives, A server receives a request, A request ends, Active health checks]
    script: |
      topic balance
      servers a b c
      arrivals 4
      service 150..450 ms
      max-fails 0
      health-check 1 s
      note "A crashed server cannot report its own failure, so the load balancer sends each server a **health check** every second." at balancer why "One missed check could be a glitch, so it takes three in a row to mark a server as unhealthy." auto
      crash b
      run until health.b = checked-down
      run 1500 ms
      expect failed.b > 0
      note "Requests to b failed until it had missed three health checks. Now they go to a and c." at b try "restart b" "restart b" why "More frequent checks or a lower threshold would find a crash sooner, at the risk of false alarms."
  - name: A backup server
    id: a-backup-server
    description: Servers a and b crash. Once health checks find them down, the backup server c takes over.
    chart: shares
    actions: [request, crash]
    settings: [health-check, fall, arrivals]
    panels: [servers, totals]
    rules: [A request arrives, A server receives a request, A request ends, Active health checks]
    script: |
      topic balance
      servers a b c
      arrivals 2
      service 150..450 ms
      max-fails 0
      health-check 1 s
      fall 2
      given c backup=yes
      note "What if both primary servers fail? Server c is a **backup**, which gets no requests while a or b is available." at c why "A backup is often a smaller server or a static error page, so it is kept as a last resort." auto
      crash a
      crash b
      run until picks.c >= 1
      note "Both primary servers failed their health checks, so backup server c takes the traffic." at c try "restart a" "restart a" why "The load balancer uses a backup only when it knows that no primary server is available."
  - name: Sticky sessions
    id: sticky-sessions
    description: Source hash sends each client's requests to the same server, however busy that server is.
    chart: active
    actions: [down, slow, crash]
    settings: [policy, clients, servers]
    panels: [servers, totals]
    rules: [A request arrives, A server receives a request, A request ends]
    script: |
      topic balance
      servers a b c
      policy source-hash
      clients 5
      arrivals 4
      service 150..450 ms
      note "A client's session lives on one server. **Source hash** sends all of a client's requests to the same place." at balancer why "The load balancer hashes the client's address, so it needs no table of sessions." auto
      run until requests = 38
      expect count(share.* > 0.5) = 1
      note "Each client kept its server, but server b got more than half of the requests." at b try "slow down b" "slow b x3" why "With only five clients, several can easily hash to the same server."
  - name: Power of two choices
    id: power-of-two-choices
    description: The load balancer samples two of eight servers and picks the less busy one.
    chart: active
    actions: [request, slow, crash]
    settings: [policy, choices, arrivals]
    panels: [servers, totals]
    rules: [A request arrives, A server receives a request, A request ends]
    script: |
      topic balance
      servers 8
      policy two-choices
      arrivals 6
      service 600..1600 ms
      note "Checking every server for each request is costly. This load balancer compares just two, picked at random." at balancer why "This is the power of two choices. The less busy of two random servers is rarely one of the busiest." auto
      run 6 s
      expect count(queue.* >= 4) = 0
      note "Comparing only two servers at a time kept every queue short." at balancer try "slow down one server" "slow S1 x3" why "A busy server gets a request only if the other server in the sample is at least as busy."
actions:
  - verb: request
    label: Send a request
  - verb: slow
    label: Slow down a server
  - verb: crash
    label: Crash a server
  - verb: weight
    label: Set a weight
    menu: yes
    no-effect:
      - when: dial.policy = random or dial.policy = round-robin or dial.policy = dynamic-weighted-round-robin or dial.policy = least-connections or dial.policy = two-choices or dial.policy = ewma or dial.policy = source-hash
        reason: This algorithm ignores weights. Choose a weighted one to use them.
settings:
  - name: policy
    label: Algorithm
    tooltip: How the load balancer picks a server for each request.
    changes:
      - {say: "The load balancer switches to {value}.", label: New algorithm}
    main: yes
    choices:
      - value: random
        label: Random
        description: Picks any server with equal probability.
      - value: round-robin
        label: Round robin
        description: The servers take turns.
      - value: weighted-round-robin
        label: Weighted round robin
        description: Each server gets as many turns in a row as its weight.
      - value: smooth-weighted-round-robin
        label: Smooth weighted round robin
        description: Interleaves the weighted turns, as nginx does.
      - value: dynamic-weighted-round-robin
        label: Dynamic weighted round robin
        description: Derives each server's weight from its last three response times.
      - value: least-connections
        label: Least connections
        description: Picks the server with the fewest open requests.
      - value: weighted-least-connections
        label: Weighted least connections
        description: Picks the lowest ratio of open requests to weight.
      - value: two-choices
        label: Power of two choices
        description: Samples servers at random and picks the least busy.
      - value: ewma
        label: Lowest latency (Peak EWMA)
        description: Samples servers at random and picks the lowest average latency × (open requests + 1).
      - value: source-hash
        label: Source hash
        description: Takes the client's hash modulo the number of servers.
      - value: ring-hash
        label: Ring hash
        description: Uses consistent hashing, so when a server leaves, only its own clients move.
      - value: bounded-hash
        label: Bounded-load hash
        description: Uses consistent hashing, but skips servers with too many open requests.
      - value: maglev
        label: Maglev
        description: Looks up the client's hash in a table that the servers share evenly.
  - name: arrivals
    label: Request rate (per second)
    tooltip: The average number of requests per second. With none, you send each request yourself.
    main: yes
    when: dial.loop = open
  - name: service
    label: Service time
    tooltip: How long a server works on a request. With none, requests stay open until you finish them.
    main: yes
  - name: health-check
    label: Health check interval
    tooltip: How often the load balancer checks that each server responds.
    main: yes
  - name: choices
    label: Servers sampled
    tooltip: How many random servers are compared for each request.
    when: dial.policy = two-choices or dial.policy = ewma
  - name: decay
    label: Latency decay time
    tooltip: How quickly the moving average forgets a server's old response times.
    when: dial.policy = ewma
  - name: vnodes
    label: Virtual nodes per server
    tooltip: How many points a server has on the ring for each unit of its weight.
    when: dial.policy = ring-hash or dial.policy = bounded-hash
  - name: bound
    label: Load bound
    tooltip: The most open requests that a server may have, as a multiple of its fair share.
    when: dial.policy = bounded-hash
  - name: table-size
    label: Lookup table size
    tooltip: The number of entries in Maglev's table, which must be prime.
    when: dial.policy = maglev
  - name: max-fails
    label: Failures before marking down
    tooltip: How many failed requests mark a server as down. With 0, failures are ignored.
  - name: fail-timeout
    label: Time marked down
    tooltip: How long a server that was marked down gets no requests, in whole seconds.
    when: dial.max-fails != 0
  - name: next-server
    label: Retry on another server
    tooltip: Sends a request that fails or times out to a different server.
  - name: next-tries
    label: Maximum attempts
    tooltip: How many servers a request may try. With none, it tries each server once.
    when: dial.next-server = on
  - name: fall
    label: Unhealthy threshold
    tooltip: How many consecutive failed health checks take a server out of rotation.
    when: dial.health-check != none
  - name: rise
    label: Healthy threshold
    tooltip: How many consecutive successful health checks bring a server back.
    when: dial.health-check != none
  - name: outlier
    label: Failures before ejection
    tooltip: How many consecutive failed requests make outlier detection eject a server. Envoy's default is 5.
  - name: ejection-time
    label: Base ejection time
    tooltip: How long the first ejection lasts. The second lasts twice as long, the third three times as long, and so on.
    when: dial.outlier != none
  - name: ejection-most
    label: Maximum ejected
    tooltip: The percentage of servers that may be ejected at once, rounded down to whole servers.
    when: dial.outlier != none
  - name: always-one
    label: Always allow one ejection
    tooltip: Lets one server be ejected even if that exceeds the maximum.
    when: dial.outlier != none
  - name: sweep
    label: Ejection check interval
    tooltip: How often the load balancer looks for ejections that have expired.
    when: dial.outlier != none
  - name: panic
    label: Panic threshold
    tooltip: If the percentage of healthy servers falls below this threshold, all servers are used. Envoy's default is 50%.
  - name: slow-start
    label: Slow start period
    tooltip: How long a new or recovered server takes to go from 10% of its weight to 100%.
    when: dial.policy != source-hash and dial.policy != ring-hash and dial.policy != bounded-hash and dial.policy != maglev
  - name: loop
    label: Client behavior
    tooltip: Whether clients wait for a response before they send another request.
    choices:
      - value: open
        label: Open loop
        description: Requests arrive at a fixed average rate, however slow the servers are.
      - value: closed
        label: Closed loop
        description: Each client waits for its response before it sends another request.
  - name: clients
    label: Clients
    tooltip: How many different clients send requests.
    when: dial.loop = closed or dial.policy = source-hash or dial.policy = ring-hash or dial.policy = bounded-hash or dial.policy = maglev
  - name: think
    label: Think time
    tooltip: How long a client waits between a response and its next request.
    when: dial.loop = closed
  - name: service-distribution
    label: Service time distribution
    tooltip: How service times vary from request to request.
    when: dial.service != none
    choices:
      - value: uniform
        label: Uniform
        description: Every time in the range is equally likely.
      - value: exponential
        label: Exponential
        description: Most requests are short and a few are very long. The mean is the middle of the range.
  - name: errors
    label: Error rate
    tooltip: The percentage of requests that fail at a server.
    when: dial.service != none
  - name: timeout
    label: Request timeout
    tooltip: How long a request may stay at a server before it counts as failed.
  - name: workers
    label: Workers per server
    tooltip: How many requests a server handles at the same time.
    when: dial.service != none or dial.queue != none
  - name: queue
    label: Queue limit
    tooltip: How many requests can wait at a server. Any more are dropped.
rules:
  - title: A request arrives
    code: balance/serve#take-request
    reason: An algorithm can avoid a slow server only if it looks at load or latency.
    lesson: balance/round-robin
    lines:
      - text: "pool = the healthy servers"
        events: [balance.burst]
      - text: "  skip backups if a primary is in it"
      - text: "if pool is empty: reject it"
        events: [balance.rejected, balance.crashed]
        values: "request {request}"
        flaws: [empty-list]
      - text: "open = current open request counts"
        flaws: [stale-counts]
      - text: "server = algorithm.pick(pool)"
      - text: "  random: any server"
        events: [balance.picked]
        values: "request {request} → {server}"
        when: dial.policy = random
      - text: "  round robin: next server in turn"
        events: [balance.picked]
        values: "request {request} → {server}"
        when: dial.policy = round-robin
      - text: "  weighted: in proportion to weight"
        events: [balance.picked]
        values: "request {request} → {server}"
        when: dial.policy = weighted-round-robin or dial.policy = smooth-weighted-round-robin or dial.policy = dynamic-weighted-round-robin
        flaws: [own-weight]
      - text: "  least connections: fewest open"
        events: [balance.picked]
        values: ["{scores} → {server}", "request {request} → {server}"]
        when: dial.policy = least-connections and dial.slow-start = none
      - text: "  weighted: lowest open / weight"
        events: [balance.picked]
        values: "request {request} → {server}"
        when: dial.policy = weighted-least-connections or (dial.policy = least-connections and dial.slow-start != none)
      - text: "  two choices: less busy of 2 random"
        events: [balance.picked]
        values: ["{scores} → {server}", "request {request} → {server}"]
        when: dial.policy = two-choices and dial.choices = 2
      - text: "  sample servers; take fewest open"
        events: [balance.picked]
        values: ["{scores} → {server}", "request {request} → {server}"]
        when: dial.policy = two-choices and dial.choices != 2
      - text: "  Peak EWMA: min latency × (open + 1)"
        events: [balance.picked]
        values: ["{scores} → {server}", "request {request} → {server}"]
        when: dial.policy = ewma
      - text: "  source hash: hash(client) mod N"
        events: [balance.picked]
        values: "request {request} → {server}"
        when: dial.policy = source-hash
      - text: "  ring hash: next after hash(client)"
        events: [balance.picked]
        values: "request {request} → {server}"
        when: dial.policy = ring-hash
      - text: "  bounded: next on the ring with room"
        events: [balance.picked]
        values: "request {request} → {server}"
        when: dial.policy = bounded-hash
      - text: "  Maglev: table[hash(client)]"
        events: [balance.picked]
        values: "request {request} → {server}"
        when: dial.policy = maglev
      - text: "send the request to server"
  - title: A server receives a request
    code: balance/serve#drop
    reason: Time in the queue adds to latency, and a queue limit trades that wait for errors.
    lesson: balance/slow-server
    lines:
      - text: "if a worker is free: start it"
        events: [balance.begun]
      - text: "else if the queue has room: wait"
        events: [balance.queued]
        values: "{before} ahead in the queue"
      - text: "else: drop it"
        events: [balance.dropped]
        values: "request {request} at {server}"
  - title: A request ends
    code: balance/serve#end-request
    reason: A retry hides a failure from the client, but adds load to the other servers.
    lesson: balance/health
    lines:
      - text: "on success: respond to the client"
        events: [balance.finished]
        values: "request {request} at {server}"
      - text: "on error or timeout: count a failure"
        events: [balance.failed, balance.timed_out, balance.failed_with_server]
        values: ["request {request} at {server}", "{server}"]
      - text: "  if retries are on: pick again"
        events: [balance.next_server]
        values: "request {request}"
      - text: "  if none is left: return an error"
        events: [balance.lost]
        values: "request {request}"
  - title: Passive health checks
    code: balance/health#max-fails
    reason: Passive checks need no extra traffic, but real requests have to fail first.
    lesson: balance/health
    lines:
      - text: "if failures >= maxFails:"
      - text: "  mark it down for failTimeout"
        events: [balance.disabled]
        values: "failures = {fails}, down for {time}"
  - title: Active health checks
    code: balance/health#checks
    reason: Requiring several results in a row keeps a server from flapping in and out.
    lesson: balance/health
    lines:
      - text: "send each server a health check"
        events: [balance.checked]
        values: "{passed} of {servers} passed"
      - text: "if enough checks fail: take it out"
        events: [balance.found_down]
        values: "server {server}"
      - text: "if enough checks pass: bring it back"
        events: [balance.found_up]
        values: "server {server}"
  - title: Outlier detection
    code: balance/health#outlier
    reason: The limit on ejections keeps a widespread failure from emptying the pool.
    lesson: balance/health
    lines:
      - text: "if too many failures in a row:"
      - text: "  if too many are ejected: keep it"
        events: [balance.not_ejected]
        values: "limit {most}"
      - text: "  else: eject it, longer each time"
        events: [balance.ejected]
        values: "failures = {failures}, ejected for {time}"
      - text: "when the ejection expires: restore it"
        events: [balance.came_back]
        values: "server {server}"
  - title: An operator changes the pool
    code: balance/health#slow-start
    reason: Draining lets open requests finish, and slow start lets a new server warm up.
    lesson: balance/health
    lines:
      - text: "remove: drain its open requests"
        events: [balance.down]
        values: "server {server}"
      - text: "add: join, with slow start if set"
        events: [balance.up, balance.added]
        values: "server {server}"
      - text: "make it a backup or a primary"
        events: [balance.backup, balance.primary]
        values: "server {server}"
events:
  - event: balance.picked
    label: "Request {request}"
    title: "Request {request} goes to server {server}."
    at: [balancer, "{server}"]
    tell: always
  - event: balance.failed
    label: "Request {request} fails"
    why: The request reached the server, but the server has crashed or returned an error.
    causes:
      - {after: [server.crashed, balance.hung], since: server.restarted}
  - event: balance.failed_with_server
    label: ["{server} crashes", Crash]
    title: "Server {server} crashes, and its open requests fail."
    causes:
      - {after: [server.crashed, balance.hung], since: server.restarted}
  - event: balance.crashed
    label: Balancer crashes
    at: balancer
    causes:
      - {after: [balance.down, balance.disabled, balance.found_down, balance.ejected]}
  - event: balance.rejected
    label: Request rejected
    title: "The client gets an error for request {request}."
    at: balancer
  - event: balance.disabled
    label: "{server} marked down"
    title: "Server {server} is marked down for {time}."
    if: "health.{server} != up"
    say: "The load balancer marks server {server} down for {time}, because {fails} {fails|request|requests} failed there."
    why: This is a passive health check. It needs no extra traffic, but real requests have to fail first.
    causes:
      - {after: [balance.failed, balance.timed_out, balance.dropped], count: fails}
  - event: balance.found_down
    label: "{server} unhealthy"
    title: "Health checks mark server {server} as unhealthy."
    if: "health.{server} != up"
    say: ["The load balancer marks servers {all} as unhealthy, because they failed their health checks.", "The load balancer marks server {server} as unhealthy, because it failed its health checks."]
    why: A crashed server cannot report its own failure, so the load balancer has to keep asking.
    causes:
      - {after: [server.crashed, balance.hung], since: server.restarted}
  - event: balance.found_up
    label: "{server} healthy"
    title: "Server {server} passes its health checks and returns."
    say: "Server {server} returns to the rotation, because it passes its health checks again."
    why: The healthy threshold sets how many checks in a row must pass, so that an unstable server does not flap in and out.
    causes:
      - {after: [server.restarted, balance.found_down]}
  - event: balance.ejected
    label: "{server} ejected"
    title: "Outlier detection ejects server {server} for {time}."
    if: "health.{server} != up"
    say: "The load balancer ejects server {server} for {time}, because of {failures} {failures|failure|failures in a row}."
    why: Outlier detection watches real requests, so it also finds a server that passes health checks but returns errors.
    causes:
      - {after: [balance.failed, balance.timed_out, balance.dropped], count: failures}
  - event: balance.came_back
    label: "{server} returns"
    title: "Server {server} returns to the rotation."
    say: "Server {server} returns to the rotation, because its ejection has expired."
    why: The load balancer does not know whether the server has recovered. Another ejection would last longer.
    causes:
      - {after: balance.ejected}
  - {event: balance.down, label: "{server} removed", title: "Server {server} is removed from the pool."}
  - {event: balance.up, label: "{server} joins", title: "Server {server} joins the pool."}
  - {event: balance.added, label: "{server} joins", title: "A new server, {server}, joins the pool."}
  - {event: balance.hung, label: "{server} hangs", title: "Server {server} hangs.", if: "state.{server} != well"}
  - {event: balance.weight, label: "{server} has weight {weight}", if: "weight.{server} = {weight}"}
  - {event: balance.speed, label: "{server} runs at {speed}×"}
  - {event: balance.backup, label: "{server} is a backup"}
  - {event: balance.primary, label: "{server} is a primary", title: "Server {server} becomes a primary server."}
  - event: balance.timed_out
    causes:
      - {after: [server.crashed, balance.hung], since: server.restarted}
  - {event: balance.checked, at: balancer}
  - {event: balance.refreshed, at: balancer}
  - {event: balance.burst, at: balancer}
situations:
  - id: panic
    after: [balance.found_down, balance.ejected, balance.disabled, balance.down]
    while: panic = on
    tone: trouble
    label: Panic mode
    say: Too few servers are healthy, so the load balancer enters panic mode and uses the unhealthy ones too.
    why: Sending all of the traffic to the few healthy servers could overload them as well.
    at: balancer
  - id: dropping
    after: balance.dropped
    per: server
    while: queue.{server} > 0 or (dial.queue = 0 and active.{server} > 0)
    times: 2
    since: dial.turned
    tone: trouble
    label: Requests dropped
    say: Server {server} has had to drop requests, because its queue was full.
    why: A queue limit keeps waits short, at the cost of errors.
  - id: long-queue
    after: balance.queued
    per: server
    follows: backlog
    if: queue.{server} >= 12
    while: queue.{server} >= 8
    tone: trouble
    label:
      - "Long waits at {server}"
      - Long waits
    say: Requests now wait a long time at server {server}.
    why: Each new request waits for the whole queue ahead of it.
  - id: queue-grows
    after: balance.queued
    per: server
    grows: queue.{server}
    if: queue.{server} >= 5
    tone: trouble
    label:
      - "{server} falls behind"
      - Queue grows
    say: Server {server}'s queue has grown, because requests arrived faster than it could finish them.
    why: A request waits until a worker is free, so a longer queue means higher latency.
  - id: backlog
    after: balance.queued
    per: server
    if: queue.{server} >= 5
    while: queue.{server} >= 2
    tone: trouble
    label: Backlog
    say: Server {server} has a backlog.
    why: Requests wait in its queue until a worker is free.
  - id: caught-up
    after: balance.finished
    per: server
    follows: backlog
    if: queue.{server} = 0
    tone: recovery
    label:
      - "{server} catches up"
      - Queue drained
    say: Server {server} has worked off its backlog.
    why: It finished requests faster than new ones arrived, so its queue is empty again.
  - id: undetected-crash
    after: balance.failed
    per: server
    while: state.{server} = crashed and health.{server} = up
    tone: trouble
    label: Requests fail
    say: A request fails at crashed server {server}, because the load balancer still considers it healthy.
    why: The load balancer learns of a crash only from health checks, or by counting failed requests.
  - id: still-crashed
    after: balance.failed
    if: state.{server} = crashed and health.{server} = failed and fails.{server} > 1 and dial.max-fails = 1 and dial.panic = none
    tone: trouble
    label: Requests fail
    say: The load balancer tries server {server} again, but request {request} fails because the server is still down.
    why: A server is marked down only for a while. After that, a real request has to test it.
  - id: backup
    after: balance.picked
    if: overall.open < 100 and backup.{server} = yes
    times: 1
    since: [balance.found_up, balance.came_back, balance.up]
    tone: recovery
    label: Backup takes over
    say: Backup server {server} takes over.
    why: A backup gets a request only when no primary server can take it.
  - id: no-servers
    after: balance.rejected
    while: count(health.* = up) = 0 and panic = off and balancer = up
    tone: trouble
    label: No servers
    say: The load balancer rejects every request, because no server is in rotation.
    why: An immediate error is better than a wait for a server that is believed to be down.
    at: balancer
  - id: several-down
    after: balance.found_down
    while: health.{server} = checked-down and count(health.* = checked-down) >= 2 and panic = off
    tone: trouble
    label: Servers excluded
    say: More than one server is out of rotation.
    why: They failed their health checks, so they get no new requests.
  - id: out-of-rotation
    after: [balance.found_down, balance.ejected]
    per: server
    while: health.{server} != up and panic = off
    tone: recovery
    label:
      - "{server} out of rotation"
      - Server excluded
    say: The load balancer has seen server {server} fail, so new requests now avoid it.
    why: A server that is out of rotation gets no requests until it passes its health checks or its ejection expires.
  - id: failing
    after: [balance.failed, balance.timed_out]
    if: state.{server} != crashed
    while: balancer = up
    times: 3
    since: [balance.finished, dial.turned]
    tone: trouble
    label: Requests fail
    say: Several requests in a row have failed.
    why: Each one reached a server, but ended in an error or a timeout.
  - id: lopsided
    after: balance.picked
    follows: sticky
    if: requests >= 15 and dial.policy = source-hash and share.{server} > 0.5 and count(health.* = up) >= 3
    tone: trouble
    label: Uneven load
    say: Server {server} has received most of the requests, because their clients hash to it.
    why: Hashing looks only at the client, and ignores how busy a server is.
  - id: small-share
    after: balance.picked
    follows: less-for-busy
    if: requests >= 50 and dial.policy = least-connections and share.{server} < 0.25 and count(weight.* >= 0) = 3
    label: Smaller share
    say: Server {server} has received under a quarter of the requests.
    why: An equal split would have given it a third.
  - id: large-share
    after: balance.picked
    follows: weighted
    if: requests >= 20 and dial.policy = smooth-weighted-round-robin and share.{server} > 0.5 and weight.{server} > 1 and count(weight.* > 1) = 1
    label: Larger share
    say: Server {server} has the highest weight, and has received most of the requests.
    why: Each server gets turns in proportion to its weight.
  - id: both-busy
    after: balance.queued
    follows: two-choices
    if: requests >= 15 and dial.policy = two-choices and dial.slow-start = none and flaws = none and count(active.* = 0) > 0 and count(health.* != up) = 0 and count(backup.* = yes) = 0 and retried = 0
    label: Unlucky sample
    at: balancer
    say: A request waits although another server is idle, because the random sample missed that server.
    why: A small sample is cheap. It avoids the busiest servers, but does not always find the best one.
  - id: short-queues
    after: balance.picked
    if: dial.service != none and dial.policy != source-hash and count(state.* != well) = 0
    while: overall.open < 100 and count(queue.* >= 4) = 0
    times: 36
    since: [balance.failed, balance.rejected, balance.dropped, balance.timed_out, dial.turned]
    label: Short queues
    say: No server has a long queue.
    why: Each request waits behind only a few others, if any.
    at: balancer
  # Each algorithm's steady state. It begins only when it would hide no trouble.
  - id: in-turn
    after: balance.picked
    if: dial.policy = round-robin and dial.service != none and count(queue.* >= 5) = 0 and count(state.* = crashed) = 0
    while: dial.policy = round-robin and count(health.* = up) > 1 and count(backup.* = no) > 1
    since: [balance.rejected, balance.crashed]
    times: 3
    label: Taking turns
    at: balancer
    say: The available servers take turns.
    why: Round robin ignores how busy each server is.
  - id: at-random
    after: balance.picked
    if: (dial.policy = random or (dial.choices = 1 and (dial.policy = two-choices or dial.policy = ewma))) and dial.service != none and count(queue.* >= 5) = 0 and count(state.* = crashed) = 0
    while: dial.policy = random or (dial.choices = 1 and (dial.policy = two-choices or dial.policy = ewma))
    since: [balance.rejected, balance.crashed]
    times: 3
    label: Random picks
    at: balancer
    say: Each request goes to a random server.
    why: The algorithm ignores load, so a busy server may get several requests in a row.
  - id: weighted
    after: balance.picked
    if: (dial.policy = weighted-round-robin or dial.policy = smooth-weighted-round-robin) and dial.service != none and count(queue.* >= 5) = 0 and count(state.* = crashed) = 0
    while: (dial.policy = weighted-round-robin or dial.policy = smooth-weighted-round-robin) and flaws = none and count(health.* = up) > 1
    since: [balance.rejected, balance.crashed]
    times: 3
    label: Weighted turns
    at: balancer
    say: The servers take turns according to their weights.
    why: A higher weight earns a server more turns, however busy it is.
  - id: dynamic
    after: balance.picked
    if: dial.policy = dynamic-weighted-round-robin and dial.service != none and count(queue.* >= 5) = 0 and count(state.* = crashed) = 0
    while: dial.policy = dynamic-weighted-round-robin
    since: [balance.rejected, balance.crashed]
    times: 3
    label: Dynamic weights
    at: balancer
    say: The load balancer favors servers that respond quickly.
    why: It calculates each server's weight from its last three response times.
  - id: less-for-busy
    after: balance.picked
    if: dial.policy = least-connections and dial.service != none and count(queue.* >= 5) = 0 and count(state.* = crashed) = 0
    while: dial.policy = least-connections and flaws = none
    since: [balance.rejected, balance.crashed]
    times: 3
    label: Least busy first
    at: balancer
    say: The load balancer favors the least busy servers.
    why: A slow server keeps its requests open longer, so it is picked less often.
  - id: load-per-weight
    after: balance.picked
    if: dial.policy = weighted-least-connections and dial.service != none and count(queue.* >= 5) = 0 and count(state.* = crashed) = 0
    while: dial.policy = weighted-least-connections
    since: [balance.rejected, balance.crashed]
    times: 3
    label: Load per weight
    at: balancer
    say: The load balancer compares load relative to weight.
    why: It divides each server's count of open requests by its weight, and favors the lowest.
  - id: two-choices
    after: balance.picked
    if: dial.policy = two-choices and dial.service != none and count(queue.* >= 5) = 0 and count(state.* = crashed) = 0
    while: dial.policy = two-choices and dial.choices > 1 and count(health.* = up) > 1
    since: [balance.rejected, balance.crashed]
    times: 3
    label: Random samples
    at: balancer
    say: The load balancer compares a random sample of servers.
    why: It favors the least busy server in the sample.
  - id: low-latency
    after: balance.picked
    if: dial.policy = ewma and dial.service != none and count(queue.* >= 5) = 0 and count(state.* = crashed) = 0
    while: dial.policy = ewma and dial.choices > 1
    since: [balance.rejected, balance.crashed]
    times: 3
    label: Fastest first
    at: balancer
    say: The load balancer favors fast, lightly loaded servers.
    why: It scores a random sample of servers by recent latency and open requests.
  - id: sticky
    after: balance.picked
    if: (dial.policy = source-hash or dial.policy = ring-hash or dial.policy = maglev) and dial.service != none and count(queue.* >= 5) = 0 and count(state.* = crashed) = 0
    while: dial.policy = source-hash or dial.policy = ring-hash or dial.policy = maglev
    since: [balance.rejected, balance.crashed]
    times: 3
    label: Sticky sessions
    at: balancer
    say: Each client's hash determines its server.
    why: A client keeps its server, however busy, as long as the same servers are available.
  - id: bounded
    after: balance.picked
    if: dial.policy = bounded-hash and dial.service != none and count(queue.* >= 5) = 0 and count(state.* = crashed) = 0
    while: dial.policy = bounded-hash
    since: [balance.rejected, balance.crashed]
    times: 3
    label: Bounded loads
    at: balancer
    say: Each client keeps its server unless that server is full.
    why: A request skips any server that is unavailable or has reached its load bound.
answers:
  - after: dial.turned
    if: (event.dial = policy or event.dial = arrivals or event.dial = service or event.dial = workers or event.dial = choices or event.dial = decay or event.dial = vnodes or event.dial = bound or event.dial = table-size or event.dial = loop or event.dial = clients or event.dial = think or event.dial = service-distribution) and count(queue.* >= 5) > 0
    wait-ms: 15000
    until: count(queue.* >= 3) = 0
    watch: queue.*
    tone: recovery
    say: "The backlog has cleared: since your change, server {name}'s queue fell from {before} to {after}."
    otherwise:
      - A backlog remains. Since your change, server {name}'s queue {changed} from {before} to {after}.
      - Your change has not shortened any queue.
    why: A queue drains only while requests leave it faster than the load balancer sends new ones.
    at: "{item}"
  - after: dial.turned
    if: event.dial = service and dial.service = none
    say: With no service time, each new request stays open until you finish it.
    why: This lets you choose the order in which requests end.
    at: balancer
  - after: dial.turned
    if: event.dial = slow-start
    say: This setting matters only when a server joins or returns. Try crashing and restarting one.
    why: Slow start sends that server little traffic at first, so that it can warm up.
    at: balancer
  - after: dial.turned
    if: (event.dial = health-check or event.dial = fall or event.dial = rise or event.dial = max-fails or event.dial = fail-timeout or event.dial = next-server or event.dial = next-tries or event.dial = outlier or event.dial = ejection-time or event.dial = ejection-most or event.dial = always-one or event.dial = sweep or event.dial = panic) and count(state.* != well) = 0 and dial.errors = 0 % and dial.timeout = none
    say: This setting matters only when a request or a health check fails. Try crashing a server.
    why: It decides how the load balancer detects a failing server, or what it does about one.
    at: balancer
  - after: dial.turned
    if: dial.arrivals = none and dial.loop = open
    say: No requests arrive automatically, so send some yourself to see what happens.
    why: For steady traffic, set a request rate.
    at: balancer
  - after: dial.turned
    if: (event.dial = policy or event.dial = arrivals or event.dial = service or event.dial = workers or event.dial = choices or event.dial = decay or event.dial = vnodes or event.dial = bound or event.dial = table-size or event.dial = loop or event.dial = clients or event.dial = think or event.dial = service-distribution) and dial.service != none
    wait-ms: 15000
    until: count(queue.* >= 5) > 0
    watch: queue.*
    tone: trouble
    say: "A backlog is building: since your change, server {name}'s queue {changed} from {before} to {after}."
    otherwise: "No backlog has formed since your change: no queue has reached five requests."
    why: A queue grows whenever the load balancer sends a server requests faster than it finishes them.
    at: "{item}"
  - after: dial.turned
    if: dial.service != none or dial.timeout != none or count(state.* != well) > 0
    wait-ms: 6000
    watch: overall.failed
    say: ["In 6 s with the new setting, the number of failed requests rose from {before} to {after}.", "No request has failed in 6 s with the new setting."]
    why: A request fails if it reaches a crashed server, gets an error, times out, or is rejected.
    at: balancer
  - after: [server.slowed, balance.speed]
    if: state.{server} != well or (health.{server} != up and active.{server} = 0)
    say: Server {server}'s speed makes no difference until it serves requests again.
    why: It has crashed, hangs, or is out of rotation.
  - after: balance.hung
    tone: trouble
    say: Server {server} hangs. It accepts requests but never responds, so only a timeout or a health check can reveal the problem.
    why: A crashed server refuses connections at once. A hung one only looks busy.
  - after: server.slowed
    if: (dial.policy = source-hash or dial.policy = ring-hash or dial.policy = maglev) and event.factor > 1 and health.{server} = up and (dial.arrivals != none or dial.loop = closed)
    wait-ms: 4000
    say: "Server {server}'s speed does not move its clients, because hashing ignores load. Its queue length is now <queue.{server}>."
    why: A client moves only when the set of available servers changes.
  - after: [server.slowed, balance.speed]
    if: queue.{server} < 5
    wait-ms: 8000
    until: queue.{server} >= 5
    tone: trouble
    say: "At its new speed, server {server} falls behind: <queue.{server}> requests are now waiting."
    otherwise: "Server {server}'s queue stays short, because it gets few enough requests for its new speed."
    why: The load balancer has sent it requests faster than it can finish them.
  - after: [server.slowed, balance.speed]
    wait-ms: 8000
    until: queue.{server} < 3
    tone: recovery
    say: "At its new speed, server {server} catches up: its queue length is down to <queue.{server}>."
    otherwise: "At its new speed, server {server} still has a backlog of <queue.{server}> requests."
    why: Requests have left its queue faster than new ones arrived.
  - after: server.crashed
    if: health.{server} = up and dial.max-fails = 0 and dial.outlier = none
    tone: trouble
    say: Server {server} crashes, but the load balancer does not know, so it stays in rotation.
    why: The load balancer is set to ignore failed requests, so only health checks can reveal the crash.
  - after: server.crashed
    wait-ms: 8000
    until: health.{server} != up and panic = off
    say: Server {server} has crashed, and the load balancer has taken it out of rotation for now.
    otherwise: Server {server} has crashed, but the load balancer still has it in rotation.
    why: The load balancer finds out from failed requests or health checks. Without health checks, it tries the server again later, so more requests fail.
  - after: server.restarted
    wait-ms: 15000
    until: health.{server} = up
    tone: recovery
    say: Server {server} is running again, and the load balancer has it in rotation.
    otherwise: Server {server} is running again, but the load balancer has not put it back in rotation.
    why: A server that was taken out returns only after it passes its health checks, or its time out of rotation ends.
  - after: balance.weight
    if: dial.policy = random or dial.policy = round-robin or dial.policy = dynamic-weighted-round-robin or dial.policy = least-connections or dial.policy = two-choices or dial.policy = ewma or dial.policy = source-hash
    say: Server {server} now has weight {weight}, but nothing changes, because this algorithm ignores weights.
    why: Choose a weighted algorithm to give servers unequal shares.
  - after: balance.weight
    if: (dial.arrivals != none or dial.loop = closed)
    wait-ms: 6000
    watch: picks.*
    say: ["In 6 s with the new weight, no server got more requests than {name}, whose total rose from {before} to {after}.", "No server has received a request since the weight changed."]
    why: A server's share of the requests depends on its weight relative to the other servers' weights.
    at: "{item}"
  - after: flaw.switched
    if: flaws contains own-weight and event.flaw contains weight
    say: "New flaw: {flaw}. It matters only for smooth weighted round robin with unequal weights."
    why: A flaw can go unnoticed until the code that it breaks has to make a decision.
  - after: flaw.switched
    if: flaws contains stale-counts and event.flaw contains stale
    say: "New flaw: {flaw}. It matters when the algorithm compares open requests, as least connections does."
    why: A flaw can go unnoticed until the code that it breaks has to make a decision.
  - after: flaw.switched
    if: flaws contains empty-list and event.flaw contains empty
    say: "New flaw: {flaw}. It matters when a request arrives and no server is in rotation."
    why: A flaw can go unnoticed until the code that it breaks has to make a decision.
