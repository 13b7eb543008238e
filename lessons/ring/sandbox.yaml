# How the sandbox presents this topic. See app/session/sandbox/README.md for the format.
scenarios:
  - name: A server joins
    id: a-server-joins
    description: Keys and servers have positions on a ring, and each key belongs to the next server clockwise. Watch k2 as server D joins.
    chart: moved
    actions: [add, remove, trace]
    settings: [scheme, vnodes, keys]
    panels: [ring, shares]
    rules: [Look up a key, A server joins, A server leaves, After any change]
    script: |
      topic ring
      servers A B C
      vnodes 1
      keys 12
      key-positions k1=32% k2=75% k3=48% k4=7% k5=89% k6=23% k7=81% k8=66% k9=1% k10=40% k11=58% k12=14%
      given A at.0=44%
      given B at.0=70%
      given C at.0=19%
      note "Keys and servers have positions on a ring, and each key belongs to the next server clockwise. Watch k2 as server D joins." auto
      lookup k2
      add D 94%,auto
      lookup k2
      expect moved = 3
      note "D took 3 keys from C's arc. The other 9 keys did not have to move."  # TRY Remove a server, and see where its keys go.
  - name: Find a key
    id: find-a-key
    description: Each server has three points on the ring. A lookup walks clockwise until it has found three different servers.
    actions: [add, remove, trace]
    settings: [replicas, vnodes, servers]
    panels: [ring, shares]
    rules: [Look up a key, Choose replicas]
    script: |
      topic ring
      servers A B C D
      vnodes 3
      replicas 3
      keys 12
      note "Each server has three points on the ring. A lookup walks clockwise until it has found three different servers." auto
      trace k6
      run 20 s
      note "The first three distinct servers clockwise store k6."  # TRY Remove its owner, and look up k6 again.
  - name: Add a server with mod N
    id: add-a-server-with-mod-n
    description: Going from three servers to four moves three quarters of the keys.
    chart: moved
    actions: [add, remove, trace]
    settings: [scheme, servers, keys]
    panels: [ring]
    rules: [Look up a key, A server joins, A server leaves, After any change]
    script: |
      topic ring
      servers a b c
      scheme mod
      hash number
      keys 12
      note "Going from three servers to four moves three quarters of the keys." auto
      lookup k5
      add d
      lookup k5
      expect moved = 9
      note "Adding one server moved 9 of the 12 keys."  # TRY Add a fifth server, and count the keys that stay.
  - name: Add a server to a ring
    id: add-a-server-to-a-ring
    description: When a server joins or leaves, only the keys on its arc move.
    chart: moved
    actions: [add, remove, trace]
    settings: [scheme, vnodes, keys]
    panels: [ring, shares]
    rules: [Look up a key, A server joins, A server leaves, After any change]
    script: |
      topic ring
      servers a b c
      vnodes 1
      keys 100
      note "When a server joins or leaves, only the keys on its arc move." auto
      add e
      add f
      remove e
      note "Each change moved only the keys on one arc."  # TRY Switch the scheme to mod N, and add a server.
  - name: Load imbalance
    id: load-imbalance
    description: With one point per server, the shares differ widely. Virtual nodes even them out.
    actions: [add, remove, trace]
    settings: [scheme, vnodes, keys]
    panels: [ring, shares]
    rules: [Build the ring, Look up a key, A server joins, A server leaves, After any change]
    script: |
      topic ring
      servers a b c d
      vnodes 1
      keys 1000
      note "With one point per server, the shares differ widely. Virtual nodes even them out." auto
      add e
      vnodes 5
      vnodes 200
      expect spread < 1.3
      note "With 200 virtual nodes each, the servers hold similar shares."  # TRY Remove a server, and see how its keys spread over the others.
  - name: Bounded loads
    id: bounded-loads
    description: No server may hold more than 5 of the 20 keys. A key skips any server that is already full when the key is placed.
    actions: [add, remove, trace]
    settings: [bound, scheme, keys]
    panels: [ring, shares]
    rules: [Look up a key]
    script: |
      topic ring
      servers a b c d e
      vnodes 3
      scheme bounded
      keys 20
      note "No server may hold more than 5 of the 20 keys. A key skips any server that is already full when the key is placed." auto
      trace k11
      run 20 s
      note "Server a was already full, so k11 went to the next server, c."  # TRY Raise the load bound, and see which keys move back.
members: servers

actions:
  - verb: add
    label: Add a server
    quick: yes
  - verb: remove
    label: Remove a server
    quick: yes
  - verb: trace
    label: Look up a key
    quick: yes
    rotate: yes
  - verb: weight
    label: Set a weight
    menu: yes
    no-effect:
      - when: dial.scheme = mod or dial.scheme = jump
        reason: This scheme ignores weights.

settings:
  - name: scheme
    label: Scheme
    tooltip: How keys are assigned to servers.
    main: yes
    choices:
      - value: ring
        label: Hash ring
        description: A key belongs to the next point clockwise.
      - value: mod
        label: mod N
        description: A key belongs to server number hash mod N.
      - value: jump
        label: Jump hash
        description: Calculates a bucket number. Only the last server can be removed cheaply.
      - value: rendezvous
        label: Rendezvous hashing
        description: Each server gets a score for the key, and the highest score wins.
      - value: maglev
        label: Maglev hashing
        description: Servers take turns filling a lookup table.
      - value: bounded
        label: Ring with bounded loads
        description: A ring on which keys skip servers that are full.
  - name: vnodes
    label: Virtual nodes
    tooltip: How many points a server has on the ring for each unit of weight.
    changes:
      - {say: "The number of virtual nodes per server changes to {value}."}
    main: yes
    when: (dial.scheme = ring or dial.scheme = bounded) and dial.hash != crc32 and dial.hash != md5-ketama
    no-effect:
      - when: flaws contains no-virtual-nodes
        reason: A broken rule gives every server a single point.
      - when: hand-built = yes
        reason: This applies only to new servers, because these points were placed by hand.
      - when: dial.vnodes > 3 and dial.keys < 100
        reason: With so few keys, the counts are mostly luck. Try 1000 keys, under More settings.
  - name: keys
    label: Keys
    tooltip: The number of keys, or their names separated by spaces.
    main: yes
  - name: replicas
    label: Replication factor
    tooltip: How many servers store each key, including its owner.
    main: yes
  - name: bound
    label: Load bound
    tooltip: A server may hold at most this multiple of its fair share.
    when: dial.scheme = bounded
  - name: table-size
    label: Table size
    tooltip: The number of entries in Maglev's lookup table. It must be prime.
    when: dial.scheme = maglev
  - name: hash
    label: Hash function
    tooltip: The function that maps keys and servers to positions.
    choices:
      - value: xxhash64
        label: xxHash64
        description: A fast hash that spreads keys evenly.
      - value: md5-ketama
        label: MD5 (ketama)
        description: As in libmemcached, with 160 points per server on average.
      - value: crc32
        label: CRC-32 (nginx)
        description: As in nginx, with 160 points per unit of weight.
      - value: java-hashcode
        label: Java hashCode
        description: Spreads similar names poorly.
      - value: number
        label: Number in the name
        description: Easy to calculate by hand. The hash of k40 is 40.
  - name: ring-size
    label: Ring size
    tooltip: The number of positions on the ring, such as 128, 2^7, or 7 bits. They are numbered from 0.
    when: dial.hash = number and (dial.scheme = ring or dial.scheme = bounded)
  - name: key-positions
    label: Key positions
    tooltip: The keys that were placed by hand. To move one, drag it in Set up.
    when: dial.key-positions != none
  - name: seeded
    label: Different ring for each seed
    tooltip: Hashes the servers' points with the seed, so that a sweep can sample many rings.
    when: dial.hash = xxhash64 and (dial.scheme = ring or dial.scheme = bounded)

rules:
  - title: Build the ring
    code: ring/hash_ring#build-ring
    when: dial.scheme = ring or dial.scheme = bounded
    reason: More points per server divide the ring more evenly.
    lines:
      - text: "for each server and virtual node i:"
        flaws: [no-virtual-nodes]
      - text: "  add a point at hash(server, i)"
      - text: "sort the points, place the keys"
        events: [ring.rebalanced]
        values: "{moved} of {keys} move"
        flaws: [unsorted]
  - title: Look up a key
    code: ring/hash_ring#find-owner
    reason: Every client calculates the same owner, so no directory of keys is needed.
    lines:
      - text: "if there are no servers: fail"
        events: [ring.no_owner]
        values: "{key}"
        flaws: [empty-ring]
      - text: "h = hash(key)"
        events: [ring.key_hashed]
        values: ["{key} → {position}", "{key} → {percent}%", "{key} → {hash}", "{key}"]
      - text: "ring: first point at or after h"
        without: passed
        events: [ring.searched]
        values: ["{server} at {position}", "{server} at {percent}%", "{server}"]
        when: dial.scheme = ring or dial.scheme = bounded
      - text: "  skip servers that are full"
        events: [ring.searched]
        with: passed
        values: "{passed} skipped"
        when: dial.scheme = bounded
      - text: "mod N: server number h mod N"
        events: [ring.searched]
        values: "h mod {servers} = {rest}"
        when: dial.scheme = mod
      - text: "other schemes: map h to a server"
        events: [ring.searched]
        values: "{server}"
        when: dial.scheme = jump or dial.scheme = rendezvous or dial.scheme = maglev
      - text: "that server owns the key"
        events: [ring.owner_found]
        values: "{key} → {server}"
  - title: Choose replicas
    code: ring/hash_ring#replicas
    reason: Replicas must be on different servers to survive a crash.
    lines:
      - text: "continue clockwise"
        when: dial.scheme = ring or dial.scheme = bounded
      - text: "continue in the scheme's order"
        when: dial.scheme != ring and dial.scheme != bounded
      - text: "skip servers that have a replica"
        events: [ring.points_passed]
        with: count
        values: "{count} skipped"
      - text: "the next server stores a replica"
        events: [ring.replica_found, ring.replicas_found]
        values: ["{server}", "{found} of {replicas}"]
  - title: A server joins
    code: ring/change#add-server
    reason: On a plain ring, a new server takes over only the arcs that end at its points.
    lines:
      - text: "add it to the list of servers"
        events: [ring.server_added]
        when: dial.scheme != ring and dial.scheme != bounded
      - text: "add its points"
        when: dial.scheme = ring or dial.scheme = bounded
        events: [ring.server_added]
        values: "{server}"
  - title: A server leaves
    code: ring/change#remove-server
    reason: On a plain ring, each of its arcs passes to the next server clockwise.
    lines:
      - text: "remove it from the list of servers"
        events: [ring.server_removed]
        when: dial.scheme != ring and dial.scheme != bounded
      - text: "remove its points"
        when: dial.scheme = ring or dial.scheme = bounded
        events: [ring.server_removed]
        values: "{server}"
  - title: A point moves
    code: ring/change#move-point
    reason: Only keys on the arcs that change can get a new owner.
    lines:
      - text: "change its position, sort the points"
        events: [ring.point_moved]
        values: "{server}"
  - title: A weight changes
    code: ring/change#reweigh
    reason: In a scheme that uses weights, a heavier server owns more keys, on average.
    lines:
      - text: "points = weight * virtual nodes"
        events: [ring.weight_changed]
        values: "weight {weight}"
        when: dial.scheme = ring or dial.scheme = bounded
      - text: "record its new weight"
        events: [ring.weight_changed]
        values: "weight {weight}"
        when: dial.scheme != ring and dial.scheme != bounded
  - title: After any change
    code: ring/change#expected-moves
    reason: Adding an Nth server moves about 1/N of the keys on a ring, but most keys with mod N.
    lines:
      - text: "find each key's owner again"
        when: dial.scheme = ring or dial.scheme = bounded
      - text: "find every key's new owner"
        events: [ring.rebalanced]
        values: "{moved} of {keys} move"
        when: dial.scheme != ring and dial.scheme != bounded
      - text: "move the keys whose owner changed"
        events: [ring.keys_moved]
        values: "{moved} of {keys}"
      - text: "all other keys stay"
        events: [ring.keys_stayed]
        values: "{count}"
events:
  - event: ring.keys_moved
    label: No keys move
    cases:
      - {with: taken, label: ["{server} joins", Server joins], title: "{server} joins, and {moved} of {keys} {keys|key|keys} {moved|changes|change} owner."}
      - {with: left, label: ["{server} leaves", Server leaves], title: "{server} leaves, and {moved} of {keys} {keys|key|keys} {moved|changes|change} owner."}
      - {with: moved, label: ["{moved} of {keys} reassigned", Keys reassigned]}
      - {with: keys, label: No servers, title: No servers are left to store the keys.}
    causes:
      - {after: [ring.server_added, ring.server_removed, ring.weight_changed, ring.point_moved, dial.turned]}
  - event: ring.rebalanced
    label: New keys
    cases:
      - {with: moved, label: ["{moved} of {keys} reassigned", Keys reassigned]}
    causes:
      - {after: [ring.server_added, ring.server_removed, ring.weight_changed, ring.point_moved, dial.turned]}
  - {event: ring.key_hashed, label: ["Lookup of {key}", Lookup], title: "{key} is {percent}% of the way around the ring."}
  - event: ring.owner_found
    label: ["{key} → {server}", Owner found]
    causes:
      - {after: [ring.searched, ring.key_hashed]}
  - event: ring.no_owner
    label: No owner
    causes:
      - {after: ring.server_removed}
  - {event: ring.read_past_the_end, label: Lookup crashes, title: "The lookup of {key} reads from an empty ring."}
  - {event: ring.written, label: ["Write of {key}", Write]}
  - event: ring.hit
    label: ["{key} found", Key found]
    causes:
      - {after: ring.written}
  - event: ring.missed
    label: ["{key} not found", Key not found]
    causes:
      - {after: ring.written}
situations:
  - id: most-keys-move
    after: ring.keys_moved
    if: dial.scheme = mod and moved.fraction > 0.5 and servers != none and event.moved > 1
    tone: trouble
    label: Most keys move
    say: "Most keys change owner: {moved} of {keys}."
    why: When N changes, hash mod N gives most keys a different result.
  - id: uneven
    after: [ring.keys_moved, ring.rebalanced]
    if: dial.scheme = ring and event.keys >= 200 and spread >= 1.5 and same(weight.*) and count(points.* > 10) = 0 and dial.hash = xxhash64
    tone: trouble
    label: Uneven ring
    say: The fullest server owns <spread> times its fair share.
    why: With few points per server, some arcs are much longer than others.
  - id: even
    after: [ring.keys_moved, ring.rebalanced]
    follows: uneven
    if: same(weight.*) and spread < 1.3 and deviation < 0.16 and count(keys.* > 0) > 1
    tone: recovery
    label: Even shares
    say: The servers now own similar shares of the keys.
    why: None is more than 30% above the average.
  - id: arc-taken
    after: ring.keys_moved
    if: dial.scheme = ring and flaws = none and event.taken > 1 and moved = {taken} and points.{server} = 1 and count(points.* > 0) > 1
    times: 1
    label:
      - "{server} joins"
      - Server joins
    say: Only the {taken} keys on {server}'s arc move.
    why: "{server} is now their next server clockwise. Every other key keeps its owner."
