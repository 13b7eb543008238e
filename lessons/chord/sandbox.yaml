# How the sandbox presents Chord. See app/session/sandbox/README.md for the format.
scenarios:
  - name: A lookup
    id: a-lookup
    description: A key belongs to the next node clockwise. Each node keeps shortcuts, called fingers, to the owners of the IDs 1, 2, 4, … 32 ahead. n1 looks for key 54.
    actions: [{label: Look up 54, do: lookup n1 54}, lookup, {verb: crash, label: Crash a node}]
    settings: [routing]
    panels: [ring, arrows]
    rules: [Look up a key, n.find_successor(key), Closest preceding node]
    script: |
      topic chord
      servers n1 n14 n34 n43 n51 n56 n61
      stabilize-every never
      successors 1
      given n56 keys=54
      note "Each key belongs to the next node clockwise. n1 must find key 54, but knows only a few other nodes, its **fingers**." at n1 why "A node's fingers are the owners of the IDs 1, 2, 4, 8, 16, and 32 ahead of it." auto
      lookup n1 54
      run until lookup != running
      expect owner = n56 and hops = 3
      note "Fingers skipped n14 and n43, so the lookup took 3 hops instead of 5." at n1 try "look up 54 without fingers" "routing successors" "lookup n1 54" why "Each finger hop covers about half of the remaining distance, so a lookup takes O(log N) hops."
  - name: Finger tables
    id: finger-tables
    description: n8 looks up key 54, as in Figure 4 of the 2003 Chord paper. Select a node to see its fingers.
    actions: [{label: Look up 54, do: lookup n8 54}, lookup, {verb: crash, label: Crash a node}]
    settings: [routing]
    panels: [ring, fingers, arrows]
    rules: [Look up a key, n.find_successor(key), Closest preceding node]
    script: |
      topic chord
      servers n1 n8 n14 n21 n32 n38 n42 n48 n51 n56
      stabilize-every never
      given n14 keys=10
      given n32 keys=24,30
      given n38 keys=38
      given n56 keys=54
      note "Key 54 is far around the ring from n8. Its **finger table** lists shortcuts at distances that double." at n8 why "Finger i is the first node at least 2^(i−1) IDs ahead. This is Figure 4 of the 2003 Chord paper." auto
      lookup n8 54
      run until lookup != running
      expect owner = n56 and hops = 3
      note "Fingers took the query from n8 to n56 in 3 hops instead of 8." at n8 try "look up 54 without fingers" "routing successors" "lookup n8 54" why "Each node forwarded the query to its farthest finger before the key."
  - name: A ring with 3-bit IDs
    id: a-ring-with-3-bit-ids
    description: On this ring from the 2001 Chord paper, n3 looks up key 1. n6 has not joined yet.
    actions: [lookup, {label: Have n6 join, do: join n6 n0}, stabilize-all]
    settings: [routing, stabilize-every]
    panels: [ring, fingers, arrows]
    rules: [Look up a key, n.find_successor(key), Closest preceding node]
    script: |
      topic chord
      servers n0 n1 n3 n6
      ring-size 8
      stabilize-every never
      given n6 joined=no
      given n0 keys=6
      given n1 keys=1
      given n3 keys=2
      note "This ring has only eight IDs, 0 to 7. Queries travel clockwise, so how can n3 reach key 1?" at n3 why "IDs are calculated modulo 8, so 0 follows 7. The ring is from the 2001 Chord paper." auto
      lookup n3 1
      run until lookup != running
      expect owner = n1 and hop.1 = n0
      note "The query wrapped around to n0, whose **successor**, n1, owns key 1." at n1 try "have n6 join" "join n6 n0" "stabilize-every 500 ms" why "A node's successor is the next node clockwise, which owns every key in between."
  - name: A node joins
    id: a-node-joins
    description: n26 joins between n21 and n32, as in Figure 7 of the 2003 paper. Periodic stabilization links it into the ring and moves key 24.
    actions: [{label: Look up 24, do: lookup n8 24}, stabilize-all, {verb: crash, label: Crash a node}]
    settings: [stabilize-every]
    panels: [ring, pointers, arrows]
    rules: [Node n joins, Node n stabilizes, Node p notifies node n]
    script: |
      topic chord
      servers n8 n21 n26 n32 n42 n56
      stabilize-every 500 ms
      given n26 joined=no
      given n32 keys=24,30
      note "n26 belongs between n21 and n32, but neither knows that it exists, and no coordinator can tell them." at n26 why "Every node periodically asks its successor whether a new node has come between them. This is Figure 7 of the 2003 paper." auto
      join n26 n8
      run until n26.keys = 24 and stable = yes
      expect n32.keys = 30
      note "**Stabilization** linked n26 into the ring, and only key 24 had to move." at n26 try "crash n26" "crash n26" why "A new node takes over only the keys between its predecessor and itself."
  - name: Concurrent joins
    id: concurrent-joins
    description: Three nodes join the same gap, and all start with n50 as their successor. Several rounds of stabilization put them in order.
    actions: [{label: Look up 23, do: lookup n8 23}, stabilize-all, {verb: crash, label: Crash a node}]
    settings: [stabilize-every]
    panels: [ring, pointers, arrows]
    rules: [Node n joins, Node n stabilizes, Node p notifies node n]
    script: |
      topic chord
      servers n8 n18 n28 n38 n50
      stabilize-every 500 ms
      given n18 joined=no
      given n28 joined=no
      given n38 joined=no
      given n50 keys=13,23,33,44
      join n18 n8
      join n28 n8
      join n38 n8
      run until time > 0 ms
      note "Three nodes are joining the same gap, between n8 and n50. None of them knows about the other two." at n28 why "Chord does not lock the ring during a join. It relies on periodic stabilization to correct the pointers." auto
      run until outside = 0 and stable = yes
      expect n18.successor = n28 and n28.successor = n38
      note "**Stabilization** put all three nodes in order, with no coordinator." at n28 try "crash n28" "crash n28" why "A node adopts a new successor only if it is closer than the old one, so every change is an improvement."
  - name: Three neighbors crash
    id: three-neighbors-crash
    description: n14, n21, and n32 crash, and n8 looks up key 30. After three timeouts, its successor list leads to the new owner, n38.
    actions: [{label: Look up 30, do: lookup n8 30}, stabilize-all, {verb: crash, label: Crash a node}]
    settings: [successors, call-timeout]
    panels: [ring, fingers, arrows]
    rules: [Look up a key, n.find_successor(key), Closest preceding node, A message to node x times out]
    script: |
      topic chord
      servers n1 n8 n14 n21 n32 n38 n42 n48 n51 n56
      stabilize-every never
      crash n14
      crash n21
      crash n32
      note "Three neighbors have crashed, and n8 does not know it. Can it still find the owner of key 30?" at n21 why "Each node keeps a list of its next few successors, in case the first one fails." auto
      lookup n8 30
      run until lookup != running
      expect owner = n38
      note "n8's **successor list** led past three failed nodes to the new owner, n38." at n38 try "look up 30 again" "lookup n8 30" why "The ring survives as long as one node in each successor list is running."
  - name: No successor list
    id: no-successor-list
    description: With this flaw, n8 has only its fingers to fall back on when three neighbors crash. Its lookup for key 30 skips n38 and returns n42.
    actions: [{label: Look up 30, do: lookup n8 30}, stabilize-all]
    settings: [stabilize-every]
    panels: [ring, fingers, arrows]
    rules: [Look up a key, n.find_successor(key), Closest preceding node, A message to node x times out]
    script: |
      topic chord
      servers n1 n8 n14 n21 n32 n38 n42 n48 n51 n56
      stabilize-every never
      flaw one-successor
      crash n14
      crash n21
      crash n32
      note "Three neighbors have crashed. With this flaw, n8 has no **successor list**, and only its fingers to fall back on." at n8 why "Fingers skip nodes by design, so the next working finger need not be the next working node." auto
      lookup n8 30
      run until lookup != running
      expect owner = n42 and correct-owner = n38
      note "With no successor list, n8 skipped n38 and returned the wrong owner, n42." at n38 try "let the ring stabilize" "stabilize-every 500 ms" why "None of n8's fingers pointed to n38, so n8 did not know that it existed."
  - name: No notification
    id: no-notification
    description: With this flaw, n26 finds its successor but never notifies it. Stabilization keeps running, but no node ever points to n26.
    actions: [{label: Fix the flaw, do: flaw no-notify off}, {label: Look up 24, do: lookup n8 24}, stabilize-all]
    settings: [stabilize-every]
    panels: [ring, pointers, arrows]
    rules: [Node n joins, Node n stabilizes, Node p notifies node n]
    script: |
      topic chord
      servers n8 n21 n26 n32 n42 n56
      stabilize-every 500 ms
      given n26 joined=no
      given n32 keys=24,30
      flaw no-notify
      note "n26 belongs between n21 and n32. With this flaw, a node never notifies its successor that it exists." at n26 why "A notification is the only way that a node learns of a new predecessor." auto
      join n26 n8
      run 800 ms
      expect n21.successor = n32 and n32.predecessor = n21
      note "n26 never notified n32, so no node points to n26." at n26 try "fix the flaw" "flaw no-notify off" why "n21 can learn of n26 only by asking n32 for its predecessor, which is still n21."
  - name: No wraparound
    id: no-wraparound
    description: With this flaw, n56 does not see that key 60 lies between itself and n1, so it forwards the query without naming n1 as the owner.
    actions: [{label: Fix the flaw, do: flaw no-wraparound off}, {label: Look up 60, do: lookup n8 60}]
    settings: [routing]
    panels: [ring, fingers, arrows]
    rules: [Look up a key, n.find_successor(key), Closest preceding node]
    script: |
      topic chord
      servers n1 n8 n14 n21 n32 n38 n42 n48 n51 n56
      stabilize-every never
      flaw no-wraparound
      note "Key 60 lies between n56 and n1, where the IDs wrap around to 0. With this flaw, nodes ignore the wraparound." at n56 why "On a ring, the interval (56, 1] contains 57 to 63, 0, and 1. No number is both above 56 and at most 1." auto
      lookup n8 60
      run until broken != none
      expect broken contains progress
      note "n56 missed that 60 lies in (56, 1], so it did not name n1 as the owner." at n56 try "fix the flaw and repeat" "flaw no-wraparound off" "lookup n8 60" why "Interval tests on a ring must use modular arithmetic."
  - name: A finger past the key
    id: a-finger-past-the-key
    description: With this flaw, n8 forwards the query for key 34 to n42 instead of n32. The query jumps over the owner, n38.
    actions: [{label: Fix the flaw, do: flaw overshoot off}, {label: Look up 34, do: lookup n8 34}]
    settings: [routing]
    panels: [ring, fingers, arrows]
    rules: [Look up a key, n.find_successor(key), Closest preceding node]
    script: |
      topic chord
      servers n1 n8 n14 n21 n32 n38 n42 n48 n51 n56
      stabilize-every never
      flaw overshoot
      note "Key 34 belongs to n38. With this flaw, a node may forward a query to a finger beyond the key." at n38 why "Only the node just before a key can name its owner, so a query must approach without passing it." auto
      lookup n8 34
      run until lookup != running
      expect lookup = failed
      note "The query kept jumping past key 34, until n8 abandoned it." at n8 try "fix the flaw and repeat" "flaw overshoot off" "lookup n8 34" why "Queries travel only clockwise, so each overshoot costs another trip around the ring."
  - name: Keys left behind
    id: keys-left-behind
    description: With this flaw, n32 keeps key 24 after n26 joins. A lookup correctly leads to n26, but the key is not there.
    actions: [{label: Fix the flaw, do: flaw unmoved-keys off}, {label: Look up 24, do: lookup n8 24}, stabilize-all]
    settings: [stabilize-every]
    panels: [ring, pointers, arrows]
    rules: [Node n joins, Node n stabilizes, Node p notifies node n]
    script: |
      topic chord
      servers n8 n21 n26 n32 n42 n56
      stabilize-every never
      given n26 joined=no
      given n32 keys=24,30
      flaw unmoved-keys
      join n26 n8
      settle
      note "n26 has joined, so key 24 now belongs to it. With this flaw, nodes never hand over their keys." at n32 why "Correct pointers lead a lookup to a key's owner, which helps only if the data has moved there too." auto
      stabilize n26
      settle
      stabilize n21
      settle
      stabilize-every 500 ms
      lookup n8 24
      run until lookup != running
      expect owner = n26 and found = no
      note "The lookup correctly reached n26, but key 24 is still at n32." at n26 try "fix the flaw" "flaw unmoved-keys off" why "n32 should have handed over key 24 when it accepted n26 as its predecessor."
actions:
  - verb: lookup
    label: Look up a key
    prefix: Starting at
  - verb: join
    label: Join the ring
    when: outside > 0 or rings > 1
  - verb: stabilize-all
    label: Stabilize all
  - verb: fix-all-fingers
    label: Refresh all tables
    menu: yes
  - verb: stabilize
    label: Stabilize one node
    menu: yes
  - verb: fix-fingers
    label: Refresh one table
    menu: yes
settings:
  - name: routing
    label: Routing
    tooltip: Where a node forwards a query when its successor does not own the key.
    changes:
      - {to: "successors", say: "Queries now follow only successor pointers."}
      - {say: "Queries now use the finger tables."}
    main: yes
    choices:
      - {value: fingers, label: Finger before the key, description: "The farthest finger strictly before the key, as in the paper."}
      - {value: inclusive, label: Finger up to the key, description: "A finger whose ID equals the key also qualifies, as in some courses."}
      - {value: successors, label: Successors only, description: The query visits every node on the way to the key.}
  - name: stabilize-every
    label: Stabilization interval
    tooltip: How often each node stabilizes, checks its predecessor, and refreshes one finger.
    changes:
      - {to: "never", say: "Periodic stabilization stops."}
      - {say: "Each node now stabilizes every {value}."}
    main: yes
  - name: successors
    label: Successor list length
    tooltip: With r successors, a node can skip up to r − 1 consecutive failed nodes.
    main: yes
  - name: ring-size
    label: Number of IDs
    tooltip: A power of two that is larger than every node's ID. With 2^m IDs, each node has m fingers. To change the nodes too, use Set up.
  - name: call-timeout
    label: Failure timeout
    tooltip: How long a node waits for another node before assuming that it has failed.
flaws:
  - name: overshoot
    when: dial.routing != successors
rules:
  - title: Look up a key
    code: chord/lookup#lookup
    lines:
      - text: "start a query at this node, n"
        events: [chord.lookup_started]
        values: "key {key}"
      - text: "give up on a loop or a lost answer"
        events: [chord.lookup_failed]
      - text: "the owner answers n directly"
        events: [chord.answered]
      - text: "return the owner"
        events: [chord.lookup_done]
        values: "returns {owner}"
  - title: n.find_successor(key)
    code: chord/lookup#find-successor
    lines:
      - text: "if key is in (n, successor]:"
        events: [chord.resolved]
        values: "{key} in ({from}, {to}]"
      - text: "  (intervals wrap around past 0)"
        events: [chord.wraparound_missed]
        flaws: [no-wraparound]
      - text: "  send it to the owner, successor"
        events: [chord.resolved]
        values: "to {next}"
      - text: "else: forward it to the next hop"
        events: [chord.forwarded]
        values: "to {next}"
      - text: "a finger is looked up the same way"
        events: [chord.finger_hop]
  - title: Closest preceding node
    code: chord/lookup#closest-preceding
    when: dial.routing = fingers
    lines:
      - text: "the farthest finger in (n, key)"
        events: [chord.forwarded]
        values: "to {next}"
        flaws: [overshoot]
      - text: "or the successor, if there is none"
  - title: Choose the next hop (inclusive)
    code: chord/lookup#closest-preceding
    when: dial.routing = inclusive
    lines:
      - text: "the farthest finger in (n, key]"
        events: [chord.forwarded]
        values: "to {next}"
        flaws: [overshoot]
      - text: "or the successor, if there is none"
  - title: Choose the next hop (no fingers)
    code: chord/lookup#closest-preceding
    when: dial.routing = successors
    lines:
      - text: "always the successor"
        events: [chord.forwarded]
        values: "to {next}"
  - title: Node n joins
    code: chord/stabilize#join
    lines:
      - text: "predecessor = none"
      - text: "ask any member to look up n"
        events: [chord.joining]
        values: "asks {contact}"
      - text: "successor = the result"
        events: [chord.joined]
        values: "{successor}"
  - title: Node n stabilizes
    code: chord/stabilize#stabilize
    lines:
      - text: "x = successor.predecessor"
        events: [chord.stabilizing, chord.neighbors_sent, chord.manual_stabilize, chord.manual_neighbors, chord.all_stabilizing]
      - text: "list = successor + successor's list"
      - text: "if x is in (n, successor):"
      - text: "  successor = x; put x first in list"
        events: [chord.new_successor]
        values: "{successor}"
      - text: "notify successor"
        events: [chord.notifying, chord.manual_notify]
        values: "{successor}"
        flaws: [no-notify]
  - title: Node p notifies node n
    code: chord/stabilize#notify
    lines:
      - text: "if predecessor = none"
      - text: "    or p is in (predecessor, n):"
        events: [chord.predecessor_kept, chord.manual_predecessor_kept]
        values: "keeps {predecessor}"
      - text: "  predecessor = p"
        events: [chord.new_predecessor]
        values: "{predecessor}"
      - text: "if predecessor = p:"
      - text: "  give p the keys outside (p, n]"
        events: [chord.keys_sent, chord.keys_kept, chord.keys_received]
        values: "{keys}"
        flaws: [unmoved-keys]
  - title: Node n refreshes finger i
    code: chord/stabilize#fix-fingers
    lines:
      - text: "start = (n + 2^(i-1)) mod 2^m"
        events: [chord.fixing_finger]
        values: "{start}"
      - text: "look up start"
        events: [chord.all_fixing_fingers]
      - text: "finger[i] = the result"
        events: [chord.finger_fixed, chord.finger_kept]
        values: "finger {finger} = {target}"
  - title: Check the predecessor
    code: chord/stabilize#check-predecessor
    lines:
      - text: "ping predecessor"
        events: [chord.pinged]
      - text: "on a timeout: predecessor = none"
  - title: A message to node x times out
    code: chord/peer#timeout
    lines:
      - text: "remove x from all tables"
        events: [chord.timed_out]
        values: "{other}"
      - text: "if x was the successor:"
      - text: "  use the next node that it knows"
        events: [chord.failed_over]
        flaws: [one-successor]
      - text: "    (a listed successor, or a finger)"
      - text: "route any waiting queries again"
events:
  - {event: chord.lookup_started, label: "Lookup of {key}"}
  - event: chord.lookup_done
    label: "Key {key} → {owner}"
    title: "{node}'s lookup for key {key} returns {owner}."
    if: "owner = {owner}"
    cases:
      - {with: correct, label: Wrong owner, title: "The lookup for key {key} wrongly returns {owner}.", if: "owner = {owner}"}
  - event: chord.lookup_failed
    label: Lookup fails
    title: "The lookup for {key} fails at {node}."
    causes:
      - {after: [server.crashed, network.partitioned], since: [server.restarted, network.healed]}
  - {event: chord.joining, label: "{node} asks to join", if: "{node}.status = joining or {node}.status = member"}
  - {event: chord.joined, label: "{node} joins", if: "{node}.successor = {successor}"}
  - {event: chord.new_successor, label: "{node} → {successor}", if: "{node}.successor = {successor}", say: "{node} learns that {successor} is closer than {old}, and adopts it as its successor.", why: "During stabilization, a node asks its successor for that node's predecessor."}
  - event: chord.timed_out
    label: "{other} suspected"
    title: "{node} assumes that {other} has failed."
    causes:
      - {after: [server.crashed, network.partitioned], since: [server.restarted, network.healed]}
  - {event: chord.all_stabilizing, label: Stabilize, at: [ring/summary, ring]}
  - {event: chord.all_fixing_fingers, label: Fix fingers, title: Every running member refreshes its fingers., at: [ring/summary, ring]}
  - {event: chord.split, label: "{count} rings", if: "rings = {count}"}
  - {event: chord.merged, label: One ring, if: rings = 1}
  - {event: chord.manual_stabilize, label: "{node} stabilizes", title: "{node} asks {successor} for its predecessor."}
  - {event: dial.turned, at: [ring/summary, ring]}
  - {event: flaw.switched, at: [ring/summary, ring]}
  - {event: network.healed, at: [ring/summary, ring]}
  - {event: chord.keys_received, tell: always}
  - {event: chord.wraparound_missed, say: "{node} ignores the wraparound at 0, so it misses that {key} lies between {from} and {to}.", why: "On a ring, an interval can wrap around past 0, so its test must use modular arithmetic."}
  - {event: chord.keys_kept, say: "{node} keeps keys that now belong to {to}, instead of handing them over.", why: "Lookups for those keys will lead to {to}, which does not store them."}
servers-label: Nodes
messages:
  - {kind: find, name: query}
situations:
  - id: stable
    after: [chord.new_predecessor, chord.new_successor, server.restarted]
    while: stable = yes and lookup != running and flaws = none
    tone: recovery
    label: Ring is stable
    say: Every successor and predecessor is now correct.
    why: Lookups need only correct successors. Stale fingers just make them slower.
  - id: unlinked
    after: chord.joined
    while: stable = no and lookup != running and flaws = none
    label: "{node} joins"
    say: "{node} has found its successor, but other pointers are now out of date."
    why: "Stabilization fixes them: each node asks its successor whether another node has come between them."
  - id: broken-ring
    after: server.crashed
    if: count(*.successor = {server}) >= 1
    while: stable = no and {server}.status = down and lookup != running and flaws = none
    tone: trouble
    label: "{server} crashes"
    say: The crash of {server} leaves a gap in the ring.
    why: When a message times out, the sender falls back on the next node that it knows.
  - id: failover
    after: chord.failed_over
    if: flaws = none and lookup = running and {node}.successor = {next} and {node}.successor != {node}
    label: "{failed} suspected"
    say: "{failed} does not respond, so {node} makes {next} its successor."
    why: A node falls back on the next entry in its successor list, or on a finger if the list is empty.
  - id: circling
    after: chord.forwarded
    if: lookup = running and count(hop.* = {node}) >= 2
    times: 1
    since: chord.lookup_started
    tone: trouble
    label: Going in circles
    say: The query for {key} passes through {node} a second time.
    why: It has gone around the ring without identifying the key's owner.
  - id: ignored
    after: chord.notifying
    while: flaws contains no-notify and stable = no and lookup != running
    times: 4
    tone: trouble
    label: Still unlinked
    say: "Stabilization keeps running, but without notifications, the pointers stay wrong."
    why: "A notification is the only way that a node learns of a new predecessor."
  - id: hop
    after: chord.forwarded
    if: dial.routing = fingers and flaws = none and lookup = running
    label: Hop to {next}
    say: "{node} forwards the query to {next}, its farthest finger before key {key}."
    why: "A finger past the key might skip the owner."
  - id: owner-found
    after: chord.resolved
    if: flaws = none and lookup = running and stable = yes
    label: Owner found
    say: "{node} sees that its successor, {next}, owns key {key}."
    why: A node's successor is the next node clockwise, which owns every key in between.
# Conditions on the time or on a count leave a run's first operations to be told step by step.
answers:
  - after: chord.lookup_started
    if: time > 0
    wait-ms: 20000
    until: lookup = done or lookup = failed
    say: ["The lookup for key {key} returns <owner>. Hops taken: <hops>.", "The lookup for key {key} is abandoned, because no owner's answer has come back."]
    otherwise: The lookup for key {key} is still running after 20 s.
    why: With fingers, a lookup takes O(log N) hops. With successors alone, it visits every node on the way.
    at: "{node}"
  - after: server.crashed
    if: dial.stabilize-every != never and stable = no
    wait-ms: 10000
    until: stable = yes
    tone: recovery
    say: The ring has closed the gap left by {server}, and every successor and predecessor is correct again.
    why: Its neighbors timed out on it, and stabilization linked them to each other. This does not recover the keys that it stored.
    otherwise: Some pointers are still wrong 10 s after the crash of {server}.
  - after: [dial.turned, flaw.switched]
    if: dial.stabilize-every != never and (stable = no or count(*.status = joining) > 0)
    wait-ms: 10000
    until: stable = yes and count(*.status = joining) = 0
    tone: recovery
    say: Stabilization has now corrected every successor and predecessor.
    why: Each node asks its successor for that node's predecessor, adopts it if it is closer, and notifies its successor.
    at: [ring/summary, ring]
    otherwise: Some pointers are still wrong after 10 s of stabilization.
  - after: chord.all_stabilizing
    if: stable = yes
    say: Every node stabilizes, but every successor and predecessor is already correct.
    why: Stabilization changes a successor or a predecessor only after a join or a failure.
    at: [ring/summary, ring]
  - after: chord.all_stabilizing
    wait-ms: 1000
    until: stable = yes
    tone: recovery
    say: Stabilization has now corrected every successor and predecessor.
    why: Each node asks its successor for that node's predecessor, adopts it if it is closer, and notifies its successor.
    at: [ring/summary, ring]
    otherwise: Some pointers are still wrong, so the ring needs more stabilization.
  - after: network.healed
    if: partition = none and cuts = none and rings > 1
    tone: trouble
    say: The network is whole again, but the nodes still form <rings> separate rings.
    why: Stabilization follows successor pointers, and none of them leads to another ring.
    at: [ring/summary, ring]
  - after: [server.restarted, network.healed]
    if: dial.stabilize-every != never and stable = no and partition = none and cuts = none
    wait-ms: 10000
    until: stable = yes
    tone: recovery
    say: Stabilization has now corrected every successor and predecessor.
    otherwise: Some pointers are still wrong after 10 s of stabilization.
    why: Each node periodically asks its successor whether a closer node has appeared.
    at: [ring/summary, ring]
  - after: server.restarted
    if: dial.stabilize-every = never and stable = no
    say: "{server} is running again, but some pointers are wrong, and periodic stabilization is off."
    why: Nodes learn about changes to the ring when they stabilize.
  - after: network.partitioned
    if: partition != none
    tone: trouble
    say: Messages cannot cross the partition, so to each node, those on another side seem to have crashed.
    why: A node detects a failure only by a timeout, so each side can close into a ring of its own.
  - after: network.healed
    if: partition = none and cuts = none
    say: The network is whole again, so messages can reach every running node.
    why: A lookup is correct as long as the successor pointers are.
    at: [ring/summary, ring]
  - after: flaw.switched
    if: flaws contains one-successor and event.flaw contains one
    say: "New flaw: {flaw}. It matters when a node crashes."
    why: A flaw can go unnoticed until the code that it breaks has to make a decision.
  - after: flaw.switched
    if: flaws contains no-notify and event.flaw contains notify
    say: "New flaw: {flaw}. It matters when a node joins."
    why: A flaw can go unnoticed until the code that it breaks has to make a decision.
  - after: flaw.switched
    if: flaws contains no-wraparound and event.flaw contains wraparound
    say: "New flaw: {flaw}. It matters when a lookup passes 0."
    why: A flaw can go unnoticed until the code that it breaks has to make a decision.
  - after: flaw.switched
    if: flaws contains overshoot and event.flaw contains past
    say: "New flaw: {flaw}. It matters when you look up a distant key."
    why: A flaw can go unnoticed until the code that it breaks has to make a decision.
  - after: flaw.switched
    if: flaws contains unmoved-keys and event.flaw contains keys
    say: "New flaw: {flaw}. It matters when a node joins."
    why: A flaw can go unnoticed until the code that it breaks has to make a decision.
