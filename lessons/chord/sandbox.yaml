# How the sandbox presents Chord. See resources/manual/writing-lessons.md for the format.
scenarios:
  - name: A lookup
    id: a-lookup
    description: n1 looks up key 54. Each node forwards the query to its farthest finger before the key, until it reaches the owner. Click the ring to look up another key.
    script: |
      topic chord
      servers n1 n14 n21 n38 n48 n56
      stabilize-every never
      given n56 keys=54
      lookup n1 54
  - name: Finger tables
    id: finger-tables
    description: n8 looks up key 54, as in Figure 4 of the 2003 Chord paper. Select a node to see its fingers, or change Routing to compare routes. Periodic stabilization is off.
    script: |
      topic chord
      servers n1 n8 n14 n21 n32 n38 n42 n48 n51 n56
      stabilize-every never
      given n14 keys=10
      given n32 keys=24,30
      given n38 keys=38
      given n56 keys=54
      lookup n8 54
  - name: A ring with 3-bit IDs
    id: a-ring-with-3-bit-ids
    description: On this ring from the 2001 Chord paper, n3 looks up key 1. Periodic stabilization is off, so you can have n6 join and then stabilize the nodes yourself.
    script: |
      topic chord
      servers n0 n1 n3 n6
      ring-size 8
      stabilize-every never
      given n6 joined=no
      given n0 keys=6
      given n1 keys=1
      given n3 keys=2
      lookup n3 1
  - name: A node joins
    id: a-node-joins
    description: n26 joins between n21 and n32, as in Figure 7 of the 2003 paper. Periodic stabilization links it into the ring and moves key 24.
    script: |
      topic chord
      servers n8 n21 n26 n32 n42 n56
      stabilize-every 500 ms
      given n26 joined=no
      given n32 keys=24,30
      join n26 n8
  - name: Concurrent joins
    id: concurrent-joins
    description: Three nodes join the same gap, and all start with n50 as their successor. Several rounds of stabilization put them in order.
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
  - name: Three neighbors crash
    id: three-neighbors-crash
    description: n14, n21, and n32 crash, and n8 looks up key 30. After three timeouts, its successor list leads to the new owner, n38.
    script: |
      topic chord
      servers n1 n8 n14 n21 n32 n38 n42 n48 n51 n56
      stabilize-every never
      crash n14
      crash n21
      crash n32
      lookup n8 30
  - name: No successor list
    id: no-successor-list
    description: With this flaw, n8 has only its fingers to fall back on when three neighbors crash. Its lookup for key 30 skips n38 and returns n42.
    script: |
      topic chord
      servers n1 n8 n14 n21 n32 n38 n42 n48 n51 n56
      stabilize-every never
      flaw one-successor
      crash n14
      crash n21
      crash n32
      lookup n8 30
  - name: No notification
    id: no-notification
    description: With this flaw, n26 finds its successor but never notifies it. Stabilization keeps running, but no node ever points to n26.
    script: |
      topic chord
      servers n8 n21 n26 n32 n42 n56
      stabilize-every 500 ms
      given n26 joined=no
      given n32 keys=24,30
      flaw no-notify
      join n26 n8
  - name: No wraparound
    id: no-wraparound
    description: With this flaw, n56 does not see that key 60 lies between itself and n1, so the query goes in circles.
    script: |
      topic chord
      servers n1 n8 n14 n21 n32 n38 n42 n48 n51 n56
      stabilize-every never
      flaw no-wraparound
      lookup n8 60
  - name: A finger past the key
    id: a-finger-past-the-key
    description: With this flaw, n8 forwards the query for key 34 to n42 instead of n32. The query jumps over the owner, n38.
    script: |
      topic chord
      servers n1 n8 n14 n21 n32 n38 n42 n48 n51 n56
      stabilize-every never
      flaw overshoot
      lookup n8 34
  - name: Keys left behind
    id: keys-left-behind
    description: With this flaw, n32 keeps key 24 after n26 joins. A lookup correctly leads to n26, but the key is not there.
    script: |
      topic chord
      servers n8 n21 n26 n32 n42 n56
      stabilize-every never
      given n26 joined=no
      given n32 keys=24,30
      flaw unmoved-keys
      join n26 n8
      settle
      stabilize n26
      settle
      stabilize n21
      settle
      stabilize-every 500 ms
      lookup n8 24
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
    main: yes
    choices:
      - {value: fingers, label: Finger before the key, description: "The farthest finger strictly before the key, as in the paper."}
      - {value: inclusive, label: Finger up to the key, description: "A finger whose ID equals the key also qualifies, as in some courses."}
      - {value: successors, label: Successors only, description: The query visits every node on the way to the key.}
  - name: stabilize-every
    label: Stabilization interval
    tooltip: How often each node stabilizes, checks its predecessor, and refreshes one finger.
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
      - text: "  use the next node that it knows:"
        events: [chord.failed_over]
        flaws: [one-successor]
      - text: "    a listed successor, or a finger"
        events: [chord.failed_over]
      - text: "route any waiting queries again"
milestones:
  - {event: chord.lookup_started, label: "Lookup of {key}"}
  - {event: chord.lookup_done, with: correct, label: Wrong owner, headline: "The lookup for key {key} wrongly returns {owner}."}
  - {event: chord.lookup_done, label: "Key {key} → {owner}", headline: "{node}'s lookup for key {key} returns {owner}."}
  - {event: chord.lookup_failed, label: Lookup fails, headline: "The lookup for {key} fails at {node}."}
  - {event: chord.joining, label: "{node} asks to join"}
  - {event: chord.joined, label: "{node} joins"}
  - {event: chord.new_successor, label: "{node} → {successor}"}
  - {event: chord.timed_out, label: "{other} suspected", headline: "{node} assumes that {other} has failed."}
  - {event: chord.all_stabilizing, label: Stabilize}
  - {event: chord.all_fixing_fingers, label: Fix fingers, headline: Every running member refreshes its fingers.}
  - {event: chord.split, label: "{count} rings"}
  - {event: chord.merged, label: One ring}
  - {event: chord.manual_stabilize, label: "{node} stabilizes", headline: "{node} asks {successor} for its predecessor."}
sentences:
  - {events: chord.joining, if: "{node}.status = joining or {node}.status = member"}
  - {events: chord.joined, if: "{node}.successor = {successor}"}
  - {events: chord.new_successor, if: "{node}.successor = {successor}"}
  - {events: chord.split, if: "rings = {count}"}
  - {events: chord.merged, if: "rings = 1"}
  - {events: chord.lookup_done, if: "owner = {owner}"}
causes:
  - {events: [chord.timed_out, chord.lookup_failed], after: [server.crashed, network.partitioned], since: [server.restarted, network.healed]}
