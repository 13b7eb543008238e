# See core/practice/README.md.
added-sources: [owners-after-failure, bounded-capacity, owners-near-points]
rules:
  - id: ring/mod-n-moves/only-one-server
    habit: moved only the new or failed server's keys
    correction: With mod-N hashing, changing N changes most remainders, so keys also move between the other servers.
    lesson: ring/mod-n
    answers:
      - for: mod-n-moves
        answer: size(fresh)
      - for: mod-n-failure
        each: lost contains hashes[item.number]
    refutation:
      scenario: |
        topic ring
        scheme mod
        hash number
        servers A B C
        keys k3 k4 k5 k6 k12 k13
      panels: [ring]
      before: >-
        Each key's hash is the number in its name. When D joins, your rule moves only `k3`, because 3 mod 4 selects D.
      title: Keys move between the old servers
      run: |
        add D
        expect moved = 4 and keys.D = 1
        expect owner.k4 = A and owner.k5 = B and owner.k6 = C
      after: >-
        Four keys move, and only one of them goes to D. For example, `k4` moves from B to A, because 4 mod 3 = 1 but 4
        mod 4 = 0.

  - id: ring/mod-n-moves/every-key
    habit: assumed that every key moves
    correction: >-
      A key moves only if its owner changes. Even mod-N hashing leaves some keys in place, and a ring usually leaves
      most of them.
    lesson: ring/mod-n
    answers:
      - for: [mod-n-moves, ring-join]
        answer: size(hashes)
      - for: [mod-n-failure, mark-moved]
        each: ("yes")
    refutation:
      scenario: |
        topic ring
        scheme mod
        hash number
        servers A B C
        keys k3 k4 k5 k6 k12 k13
      panels: [ring]
      before: Each key's hash is the number in its name. Your rule predicts that all six keys will move when D joins.
      title: Two keys stay where they are
      run: |
        add D
        expect moved = 4 and owner.k12 = A and owner.k13 = B
      highlight: [key/k12, key/k13]
      after: The key `k12` stays on A, because 12 mod 3 and 12 mod 4 are both 0. Likewise, `k13` stays on B.

  - id: ring/mod-n-moves/same-remainder
    habit: compared remainders instead of servers
    correction: >-
      Removing a server renumbers the servers after it. Look up each remainder in its own list, and compare the servers.
    lesson: ring/mod-n
    answers:
      - for: mod-n-failure
        each: hashes[item.number] mod n != hashes[item.number] mod (n - 1)
    refutation:
      scenario: |
        topic ring
        scheme mod
        hash number
        servers A B C D
        keys k10 k14
      panels: [ring]
      before: >-
        C stores the keys with hashes 10 and 14, and B is about to fail. Since 14 mod 4 = 14 mod 3 = 2, your rule leaves
        `k14` on C.
      title: The same remainder selects another server
      run: |
        expect keys.C = 2
        remove B
        expect owner.k14 = D and owner.k10 = C
      highlight: [key/k14]
      after: >-
        Server number 2 is now D, so `k14` moves. The remainder of `k10` changes from 2 to 1, but so does C's number, so
        that key stays.

  - id: ring/find-owner/nearest-point
    habit: chose the nearest point in either direction
    correction: A position belongs to the first point clockwise from it, even if the point behind it is closer.
    lesson: ring/the-ring
    answers:
      - for: [successor-cases, owners-near-points]
        let:
          gaps: each(h, hashes, each(x, points, min((x - h + 100) mod 100, (h - x + 100) mod 100 - 0.5)))
          found: each(d, gaps, position(d, min(d)))
        each: item.options[found[item.number]]
      - for: [ring/client/successor, ring/client/wrap, ring/client/full, ring/client/replicas, ring/client/distinct, ring/client/too-few]
        let:
          gaps: each(h, [input.hash], each(x, state.position, min((x - h + 100) mod 100, (h - x + 100) mod 100 - 0.5)))
          found: each(d, gaps, position(d, min(d)))
          count: size(state.position)
          order: each(i, 0..count - 1, (found[1] + i - 1) mod count + 1)
          bounded: size(state) > 3
          open: if(bounded, where(i, order, state.keys[i] < state.capacity[i]), order)
          chosen: unique(each(i, open, state.server[i]))
        each: flatten(chosen, ["none"])[item.number]
      - for: fill-owners
        let:
          gaps: each(h, hashes, each(x, first(spots, 6), min((x - h + 100) mod 100, (h - x + 100) mod 100 - 0.5)))
          found: each(d, gaps, position(d, min(d)))
        each: item.options[ceil(found[item.number] / 2)]
      - for: fill-replicas
        let:
          gaps: each(h, hashes, each(x, spots, min((x - h + 100) mod 100, (h - x + 100) mod 100 - 0.5)))
          found: each(d, gaps, spots[position(d, min(d))])
          ahead: each(h, found, each(x, spots, (x - h + 100) mod 100))
          walks: each(d, ahead, each(x, sort(d), ["A", "B", "C", "D"][ceil(position(d, x) / 2)]))
        each: join(first(unique(walks[item.number]), 3), " ")
      - for: fill-bounded
        let:
          gaps: each(h, hashes, each(x, spots, min((x - h + 100) mod 100, (h - x + 100) mod 100 - 0.5)))
          found: each(d, gaps, spots[position(d, min(d))])
          ahead: each(h, found, each(x, spots, (x - h + 100) mod 100))
          walks: each(d, ahead, each(x, sort(d), ["A", "B", "C"][position(d, x)]))
        each: where(s, walks[item.number], size(where(x, previous, x = s)) < 2)[1]
      - for: hot-key-requests
        let:
          gaps: each(h, hashes, each(x, spots, min((x - h + 100) mod 100, (h - x + 100) mod 100 - 0.5)))
          found: each(d, gaps, position(d, min(d)))
        answer: hot + rest * (size(where(x, found, x = found[1])) - 1)
      - for: salted-load
        let:
          gaps: each(h, hashes, each(x, spots, min((x - h + 100) mod 100, (h - x + 100) mod 100 - 0.5)))
          found: each(d, gaps, position(d, min(d)))
        answer: (reads + writes) * max(each(i, 1..4, size(where(x, found, x = i))))
      - for: ring-join
        let:
          gaps: each(h, hashes, each(x, spots, min((x - h + 100) mod 100, (h - x + 100) mod 100 - 0.5)))
          found: each(d, gaps, position(d, min(d)))
        answer: size(where(x, found, x = 4))
      - for: mark-moved
        let:
          gaps: each(h, hashes, each(x, spots, min((x - h + 100) mod 100, (h - x + 100) mod 100 - 0.5)))
          found: each(d, gaps, position(d, min(d)))
        each: found[item.number] > 6
      - for: owners-after-failure
        let:
          places: without(spots, removed)
          gaps: each(h, hashes, each(x, places, min((x - h + 100) mod 100, (h - x + 100) mod 100 - 0.5)))
          found: each(d, gaps, position(spots, places[position(d, min(d))]))
        each: servers[(found[item.number] - 1) mod 4 + 1]
      - for: ring/client/join
        let:
          places: flatten(state.position, split(input.points, ", "))
          gaps: each(h, each(x, sheet.items, reverse(split(x.id, "k"))[1]), each(x, places, min((x - h + 100) mod 100, (h - x + 100) mod 100 - 0.5)))
          found: each(d, gaps, position(d, min(d)))
        each: if(found[item.number] > size(state.position), input.server, state[item.number + 2])
      - for: ring/client/leave
        let:
          places: where(x, state.position, state.server[position(state.position, x)] != input.server)
          gaps: each(h, each(x, sheet.items, reverse(split(x.id, "k"))[1]), each(x, places, min((x - h + 100) mod 100, (h - x + 100) mod 100 - 0.5)))
          found: each(d, gaps, places[position(d, min(d))])
        each: if(state[item.number + 2] = input.server, state.server[position(state.position, found[item.number])], item.answer)
      - for: chord-fingers
        let:
          gaps: each(h, table, each(x, ids, min((x - h + 64) mod 64, (h - x + 64) mod 64 - 0.5)))
          found: each(d, gaps, position(d, min(d)))
        each: concat("n", ids[found[item.number + 1]])
      - for: chord-changed-fingers
        let:
          starts: each(x, others, each(d, [1, 2, 4, 8, 16, 32], (x + d) mod 64))
        each: size(where(h, starts[item.number], (n - h + 64) mod 64 < ((n - p + 64) mod 64) / 2 or (h - n + 64) mod 64 <= ((cw[2] - n + 64) mod 64) / 2)) > 0
    refutation:
      scenario: |
        topic ring
        servers A B C
        hash number
        given A at=20
        given B at=50
        given C at=80
        key-positions cart=26
      panels: [ring]
      before: >-
        The key `cart` is at 26, just past A. One client follows your rule and writes it to A, and then another client
        reads it.
      title: The read misses the write
      run: |
        write cart A
        lookup cart
        expect owner.cart = B
      after: >-
        The reader goes clockwise from 26 and reaches B at 50. B never received the write, so the shopping cart appears
        to be empty.

  - id: ring/find-owner/counterclockwise
    habit: went counterclockwise to find the owner
    correction: Search clockwise, toward higher positions. A point owns the arc that ends at it.
    lesson: ring/the-ring
    answers:
      - for: [successor-cases, owners-near-points]
        let:
          gaps: each(h, hashes, each(x, points, (h - x + 100) mod 100))
          found: each(d, gaps, position(d, min(d)))
        each: item.options[found[item.number]]
      - for: [ring/client/successor, ring/client/wrap, ring/client/full, ring/client/replicas, ring/client/distinct, ring/client/too-few]
        let:
          h: input.hash
          ahead: each(x, state.position, (h - x + 100) mod 100)
          order: each(x, sort(ahead), position(ahead, x))
          bounded: size(state) > 3
          open: if(bounded, where(i, order, state.keys[i] < state.capacity[i]), order)
          chosen: unique(each(i, open, state.server[i]))
        each: flatten(chosen, ["none"])[item.number]
      - for: fill-owners
        let:
          gaps: each(h, hashes, each(x, first(spots, 6), (h - x + 100) mod 100))
          found: each(d, gaps, position(d, min(d)))
        each: item.options[ceil(found[item.number] / 2)]
      - for: fill-replicas
        let:
          ahead: each(h, hashes, each(x, spots, (h - x + 100) mod 100))
          walks: each(d, ahead, each(x, sort(d), ["A", "B", "C", "D"][ceil(position(d, x) / 2)]))
        each: join(first(unique(walks[item.number]), 3), " ")
      - for: fill-bounded
        let:
          ahead: each(h, hashes, each(x, spots, (h - x + 100) mod 100))
          walks: each(d, ahead, each(x, sort(d), ["A", "B", "C"][position(d, x)]))
        each: where(s, walks[item.number], size(where(x, previous, x = s)) < 2)[1]
      - for: chord-fingers
        let:
          gaps: each(h, table, each(x, ids, (h - x + 64) mod 64))
          found: each(d, gaps, position(d, min(d)))
        each: concat("n", ids[found[item.number + 1]])
      - for: preference-list
        answer: 3
      - for: arc-shares
        let:
          following: each(h, points, min(each(x, without(points, [h]), (x - h + 100) mod 100)))
        each: following[item.number] + following[item.number + 3]
      - for: chord-changed-fingers
        let:
          starts: each(x, others, each(d, [1, 2, 4, 8, 16, 32], (x + d) mod 64))
        each: size(where(h, starts[item.number], (h - n + 64) mod 64 < (cw[2] - n + 64) mod 64)) > 0
    refutation:
      scenario: |
        topic ring
        servers A B C
        hash number
        given A at=20
        given B at=50
        given C at=80
        key-positions cart=40
      panels: [ring]
      before: >-
        The key `cart` is at 40. One client follows your rule and writes it to A at 20, and then another client reads
        it.
      title: The writer and the reader disagree
      run: |
        write cart A
        lookup cart
        expect owner.cart = B
      after: >-
        The reader asks B, which owns positions 21 to 50 but never received the write. The direction is only a
        convention, but every client must use the same one.

  - id: ring/find-owner/no-wraparound
    habit: stopped at the last point instead of wrapping around
    correction: The ring has no end. After the highest position, the search continues from 0.
    lesson: ring/the-ring
    answers:
      - for: [successor-cases, owners-near-points]
        let:
          gaps: each(h, hashes, each(x, points, if(x >= h, x - h, 100 + h - x)))
          found: each(d, gaps, position(d, min(d)))
        each: item.options[found[item.number]]
      - for: [ring/client/wrap, ring/client/full, ring/client/replicas, ring/client/distinct, ring/client/too-few]
        let:
          gaps: each(h, [input.hash], each(x, state.position, if(x >= h, x - h, 100 + h - x)))
          found: each(d, gaps, position(d, min(d)))
          count: size(state.position)
          order: each(i, 0..count - 1, (found[1] + i - 1) mod count + 1)
          bounded: size(state) > 3
          open: if(bounded, where(i, order, state.keys[i] < state.capacity[i]), order)
          chosen: unique(each(i, open, state.server[i]))
        each: flatten(chosen, ["none"])[item.number]
      - for: fill-owners
        let:
          gaps: each(h, hashes, each(x, first(spots, 6), if(x >= h, x - h, 100 + h - x)))
          found: each(d, gaps, position(d, min(d)))
        each: item.options[ceil(found[item.number] / 2)]
      - for: fill-replicas
        let:
          gaps: each(h, hashes, each(x, spots, if(x >= h, x - h, 100 + h - x)))
          found: each(d, gaps, spots[position(d, min(d))])
          ahead: each(h, found, each(x, spots, (x - h + 100) mod 100))
          walks: each(d, ahead, each(x, sort(d), ["A", "B", "C", "D"][ceil(position(d, x) / 2)]))
        each: join(first(unique(walks[item.number]), 3), " ")
      - for: fill-bounded
        let:
          gaps: each(h, hashes, each(x, spots, if(x >= h, x - h, 100 + h - x)))
          found: each(d, gaps, spots[position(d, min(d))])
          ahead: each(h, found, each(x, spots, (x - h + 100) mod 100))
          walks: each(d, ahead, each(x, sort(d), ["A", "B", "C"][position(d, x)]))
        each: where(s, walks[item.number], size(where(x, previous, x = s)) < 2)[1]
      - for: hot-key-requests
        let:
          gaps: each(h, hashes, each(x, spots, if(x >= h, x - h, 100 + h - x)))
          found: each(d, gaps, position(d, min(d)))
        answer: hot + rest * (size(where(x, found, x = found[1])) - 1)
      - for: salted-load
        let:
          gaps: each(h, hashes, each(x, spots, if(x >= h, x - h, 100 + h - x)))
          found: each(d, gaps, position(d, min(d)))
        answer: (reads + writes) * max(each(i, 1..4, size(where(x, found, x = i))))
      - for: ring-join
        let:
          gaps: each(h, hashes, each(x, spots, if(x >= h, x - h, 100 + h - x)))
          found: each(d, gaps, position(d, min(d)))
        answer: size(where(x, found, x = 4))
      - for: mark-moved
        let:
          gaps: each(h, hashes, each(x, spots, if(x >= h, x - h, 100 + h - x)))
          found: each(d, gaps, position(d, min(d)))
        each: found[item.number] > 6
      - for: owners-after-failure
        let:
          places: without(spots, removed)
          gaps: each(h, hashes, each(x, places, if(x >= h, x - h, 100 + h - x)))
          found: each(d, gaps, position(spots, places[position(d, min(d))]))
        each: servers[(found[item.number] - 1) mod 4 + 1]
      - for: ring/client/join
        let:
          places: flatten(state.position, split(input.points, ", "))
          gaps: each(h, each(x, sheet.items, reverse(split(x.id, "k"))[1]), each(x, places, if(x >= h, x - h, 100 + h - x)))
          found: each(d, gaps, position(d, min(d)))
        each: if(found[item.number] > size(state.position), input.server, state[item.number + 2])
      - for: ring/client/leave
        let:
          places: where(x, state.position, state.server[position(state.position, x)] != input.server)
          gaps: each(h, each(x, sheet.items, reverse(split(x.id, "k"))[1]), each(x, places, if(x >= h, x - h, 100 + h - x)))
          found: each(d, gaps, places[position(d, min(d))])
        each: if(state[item.number + 2] = input.server, state.server[position(state.position, found[item.number])], item.answer)
      - for: chord-fingers
        let:
          gaps: each(h, each(i, 0..5, n + pow(2, i)), each(x, ids, if(x >= h, x - h, 64 + h - x)))
          found: each(d, gaps, position(d, min(d)))
        each: concat("n", ids[found[item.number + 1]])
      - for: arc-shares
        let:
          lengths: each(x, points, if(x = min(points), x + 1, arcs[position(points, x)] + if(x = max(points), 99 - x, 0)))
        each: lengths[item.number] + lengths[item.number + 3]
      - for: chord-changed-fingers
        let:
          starts: each(x, others, each(d, [1, 2, 4, 8, 16, 32], x + d))
        each: size(where(h, starts[item.number], (h > p or n = min(ids)) and (h <= n or n = max(ids)))) > 0
    refutation:
      scenario: |
        topic ring
        servers A B C
        hash number
        given A at=20
        given B at=50
        given C at=80
        key-positions cart=92
      panels: [ring]
      before: >-
        The key `cart` is at 92, past the last point. One client follows your rule and writes it to C, and then another
        client reads it.
      title: The read wraps around and misses
      run: |
        write cart C
        lookup cart
        expect owner.cart = A
      after: >-
        The reader passes 0 and reaches A, which never received the write. A's arc includes both 81 to 99 and 0 to 20.

  - id: ring/find-owner/strictly-after
    habit: skipped a point that was an exact match
    correction: The successor is the first point at or after a position, so an exact match ends the search.
    lesson: ring/the-ring
    answers:
      - for: [successor-cases, owners-near-points]
        let:
          gaps: each(h, hashes, each(x, points, (x - h + 99) mod 100))
          found: each(d, gaps, position(d, min(d)))
        each: item.options[found[item.number]]
      - for: [ring/client/exact, ring/client/replicas, ring/client/distinct, ring/client/too-few]
        let:
          gaps: each(h, [input.hash], each(x, state.position, (x - h + 99) mod 100))
          found: each(d, gaps, position(d, min(d)))
          count: size(state.position)
          order: each(i, 0..count - 1, (found[1] + i - 1) mod count + 1)
          bounded: size(state) > 3
          open: if(bounded, where(i, order, state.keys[i] < state.capacity[i]), order)
          chosen: unique(each(i, open, state.server[i]))
        each: flatten(chosen, ["none"])[item.number]
      - for: ring/client/join
        let:
          places: flatten(state.position, split(input.points, ", "))
          gaps: each(h, each(x, sheet.items, reverse(split(x.id, "k"))[1]), each(x, places, (x - h + 99) mod 100))
          found: each(d, gaps, position(d, min(d)))
        each: if(found[item.number] > size(state.position), input.server, state[item.number + 2])
      - for: chord-fingers
        let:
          gaps: each(h, table, each(x, ids, (x - h + 63) mod 64))
          found: each(d, gaps, position(d, min(d)))
        each: concat("n", ids[found[item.number + 1]])
      - for: chord-changed-fingers
        let:
          starts: each(x, others, each(d, [1, 2, 4, 8, 16, 32], (x + d) mod 64))
        each: size(where(h, starts[item.number], (h - p + 64) mod 64 < (n - p + 64) mod 64)) > 0
    refutation:
      scenario: |
        topic ring
        servers A B C
        hash number
        given A at=20
        given B at=50
        given C at=80
        key-positions cart=50
      panels: [ring]
      before: >-
        The key `cart` and server B are both at 50. One client follows your rule and writes the key to C, and then
        another client reads it.
      title: The read stops at B and misses
      run: |
        write cart C
        lookup cart
        expect owner.cart = B
      after: >-
        B's arc includes its own point, so the reader never asks C. In code, this bug is a `>` that should be `>=`.

  - id: ring/find-owner/order-does-not-matter
    habit: expected binary search to work on an unsorted list
    correction: >-
      Binary search discards half of the list at each step. Unless the list is sorted, that half may contain the
      successor.
    lesson: ring/short-version
    answers:
      - for: unsorted-search
        answer: successor
    refutation:
      scenario: |
        topic ring
        servers s50 s20 s80
        hash number
        vnodes 1
        keys k40
        flaw unsorted
      panels: [ring]
      before: >-
        The client stores its points in the order 50, 20, 80. Your rule predicts that a search for 40 will still find
        the server at 50.
      title: The search misses the successor
      run: |
        lookup k40
        expect owner.k40 = s80
      after: >-
        The middle entry, 20, is less than 40, so the search discards it and the entry before it. The request goes to
        the server at 80.

  - id: ring/balance-load/equal-shares
    habit: gave every server an equal share
    correction: A server's share is the total length of its arcs. With only a few points, those lengths vary widely.
    lesson: ring/virtual-nodes
    answers:
      - for: arc-shares
        each: 33
    refutation:
      scenario: |
        topic ring
        servers A B C
        hash number
        given A at=35,85
        given B at=45,95
        given C at=5,55
        keys 0
      panels: [ring, shares]
      before: >-
        Each server has two points, and we will store one key at each of the 100 positions. Your rule predicts about 33
        keys per server.
      title: One server gets most of the keys
      run: |
        keys 100
        expect keys.A = 60 and keys.B = 20 and keys.C = 20
      after: >-
        A's two arcs hold 60 keys, while B and C get 20 each. Even a perfectly uniform hash of the keys cannot make up
        for unequal arcs.

  - id: ring/balance-load/linear-improvement
    habit: assumed that doubling the points halves the deviation
    correction: >-
      With v virtual nodes per server, the standard deviation is proportional to 1/√v. Halving it takes four times as
      many points.
    lesson: ring/virtual-nodes
    answers:
      - for: enough-vnodes
        answer: v * factor
    refutation:
      scenario: |
        topic ring
        servers a b c d e
        vnodes 10
        keys 4000
        label a A
        label b B
        label c C
        label d D
        label e E
      panels: [shares]
      before: >-
        With 10 points per server, the standard deviation is 28% of the mean. Your rule predicts 7% with 40 points.
      title: The deviation falls only by about half
      run: |
        expect deviation > 0.275 and deviation < 0.285
        expect keys.d = 1190
        vnodes 40
        expect keys.e = 980
        expect deviation > 0.125 and deviation < 0.135
      after: >-
        Four times as many points bring the deviation down to 13%, and the largest load from 49% above the mean to 23%.
        To reach a deviation of 7%, you would expect to need about 160 points per server.

  - id: ring/moved-keys/arc-after
    habit: gave a server the arc after its point
    correction: >-
      A point owns the arc before it. A new server takes keys from its successor, and a departing server's keys go to
      its successor.
    lesson: ring/adding-removing
    answers:
      - for: ring-join
        let:
          gaps: each(h, hashes, each(x, spots, (h - x + 100) mod 100))
          found: each(d, gaps, position(d, min(d)))
        answer: size(where(x, found, x = 4))
      - for: mark-moved
        let:
          gaps: each(h, hashes, each(x, spots, (h - x + 100) mod 100))
          found: each(d, gaps, position(d, min(d)))
        each: found[item.number] > 6
      - for: owners-after-failure
        let:
          places: without(spots, removed)
          gaps: each(h, hashes, each(x, places, (h - x + 100) mod 100))
          found: each(d, gaps, position(spots, places[position(d, min(d))]))
        each: servers[(found[item.number] - 1) mod 4 + 1]
      - for: ring/client/join
        let:
          places: flatten(state.position, split(input.points, ", "))
          gaps: each(h, each(x, sheet.items, reverse(split(x.id, "k"))[1]), each(x, places, (h - x + 100) mod 100))
          found: each(d, gaps, position(d, min(d)))
        each: if(found[item.number] > size(state.position), input.server, state[item.number + 2])
      - for: ring/client/leave
        let:
          places: where(x, state.position, state.server[position(state.position, x)] != input.server)
          gaps: each(h, each(x, sheet.items, reverse(split(x.id, "k"))[1]), each(x, places, (h - x + 100) mod 100))
          found: each(d, gaps, places[position(d, min(d))])
        each: if(state[item.number + 2] = input.server, state.server[position(state.position, found[item.number])], item.answer)
    refutation:
      scenario: |
        topic ring
        servers A B C
        hash number
        given A at=15
        given B at=62
        given C at=84
        keys k26 k32 k48 k54 k72 k94
      panels: [ring]
      before: D is about to join at 40. Your rule gives it `k48` and `k54`.
      title: D takes the keys before its point
      run: |
        add D 40
        expect moved = 2 and owner.k26 = D and owner.k32 = D
        expect owner.k48 = B and owner.k54 = B
      after: >-
        Going clockwise, `k26` and `k32` now reach D first. The keys `k48` and `k54` are already past D, so they stay on
        B.

  - id: ring/moved-keys/whole-arc
    habit: gave the new server its successor's whole arc
    correction: A new point splits an arc in two. It takes the keys before it, and its successor keeps the rest.
    lesson: ring/adding-removing
    answers:
      - for: ring-join
        answer: size(taken) + size(kept)
      - for: mark-moved
        let:
          donors: each(h, [spots[7], spots[8]], (h + min(each(x, first(spots, 6), (x - h + 100) mod 100))) mod 100)
          holders: each(h, hashes, (h + min(each(x, first(spots, 6), (x - h + 100) mod 100))) mod 100)
        each: donors contains holders[item.number]
      - for: ring/client/join
        let:
          hashes: each(x, sheet.items, reverse(split(x.id, "k"))[1])
          donors: each(h, split(input.points, ", "), (h + min(each(x, state.position, (x - h + 100) mod 100))) mod 100)
          holders: each(h, hashes, (h + min(each(x, state.position, (x - h + 100) mod 100))) mod 100)
        each: if(donors contains holders[item.number], input.server, item.answer)
    refutation:
      scenario: |
        topic ring
        servers A B C
        hash number
        given A at=15
        given B at=62
        given C at=84
        keys k26 k32 k48 k54 k72 k94
      panels: [ring]
      before: >-
        B owns the four keys between 15 and 62. When D joins at 40, your rule moves all four and leaves B with nothing.
      title: B keeps part of its arc
      run: |
        expect keys.B = 4
        add D 40
        expect moved = 2 and owner.k48 = B and owner.k54 = B
      after: Only `k26` and `k32` move to D. The first point clockwise from `k48` and `k54` still belongs to B.

  - id: ring/moved-keys/one-heir
    habit: gave all of a departed server's keys to one server
    correction: Each virtual node has its own successor, so a departed server's keys can go to several servers.
    lesson: ring/adding-removing
    answers:
      - for: owners-after-failure
        each: if(removed contains (hashes[item.number] + 5) mod 100, heirs[1], item.answer)
      - for: ring/client/leave
        let:
          onward: each(i, 0..7, state.server[(position(state.server, input.server) + i) mod 8 + 1])
        each: if(state[item.number + 2] = input.server, without(onward, [input.server])[1], item.answer)
    refutation:
      scenario: |
        topic ring
        servers A B C
        hash number
        given A at=20,70
        given B at=35,50
        given C at=85,97
        keys k12 k62
      panels: [ring]
      before: >-
        A has points at 20 and 70, and owns both keys. When A fails, your rule sends both to B, which follows A's first
        point.
      title: Two servers share A's keys
      run: |
        expect keys.A = 2
        remove A
        expect owner.k12 = B and owner.k62 = C
      after: >-
        The key `k12` continues to B at 35, but `k62` continues to C at 85. This is how virtual nodes keep a failure
        from overloading one neighbor.

  - id: ring/moved-keys/exact-share
    habit: assumed that a new server takes exactly its fair share
    correction: >-
      A fourth server takes a quarter of the keys only on average. Count the keys on the arc before its point.
    lesson: ring/adding-removing
    answers:
      - for: ring-join
        answer: size(hashes) / 4
    refutation:
      scenario: |
        topic ring
        servers A B C
        hash number
        given A at=10
        given B at=66
        given C at=86
        keys k18 k25 k32 k39 k46 k60 k76 k96
      panels: [ring]
      before: Three servers hold eight keys. Your rule predicts that D will take two of them when it joins at 53.
      title: D takes five of the eight keys
      run: |
        add D 53
        expect moved = 5 and keys.D = 5
      after: >-
        D takes every key from 11 to 53. The ring never counts keys or evens them out, so the result depends on where
        the point falls.

  - id: ring/moved-keys/keys-stay
    habit: kept every key on its old server
    correction: >-
      A lookup calculates the owner from the current servers. When the servers change, existing keys can get new owners
      too.
    lesson: ring/adding-removing
    answers:
      - for: [ring-join, mod-n-moves]
        answer: 0
      - for: mark-moved
        each: ("no")
      - for: ring/client/join
        each: state[item.number + 2]
    refutation:
      scenario: |
        topic ring
        servers A B C
        hash number
        given A at=20
        given B at=60
        given C at=85
        key-positions cart=32
      panels: [ring]
      before: A client writes `cart` to B, and then D joins at 45. Your rule leaves the data on B.
      title: The read goes to the new server
      run: |
        write cart B
        add D 45
        lookup cart
        expect owner.cart = D
      after: >-
        The ring keeps no record of where a key was written. The reader reaches D first, so it finds the cart only if
        the data has moved there.

  - id: ring/weighted-shares/old-total
    habit: used the old total weight
    correction: A share is a weight divided by the total weight. Raising a weight also raises the total.
    lesson: ring/weights
    answers:
      - for: weight-change
        answer: round(100 * extra / total)
      - for: weight-for-target
        answer: naive
    refutation:
      scenario: |
        topic ring
        servers a b
        vnodes 400
        keys 1000
        label a A
        label b B
      panels: [shares]
      before: >-
        Both servers have weight 1. If we raise server A's weight to 2, your rule gives it 2/2 of the keys and leaves
        none for server B.
      title: Server A gets about two thirds
      run: |
        weight a 2
        expect share.a > 0.63 and share.a < 0.7
      after: The total weight is now 3. Server B still has all of its points, so it keeps about a third of the keys.

  - id: ring/weighted-shares/whole-share
    habit: counted a server's whole new share as moved
    correction: >-
      A server keeps its keys when its weight rises. The fraction that moves is its new share minus its old share.
    lesson: ring/weights
    answers:
      - for: weight-change
        answer: round(now)
    refutation:
      scenario: |
        topic ring
        servers a b
        vnodes 400
        keys 1000
        label a A
        label b B
      panels: [shares]
      before: >-
        Each server has weight 1 and about half of the keys. If we raise server A's weight to 3, your rule predicts that
        75% of the keys will move.
      title: Only about a quarter of the keys move
      run: |
        weight a 3
        expect share.a > 0.72 and share.a < 0.78
        expect moved.fraction > 0.22 and moved.fraction < 0.28
      after: >-
        Server A ends up with about 75% of the keys, but it already had about 50%. Only the difference comes from server
        B.

  - id: ring/weighted-shares/new-points
    habit: counted every key on the new virtual nodes as moved
    correction: >-
      Some new virtual nodes land on arcs that their server already owns, and those keys stay. Subtract the old share
      from the new one.
    lesson: ring/weights
    answers:
      - for: weight-change
        answer: round(100 * extra / (total + extra))
    refutation:
      scenario: |
        topic ring
        servers a b
        vnodes 400
        keys 1000
        label a A
        label b B
      panels: [shares]
      before: >-
        If we raise server A's weight from 1 to 3, half of all the points will be new. Your rule predicts that 50% of
        the keys will move.
      title: Only about half as many keys move
      run: |
        weight a 3
        expect moved.fraction > 0.22 and moved.fraction < 0.28
      after: >-
        About half of the keys on the new points were already on server A. Its share grows from about 50% to about 75%,
        so roughly 25% of the keys move.

  - id: ring/weighted-shares/ratio-to-others
    habit: divided a weight by the other servers' weights
    correction: Divide a server's weight by the total weight, which includes its own.
    lesson: ring/weights
    answers:
      - for: weight-for-target
        answer: others * target / 100
      - for: weight-change
        answer: round(100 * extra / (total - w[i]))
    refutation:
      scenario: |
        topic ring
        servers a b:2 c:2
        vnodes 400
        keys 1000
        label a A
        label b B
        label c C
      panels: [shares]
      before: Servers B and C have a combined weight of 4. By your rule, server A gets half the keys at weight 2.
      title: Server A gets only about a third
      run: |
        weight a 2
        expect share.a > 0.3 and share.a < 0.37
      after: >-
        All three servers now have weight 2, so each expects 2/6 of the keys. To get half, server A would need a weight
        of 4.

  - id: ring/place-bounded/ignore-capacity
    habit: put keys on a successor that was already full
    correction: >-
      A server that has reached its capacity takes no more keys. Continue clockwise to the first server with room.
    lesson: ring/bounded-loads
    answers:
      - for: bounded-capacity
        answer: load
      - for: overflow
        answer: loads[asked]
      - for: fill-bounded
        let:
          ahead: each(h, hashes, each(x, spots, (x - h + 100) mod 100))
          walks: each(d, ahead, each(x, sort(d), ["A", "B", "C"][position(d, x)]))
        each: walks[item.number][1]
      - for: ring/client/full
        let:
          h: input.hash
          ahead: each(x, state.position, (x - h + 100) mod 100)
          order: each(x, sort(ahead), position(ahead, x))
        each: state.server[order[1]]
    refutation:
      scenario: |
        topic ring
        servers A B C
        hash number
        bound 1
        given A at=35
        given B at=65
        given C at=90
        keys k6 k13 k20 k27 k73 k81
      panels: [shares]
      before: >-
        Your rule is plain consistent hashing, which puts four of these six keys on A. We will switch to bounded loads
        with a capacity of 2.
      title: Two keys overflow to B
      run: |
        expect keys.A = 4
        scheme bounded
        expect capacity.A = 2 and owner.k20 = B and owner.k27 = B
      after: >-
        The first two keys fill A, so `k20` and `k27` continue to B. With your rule, A would hold twice its capacity
        while B sat idle.

  - id: ring/place-bounded/least-loaded
    habit: sent the overflow to the least loaded server
    correction: An overflowing key goes to the next server clockwise that has room, even if another server has more.
    lesson: ring/bounded-loads
    answers:
      - for: overflow
        let:
          other: loads[6 - full - asked]
          even: (loads[asked] + other + excess) / 2
        answer: max(loads[asked], min(loads[asked] + excess, if(asked = second, ceil(even), floor(even))))
      - also: fill-bounded
        let:
          ahead: each(h, hashes, each(x, spots, (x - h + 100) mod 100))
          walks: each(d, ahead, each(x, sort(d), ["A", "B", "C"][position(d, x)]))
        each: where(s, walks[item.number], size(where(x, previous, x = s)) <= if(s = walks[item.number][1], 1, min(each(t, item.options, size(where(x, previous, x = t))))))[1]
      - for: ring/client/full
        let:
          h: input.hash
          ahead: each(x, state.position, (x - h + 100) mod 100)
          order: each(x, sort(ahead), position(ahead, x))
        each: state.server[where(i, order, state.keys[i] = min(state.keys))[1]]
    refutation:
      scenario: |
        topic ring
        servers A B C
        hash number
        scheme bounded
        given A at=35
        given B at=65
        given C at=90
        keys k50 k8 k16 k26
      panels: [ring]
      before: >-
        Each server has room for two keys. When `k26` arrives, A is full, B has one key, and C has none. A client that
        follows your rule writes it to C.
      title: The read stops at B and misses
      run: |
        write k26 C
        lookup k26
        expect owner.k26 = B
        expect capacity.A = 2 and keys.C = 0
      after: >-
        The reader passes A and stops at B, which never received the write. Readers can find a key only if they can
        retrace the writer's path.

  - id: ring/place-bounded/one-hop
    habit: passed the overflow to a server that was also full
    correction: The capacity applies to overflowing keys too. A key passes as many full servers as necessary.
    lesson: ring/bounded-loads
    answers:
      - for: overflow
        answer: loads[asked] + if(asked = second, excess, 0)
      - for: fill-bounded
        let:
          ahead: each(h, hashes, each(x, spots, (x - h + 100) mod 100))
          walks: each(d, ahead, each(x, sort(d), ["A", "B", "C"][position(d, x)]))
        each: walks[item.number][if(size(where(x, previous, x = walks[item.number][1])) < 2, 1, 2)]
      - for: ring/client/full
        let:
          h: input.hash
          ahead: each(x, state.position, (x - h + 100) mod 100)
          order: each(x, sort(ahead), position(ahead, x))
        each: state.server[order[2]]
    refutation:
      scenario: |
        topic ring
        servers A B C
        hash number
        bound 1
        given A at=35
        given B at=65
        given C at=90
        keys k45 k55 k8 k16 k26
      panels: [ring]
      before: A has three keys, and B has two. When we limit each server to two keys, your rule moves `k26` to B.
      title: The key passes two full servers
      run: |
        scheme bounded
        lookup k26
        expect capacity.B = 2 and keys.B = 2 and owner.k26 = C
      after: >-
        B has no room either, so `k26` continues to C. Stopping at B would only move the overload from one server to the
        next.

  - id: ring/place-bounded/round-down
    habit: rounded the capacity down
    correction: The capacity is the load bound times the mean load, rounded up, so that there is room for every key.
    lesson: ring/bounded-loads
    answers:
      - for: bounded-capacity
        answer: capacity - 1
      - for: overflow
        let:
          limit: capacity - 1
          third: second mod 3 + 1
          arriving: loads[second] + loads[full] - limit
        answer: min(limit, if(asked = second, arriving + max(0, loads[third] - limit), loads[third] + max(0, arriving - limit)))
    refutation:
      scenario: |
        topic ring
        servers A B C
        hash number
        given A at=35
        given B at=65
        given C at=90
        keys k8 k16 k26 k78
      panels: [shares]
      before: >-
        With four keys, three servers, and a bound of 1.25, the capacity before rounding is about 1.67. Your rule allows
        one key per server.
      title: Four keys need a capacity of 2
      run: |
        scheme bounded
        expect capacity.A = 2 and keys.A = 2 and owner.k26 = B
      after: >-
        A keeps two keys and passes `k26` to B. With a capacity of 1, the cluster would have only three places for four
        keys.

  - id: ring/place-bounded/mean-capacity
    habit: used the mean load as the capacity
    correction: >-
      Multiply the mean load by the load bound, and then round up. The extra room lets more keys stay on their
      successors.
    lesson: ring/bounded-loads
    answers:
      - for: bounded-capacity
        answer: ceil(total / n)
    refutation:
      scenario: |
        topic ring
        servers A B C
        hash number
        bound 1.5
        given A at=35
        given B at=65
        given C at=90
        keys k6 k13 k20 k27 k73 k81
      panels: [shares]
      before: >-
        A has four of the six keys, and the mean load is 2. When we apply a bound of 1.5, your rule moves two keys off
        A.
      title: A keeps three keys
      run: |
        expect keys.A = 4
        scheme bounded
        expect capacity.A = 3 and keys.A = 3 and moved = 1
      after: >-
        The capacity is 1.5 × 2 = 3, so only one key moves. The bound limits the imbalance but does not eliminate it.

  - id: ring/preference-list/count-points
    habit: counted virtual nodes instead of distinct servers
    correction: Skip any point whose server is already on the list. Two replicas on one server would fail together.
    lesson: ring/replicas
    answers:
      - for: preference-list
        answer: 2
      - for: fill-replicas
        let:
          ahead: each(h, hashes, each(x, spots, (x - h + 100) mod 100))
          walks: each(d, ahead, each(x, sort(d), ["A", "B", "C", "D"][ceil(position(d, x) / 2)]))
        each: join(first(walks[item.number], 3), " ")
      - for: [ring/client/distinct, ring/client/too-few]
        let:
          h: input.hash
          ahead: each(x, state.position, (x - h + 100) mod 100)
          order: each(x, sort(ahead), position(ahead, x))
        each: state.server[order[item.number]]
    refutation:
      scenario: |
        topic ring
        servers A B C
        hash number
        replicas 2
        given A at=20,35
        given B at=50,80
        given C at=65,95
        key-positions cart=10
      panels: [ring]
      before: >-
        The key `cart` needs two replicas. The next two points are both A's, so a client that follows your rule writes
        only to A.
      title: One failure loses the write
      run: |
        write cart A
        remove A
        lookup cart
        expect owner.cart = B
      after: >-
        A fails, and the read goes to B, which never received the write. With the correct list of A and B, the write
        would have survived.

  - id: ring/preference-list/both-sides
    habit: put a replica on each side of the owner
    correction: All replicas follow the owner clockwise, in the order in which they would take over the key.
    lesson: ring/replicas
    answers:
      - for: preference-list
        when: without(back, first(list, 2))[1] = list[4]
        answer: 4
      - for: fill-replicas
        let:
          ahead: each(h, hashes, each(x, spots, (x - h + 100) mod 100))
          walks: each(d, ahead, each(x, sort(d), ["A", "B", "C", "D"][ceil(position(d, x) / 2)]))
          lists: each(w, walks, unique(flatten(first(unique(w), 2), reverse(w))))
        each: join(first(lists[item.number], 3), " ")
      - for: [ring/client/replicas, ring/client/distinct]
        let:
          h: input.hash
          ahead: each(x, state.position, (x - h + 100) mod 100)
          order: each(x, sort(ahead), position(ahead, x))
          walk: each(i, order, state.server[i])
          chosen: unique(flatten(first(unique(walk), 2), reverse(walk)))
        each: chosen[item.number]
    refutation:
      scenario: |
        topic ring
        servers A B C D
        hash number
        replicas 3
        given A at=20
        given B at=42
        given C at=64
        given D at=86
        key-positions cart=10
      panels: [ring]
      before: >-
        Three replicas of `cart` should survive two failures. A client that follows your rule writes to A and its
        neighbors, B and D.
      title: The last replica is on the wrong server
      run: |
        write cart A B D
        remove A
        remove B
        lookup cart
        expect owner.cart = C
      after: >-
        After A and B fail, the read goes to C, which never received the write. The surviving replica is on D, which
        does not own the key.

  - id: ring/preference-list/name-order
    habit: chose the replicas in alphabetical order
    correction: Replicas follow the order of the points on the ring. The servers' names do not matter.
    lesson: ring/replicas
    answers:
      - for: fill-replicas
        let:
          ahead: each(h, hashes, each(x, spots, (x - h + 100) mod 100))
          walks: each(d, ahead, each(x, sort(d), ["A", "B", "C", "D"][ceil(position(d, x) / 2)]))
          servers: (["A", "B", "C", "D"])
        each: join(each(i, 0..2, servers[(position(servers, walks[item.number][1]) + i - 1) mod 4 + 1]), " ")
      - for: [ring/client/replicas, ring/client/distinct]
        let:
          servers: sort(unique(state.server))
        each: servers[(position(servers, correct.replica1) + item.number - 2) mod size(servers) + 1]
    refutation:
      scenario: |
        topic ring
        servers A B C
        hash number
        replicas 2
        given A at=20
        given B at=80
        given C at=50
        key-positions cart=10
      panels: [ring]
      before: The key `cart` needs two replicas, and A is its owner. A client that follows your rule writes to A and B.
      title: The new owner has no replica
      run: |
        write cart A B
        remove A
        lookup cart
        expect owner.cart = C
      after: >-
        When A fails, the key passes to C, which never received the write. Replicas go clockwise so that the next owner
        already has the data.

  - id: ring/preference-list/owner-not-counted
    habit: did not count the owner as a replica
    correction: The replication factor includes the owner. A factor of 3 means the owner and two more servers.
    lesson: ring/replicas
    answers:
      - for: fill-replicas
        let:
          ahead: each(h, hashes, each(x, spots, (x - h + 100) mod 100))
          walks: each(d, ahead, each(x, sort(d), ["A", "B", "C", "D"][ceil(position(d, x) / 2)]))
        each: join(unique(walks[item.number]), " ")
      - also: [ring/client/replicas, ring/client/distinct, ring/client/too-few]
        let:
          ahead: each(x, state.position, (x - input.hash + 100) mod 100)
          walk: each(x, sort(ahead), state.server[position(ahead, x)])
        each: flatten(unique(walk), ["none", "none"])[item.number + 1]
    refutation:
      scenario: |
        topic ring
        servers A B C D
        hash number
        replicas 3
        given A at=20
        given B at=42
        given C at=64
        given D at=86
        key-positions cart=10
      panels: [ring]
      before: The replication factor is 3. Your rule stores `cart` on A and on all three of the other servers.
      title: The list ends at C
      run: |
        lookup cart
        expect owners.cart = A B C
      after: A, B, and C store the key, and D does not. The key can survive two simultaneous failures, but not three.

  - id: ring/hot-key-load/even-load
    habit: divided the requests evenly among the servers
    correction: Hashing balances keys, not requests. Every request for a key goes to that key's owner.
    lesson: ring/hot-keys
    answers:
      - for: hot-key-requests
        answer: (hot + 4 * rest) / 4
      - for: salted-load
        answer: k * (reads + writes) / 4
    refutation:
      scenario: |
        topic ring
        servers A B C
        hash number
        given A at=20
        given B at=50
        given C at=80
        key-positions hot=40
      panels: [ring, shares]
      before: We will add a fourth server and send four requests for `hot`. Your rule predicts one request per server.
      title: One server handles every request
      run: |
        add D 95
        lookup hot
        lookup hot
        lookup hot
        lookup hot
        expect lookups.B = 4 and lookups = 4
      after: >-
        All four requests hash to 40 and go to B, while the other servers sit idle. To spread the reads, replicate or
        salt the key.

  - id: ring/hot-key-load/one-key-per-server
    habit: counted only one key on the busiest server
    correction: >-
      A server handles the requests for all of its keys. Even the salted copies of one key can share a server.
    lesson: ring/hot-keys
    answers:
      - for: hot-key-requests
        answer: hot
      - for: salted-load
        answer: reads + writes
    refutation:
      scenario: |
        topic ring
        servers A B C
        hash number
        given A at=20
        given B at=50
        given C at=80
        key-positions hot-1=29 hot-2=41 hot-3=68
      panels: [ring, shares]
      before: >-
        An article has three salted copies, and we will read each one twice. Your rule predicts two requests on the
        busiest server.
      title: B handles twice that load
      run: |
        lookup hot-3
        lookup hot-1
        lookup hot-2
        lookup hot-3
        lookup hot-1
        lookup hot-2
        expect lookups.B = 4 and lookups.A = 0
      after: >-
        B owns both `hot-1` and `hot-2`, so it handles four requests. The ring does not reserve a server for a key,
        however popular the key is.

  - id: ring/hot-key-load/divided-writes
    habit: divided the updates among the salted copies
    correction: A read needs only one copy, but an update must be written to every copy.
    lesson: ring/hot-keys
    answers:
      - for: salted-load
        answer: round(most * (reads + writes / k), 2)
    refutation:
      scenario: |
        topic ring
        servers A B C
        hash number
        given A at=20
        given B at=50
        given C at=80
        key-positions hot-1=8 hot-2=38 hot-3=68
      panels: [ring]
      before: >-
        An article has three salted copies. A client that follows your rule updates only `hot-1`, and then a reader
        picks `hot-2`.
      title: The reader misses the update
      run: |
        write hot-1 A
        lookup hot-2
        expect owner.hot-1 = A and owner.hot-2 = B
      after: >-
        The update went to A, but the reader asks B and gets the old article. The store treats the copies as unrelated
        keys, so the client must write all three.

  - id: ring/hot-key-load/reads-only
    habit: left the updates out of the load
    correction: Writes are requests too. Each salted copy handles its share of the reads plus every update.
    lesson: ring/hot-keys
    answers:
      - for: salted-load
        answer: most * reads
    refutation:
      scenario: |
        topic ring
        servers A B C
        hash number
        given A at=20
        given B at=50
        given C at=80
        key-positions hot-1=8 hot-2=38 hot-3=68
      setup: |
        lookup hot-1
        lookup hot-2
        lookup hot-3
      panels: [shares]
      before: >-
        Each salted copy has been read once, so your rule counts one request per server. Now a client updates the
        article, which takes a lookup for each copy.
      title: One update doubles the load
      run: |
        lookup hot-1
        lookup hot-2
        lookup hot-3
        expect count(lookups.* = 2) = 3
      after: >-
        Every server has now handled two requests. More copies would spread the reads further, but make each update more
        expensive.

  - id: ring/other-schemes/fixed-buckets
    habit: kept the servers' old bucket numbers in jump hash
    correction: >-
      Jump hash always drops the last bucket. Removing any other server renumbers the servers after it, which moves
      their keys too.
    lesson: ring/which-scheme
    answers:
      - for: jump-owners
        let:
          buckets: each(k, keys, where(b, k.buckets, b < n and b != gone - 1))
        each: if(size(buckets[item.row]) = 0, item.answer, old[max(buckets[item.row]) + 1])
    refutation:
      scenario: |
        topic ring
        servers a b c d
        scheme jump
        keys cart maps mail
        label a A
        label b B
        label c C
        label d D
      panels: [ring]
      before: >-
        The key `mail` is in bucket 2, on server C. Your rule predicts that it will stay there when server B is removed.
      title: A healthy server loses its key
      run: |
        expect owner.mail = c
        remove b
        expect owner.mail = d and owner.maps = c
      after: >-
        The key `mail` is still in bucket 2, but that bucket is now server D. Server C has become bucket 1 and gets
        `maps` instead.

  - id: ring/other-schemes/inherit-keys
    habit: gave the failed server's keys to the new server
    correction: >-
      In rendezvous hashing, each key goes to the running server with the highest score. A new server competes for every
      key and inherits none.
    lesson: ring/which-scheme
    answers:
      - for: rendezvous-owners
        let:
          held: each(k, keys, position(k.scores, max(first(k.scores, 4))))
        each: if(held[item.column] = gone, "E", servers[held[item.column]])
    refutation:
      scenario: |
        topic ring
        servers a b c d
        scheme rendezvous
        keys news
        label a A
        label b B
        label c C
        label d D
        label e E
      setup: |
        lookup news
        expect owner.news = c
      panels: [ring]
      before: Server C has the highest score for `news`. If C fails and E joins, your rule gives the key to E.
      title: The runner-up gets the key
      run: |
        remove c
        add e
        lookup news
        expect owner.news = b
      after: >-
        Server B had the second-highest score, and server E does not beat it. Every client therefore looks for `news` on
        B.

  - id: ring/other-schemes/lowest-score
    habit: chose the server with the lowest score
    correction: >-
      Rendezvous hashing picks the highest score, which is why it is also called highest random weight hashing.
    lesson: ring/which-scheme
    answers:
      - for: rendezvous-owners
        let:
          lowest: each(k, keys, position(k.scores, min(without(k.scores, [k.scores[gone]]))))
        each: servers[lowest[item.column]]
    refutation:
      scenario: |
        topic ring
        servers a b c d
        scheme rendezvous
        keys cart
        label a A
        label b B
        label c C
        label d D
      setup: |
        lookup cart
      panels: [ring]
      before: >-
        Server C has the lowest score for `cart`. One client follows your rule and writes the key there, and then
        another client reads it.
      title: The read misses the write
      run: |
        write cart c
        lookup cart
        expect owner.cart = b
      after: >-
        The reader asks server B, which has the highest score but never received the write. Every client must rank the
        servers in the same way.

  - id: ring/other-schemes/lost-turn
    habit: skipped a server's turn when its Maglev entry was taken
    correction: >-
      In Maglev hashing, a server continues down its list until it finds a free entry. It claims one entry on every
      turn.
    lesson: ring/which-scheme
    answers:
      - for: maglev-table
        let:
          ranks: each(j, 0..6, each(w, wishes, position(w, j)))
        each: servers[position(ranks[item.number], min(ranks[item.number]))]
    refutation:
      scenario: |
        topic ring
        servers e
        scheme maglev
        table-size 7
        key-positions k0=0 k1=1 k2=2 k3=3 k4=4 k5=5 k6=6
        label e E
        label h H
      panels: [ring]
      before: >-
        Server E prefers the entries in the order 4, 1, 5, 2, 6, 3, 0. Server H will join with the order 3, 0, 4, 1, 5,
        2, 6. Your rule gives them five entries and two.
      title: The table is as even as possible
      run: |
        add h
        expect keys.e = 4 and keys.h = 3
      after: >-
        Server E gets four entries, and server H gets three. Because no server loses a turn, their shares differ by at
        most one entry.

  - id: ring/other-schemes/next-server
    habit: gave the failed server's keys to the next server
    correction: >-
      Rendezvous hashing has no ring and no neighbors. Each of a failed server's keys goes to the running server with
      the highest score.
    lesson: ring/which-scheme
    answers:
      - for: rendezvous-owners
        when: gone < 4  # The server after D is the new one, which inherit-keys covers.
        each: if(keys[item.column].scores[gone] = max(keys[item.column].scores), servers[gone + 1], item.answer)
    refutation:
      scenario: |
        topic ring
        servers a b c d
        scheme rendezvous
        keys news
        label a A
        label b B
        label c C
        label d D
      setup: |
        lookup news
        expect owner.news = c
      panels: [ring]
      before: Server C has the highest score for `news`. If C fails, your rule gives the key to D.
      title: The runner-up gets the key
      run: |
        remove c
        lookup news
        expect owner.news = b
      after: >-
        Server B outscores D, so it gets the key. Each key has its own ranking, which spreads a failed server's load
        across the cluster.

  - id: ring/build-fingers/count-nodes
    habit: counted nodes instead of IDs to place fingers
    correction: >-
      The offsets 1, 2, 4, and so on are distances between IDs. Add the offset to the node's ID, and take the first node
      at or after the result.
    lesson: ring/finger-tables
    answers:
      - for: chord-fingers
        each: concat("n", cw[pow(2, item.number) mod 8 + 1])
      - for: chord-changed-fingers
        each: ([cw[8], cw[7], cw[5]] contains others[item.number])
      - for: chord-route
        let:
          offsets: each(x, cw, (x - n + 64) mod 64)
          fingersOf: each(i, 1..far - 2, flatten([i + 1], [i + 2, i + 4]))
          hop: each(i, 1..8, if(i >= far - 1, far, max(where(x, fingersOf[i], x < far))))
          third: hop[hop[hop[1]]]
          visited: each(i, [hop[1], hop[hop[1]], third, hop[third], hop[hop[third]], far - 1, far], concat("n", cw[i]))
        each: visited contains item.id
      - for: chord-detour
        let:
          offsets: each(x, cw, (x - n + 64) mod 64)
          fingersOf: each(i, 1..far - 2, without(flatten([if(i + 1 = best, i + 2, i + 1)], [i + 2, i + 4]), [best]))
          hop: each(i, 1..8, if(i >= far - 1, far, max(where(x, fingersOf[i], x < far))))
          third: hop[hop[hop[1]]]
          visited: each(i, [hop[1], hop[hop[1]], third, hop[third], hop[hop[third]], far - 1, far], concat("n", cw[i]))
        each: visited contains item.id
    refutation:
      scenario: |
        topic chord
        servers n8 n14 n21 n32 n42 n51 n56
        stabilize-every never
        given n8 fingers=n14,n21,n42
      panels: [ring, fingers-n8]
      before: >-
        The first three fingers of n8 follow your rule, and point 1, 2, and 4 nodes ahead. Now n8 refreshes fingers 2
        and 3.
      title: All three fingers point to n14
      run: |
        fix-finger n8 2
        fix-finger n8 3
        settle
        expect n8.finger.2 = n14 and n8.finger.3 = n14
      after: >-
        The fingers start at 9, 10, and 12, and n14 owns all three IDs. A node can calculate these starts without
        knowing which other nodes exist.

  - id: ring/build-fingers/doubled-offsets
    habit: started the finger offsets at 2 instead of 1
    correction: >-
      When fingers are numbered from 1, finger i starts at n + 2^(i − 1). The offsets are 1, 2, 4, 8, 16, and 32.
    lesson: ring/finger-tables
    answers:
      - for: chord-fingers
        let:
          gaps: each(h, each(i, 2..6, (n + pow(2, i)) mod 64), each(x, ids, (x - h + 64) mod 64))
          found: each(d, gaps, position(d, min(d)))
        each: concat("n", ids[found[item.number]])
    refutation:
      scenario: |
        topic chord
        servers n8 n14 n21 n32 n42 n51 n56
        stabilize-every never
        given n8 fingers=n14,n14,n21,n32,n42,n8
      panels: [ring, fingers-n8]
      before: >-
        This table follows your rule, so its last finger goes all the way around to n8 itself. Now n8 refreshes that
        finger.
      title: The last finger reaches halfway around
      run: |
        fix-finger n8 6
        settle
        expect n8.start.6 = 40 and n8.finger.6 = n42
      after: Finger 6 starts at 8 + 32 = 40 and points to n42. Your rule put that node in finger 5, one row too early.

  - id: ring/build-fingers/linear-offsets
    habit: started finger i at n + i
    correction: The offset doubles with each finger, so the last finger reaches halfway around the ring.
    lesson: ring/finger-tables
    answers:
      - for: chord-fingers
        let:
          gaps: each(h, each(i, 2..6, (n + i) mod 64), each(x, ids, (x - h + 64) mod 64))
          found: each(d, gaps, position(d, min(d)))
        each: concat("n", ids[found[item.number]])
      - also: chord-changed-fingers
        each: size(where(d, 1..6, (n - others[item.number] - d + 128) mod 64 < (n - p + 64) mod 64)) > 0
    refutation:
      scenario: |
        topic chord
        servers n8 n14 n21 n32 n42 n51 n56
        stabilize-every never
        given n8 fingers=n14,n14,n14,n14,n14,n14
        given n14 fingers=n21,n21,n21,n21,n21,n21
        given n21 fingers=n32,n32,n32,n32,n32,n32
        given n32 fingers=n42,n42,n42,n42,n42,n42
      panels: [ring, fingers-n8]
      before: >-
        With your rule, all six fingers of n8 point to its successor. The same is true of the next three nodes. Now n8
        looks up key 45.
      title: The lookup has no shortcuts
      run: |
        lookup n8 45
        settle
        expect route = "n8 n14 n21 n32 n42 n51"
      after: >-
        The query visits every node on the way and takes five hops. A correct finger 6 would start at 40 and lead
        straight to n42.

  - id: ring/build-fingers/only-predecessor
    habit: updated only the predecessor's fingers after a join
    correction: Every finger that starts in the new node's interval must change, even if it belongs to a distant node.
    lesson: ring/chord-joins
    answers:
      - for: chord-changed-fingers
        each: others[item.number] = p
    refutation:
      scenario: |
        topic chord
        servers n8 n21 n26 n32 n56
        stabilize-every never
        given n56 fingers=n8,n8,n8,n8,n8,n32
      panels: [ring, fingers-n56]
      before: >-
        n26 has joined between n21 and n32. Your rule leaves the table of n56, on the far side of the ring, as it is.
      title: A distant finger changes too
      run: |
        fix-finger n56 6
        settle
        expect n56.start.6 = 24 and n56.finger.6 = n26
      after: >-
        Finger 6 of n56 starts at (56 + 32) mod 64 = 24. That ID now belongs to n26, so refreshing the finger replaces
        n32.

  - id: ring/build-fingers/start-as-node
    habit: gave a finger's start instead of its node
    correction: >-
      Adding the offset gives only the start of a finger. The finger points to the first node at or after that ID.
    lesson: ring/finger-tables
    answers:
      - for: chord-fingers
        each: concat("n", table[item.number + 1])
      - also: chord-changed-fingers
        each: ([1, 2, 4, 8, 16, 32] contains (n - others[item.number] + 64) mod 64)
    refutation:
      scenario: |
        topic chord
        servers n8 n14 n21 n32 n42 n51 n56
        stabilize-every never
        given n8 fingers=n14,n14,n14,n21,n32
      panels: [ring, fingers-n8]
      before: n8 is about to look up its finger 6. Your rule predicts a pointer to n40, because 8 + 32 = 40.
      title: There is no node at 40
      run: |
        fix-finger n8 6
        settle
        expect n8.start.6 = 40 and n8.finger.6 = n42
      after: Most IDs have no node. The lookup finds that n42 owns ID 40, so n8 stores the address of n42.

  - id: ring/build-fingers/no-repeats
    habit: skipped a node because an earlier finger pointed to it
    correction: Each finger is calculated independently, so several fingers can point to the same node.
    lesson: ring/finger-tables
    answers:
      - for: chord-fingers
        let:
          clockwise: each(x, cw, concat("n", x))
        each: >-
          clockwise[max(position(clockwise, item.answer) - 1, position(clockwise, flatten(clockwise[2],
          previous)[item.number])) mod 8 + 1]
    refutation:
      scenario: |
        topic chord
        servers n8 n14 n21 n32 n42 n51 n56
        stabilize-every never
        given n8 fingers=n14,n21,n32
      panels: [ring, fingers-n8]
      before: >-
        The first three fingers of n8 follow your rule and point to three different nodes. Now n8 refreshes fingers 2
        and 3.
      title: All three fingers point to n14
      run: |
        fix-finger n8 2
        fix-finger n8 3
        settle
        expect n8.finger.2 = n14 and n8.finger.3 = n14
      after: >-
        The fingers start at 9, 10, and 12, and n14 owns all three IDs. Fingers repeat whenever their starts fall
        between the same two nodes.

  - id: ring/trace-lookup/straight-to-owner
    habit: sent the query straight to the owner
    correction: >-
      A Chord node knows only a few other nodes. Unless its successor owns the key, it forwards the query to its
      farthest finger before the key.
    lesson: ring/chord-lookups
    answers:
      - for: [chord-route, chord-detour]
        each: item.id = concat("n", cw[far])
    refutation:
      scenario: |
        topic chord
        servers n8 n14 n21 n32 n42 n51 n56
        stabilize-every never
      panels: [ring, fingers-n8]
      before: We can see that n56 owns key 54, but n56 is not in the finger table of n8.
      title: The lookup takes three hops
      run: |
        lookup n8 54
        settle
        expect route = "n8 n42 n51 n56"
      after: >-
        n8 forwards the query to n42, which forwards it to n51. The key lies between n51 and its successor, so n51 can
        identify the owner.

  - id: ring/trace-lookup/successors-only
    habit: passed the query from successor to successor
    correction: A node forwards a query to its farthest running finger before the key, skipping the nodes in between.
    lesson: ring/chord-lookups
    answers:
      - for: [chord-route, chord-detour]
        each: each(x, first(cw, far), concat("n", x)) contains item.id
    refutation:
      scenario: |
        topic chord
        servers n8 n14 n21 n32 n42 n51 n56
        stabilize-every never
        routing successors
      panels: [ring]
      before: These nodes follow your rule and ignore their fingers. n8 is about to look up key 54.
      title: The query visits every node
      run: |
        lookup n8 54
        settle
        expect hops = 6 and owner = n56
      after: >-
        The lookup finds n56, but it takes six hops on a ring of seven nodes. Following successors takes O(N) hops,
        whereas fingers take O(log N).

  - id: ring/trace-lookup/overshoot
    habit: followed a finger past the key
    correction: >-
      Use the farthest finger before the key, even if a later finger is closer to it. Only the last hop, to a successor,
      may pass the key.
    lesson: ring/chord-lookups
    answers:
      - for: chord-route
        let:
          offsets: each(x, cw, (x - n + 64) mod 64)
          fingersOf: each(i, 1..far - 2, flatten([i + 1], each(d, [2, 4, 8, 16, 32], size(where(x, offsets, x < offsets[i] + d)) + 1)))
          hop: each(i, 1..8, if(i >= far - 1, far, where(x, fingersOf[i], abs(flatten(offsets, [999])[x] - offsets[far] + 2) = min(each(y, fingersOf[i], abs(flatten(offsets, [999])[y] - offsets[far] + 2))))[1]))
          third: hop[hop[hop[1]]]
          visited: each(i, [hop[1], hop[hop[1]], third, hop[third], hop[hop[third]], far], concat("n", cw[i]))
        each: visited contains item.id
      - for: chord-detour
        let:
          offsets: each(x, cw, (x - n + 64) mod 64)
          fingersOf: each(i, 1..far - 2, without(flatten([if(i + 1 = best, i + 2, i + 1)], each(d, [2, 4, 8, 16, 32], size(where(x, offsets, x < offsets[i] + d)) + 1)), [best]))
          hop: each(i, 1..8, if(i >= far - 1, far, where(x, fingersOf[i], abs(flatten(offsets, [999])[x] - offsets[far] + 2) = min(each(y, fingersOf[i], abs(flatten(offsets, [999])[y] - offsets[far] + 2))))[1]))
          third: hop[hop[hop[1]]]
          visited: each(i, [hop[1], hop[hop[1]], third, hop[third], hop[hop[third]], far], concat("n", cw[i]))
        each: visited contains item.id
    refutation:
      scenario: |
        topic chord
        servers n8 n14 n26 n38 n42 n56
        stabilize-every never
        flaw overshoot
      panels: [ring]
      before: These nodes follow your rule. n8 has fingers to n26 and n42, and is about to look up key 36.
      title: The query jumps over the owner
      run: |
        expect n8.fingers contains n26
        lookup n8 36
        run until hop.1 = n42
        expect broken contains progress
      after: >-
        n42 is closer to the key, but the owner is n38, and a finger table does not show the nodes between its entries.
        Queries travel only clockwise, so this one must go around the ring again.

  - id: ring/trace-lookup/failed-finger
    habit: gave up on a lookup when a finger had failed
    correction: A finger is only a shortcut. After a timeout, the node tries its next best finger.
    lesson: ring/chord-failures
    answers:
      - for: chord-detour
        each: ("no")
    refutation:
      scenario: |
        topic chord
        servers n8 n14 n21 n32 n42 n51 n56
        stabilize-every never
      setup: |
        crash n42
      panels: [ring]
      before: The best finger of n8 for key 54 is n42, which has crashed. Your rule predicts that the lookup will fail.
      title: The lookup takes a detour
      run: |
        lookup n8 54
        run until lookup = done
        expect route = "n8 n32 n51 n56"
      after: >-
        n8 times out and sends the query to n32 instead. The lookup takes longer, but it still reaches the owner, n56.

  - id: ring/trace-lookup/stops-at-predecessor
    habit: ended the lookup at the node before the key
    correction: Fingers lead to the key's predecessor. That node passes the query to its successor, which owns the key.
    lesson: ring/chord-lookups
    answers:
      - for: [chord-route, chord-detour]
        each: item.answer = "yes" and item.id != concat("n", cw[far])
    refutation:
      scenario: |
        topic chord
        servers n8 n14 n21 n32 n42 n51 n56
        stabilize-every never
      panels: [ring]
      before: n8 is about to look up key 54. Your rule ends the lookup at n51.
      title: The owner is one hop farther
      run: |
        lookup n8 54
        settle
        expect route = "n8 n42 n51 n56" and owner = n56
      after: n51 owns only IDs 43 to 51. Key 54 lies between n51 and its successor, so the query continues to n56.

  - id: ring/repair-ring/instant-join
    habit: linked a new node before its neighbors learned of it
    correction: >-
      A new node must notify its successor before its predecessor can discover it by stabilizing. This can take several
      rounds.
    lesson: ring/chord-joins
    answers:
      - for: chord-stabilize
        each: concat("n", [n, n, p][item.number])
      - for: chord-two-joins
        each: nodes[[2, 3, 1, 2][item.number]]
    refutation:
      scenario: |
        topic chord
        servers n8 n21 n26 n32 n50
        stabilize-every never
        given n26 joined=no
      setup: |
        join n26 n21
        settle
      panels: [ring]
      before: >-
        n26 has just joined. Your rule predicts that every pointer will be correct once n21 and then n26 have
        stabilized.
      title: n21 still bypasses the new node
      run: |
        stabilize n21
        settle
        stabilize n26
        settle
        expect n21.successor = n32 and n32.predecessor = n26 and n26.predecessor = none
      after: >-
        n21 asked before n32 had heard from n26, so it learned nothing. Until n21 stabilizes again, its successor is
        n32, and n26 has no predecessor.

  - id: ring/repair-ring/no-notify
    habit: left out the notify step of stabilization
    correction: >-
      Stabilization ends with the node notifying its successor. The successor adopts it as its predecessor, unless it
      already has a closer one.
    lesson: ring/chord-joins
    answers:
      - for: [chord-stabilize, chord-two-joins]
        header: flaw no-notify
    refutation:
      scenario: |
        topic chord
        servers n8 n21 n26 n32 n50
        stabilize-every never
        given n26 joined=no
        flaw no-notify
      setup: |
        join n26 n21
        settle
      panels: [ring]
      before: These nodes follow your rule and never send notifications. n26 has just joined and points to n32.
      title: The new node stays outside the ring
      run: |
        stabilize n26
        settle
        stabilize n21
        settle
        expect n21.successor = n32 and n32.predecessor = n21
      after: >-
        n32 never adopts n26, so it has nothing new to tell n21. No pointer leads to n26, and further rounds cannot
        change that.

  - id: ring/repair-ring/always-recovers
    habit: assumed that a node always finds its next live neighbor
    correction: >-
      A node can use only the addresses in its own tables. A successor list of length r runs out when the next r nodes
      all fail.
    lesson: ring/chord-failures
    answers:
      - for: chord-crashes
        answer: cw[k + 2]
    refutation:
      scenario: |
        topic chord
        servers n8 n26 n31 n36 n44 n56
        stabilize-every never
        successors 2
      setup: |
        crash n26
        crash n31
      panels: [ring, fingers-n8]
      before: >-
        The successor list of n8 holds n26 and n31, and both have crashed. Your rule predicts that a lookup of key 30
        will reach n36.
      title: The wrong node answers
      run: |
        lookup n8 30
        run until lookup = done
        expect owner = n44 and correct-owner = n36
      after: >-
        n8 has no pointer to n36, so it falls back on its finger n44. A list of three successors would have included
        n36.

  - id: ring/repair-ring/ignore-successor-list
    habit: used a finger while the successor list had a live node
    correction: >-
      A node replaces a failed successor with the first running node on its successor list. Fingers are a last resort,
      because they skip nodes.
    lesson: ring/chord-failures
    answers:
      - for: chord-crashes
        answer: where(x, ids, concat("n", x) = backup)[1]
    refutation:
      scenario: |
        topic chord
        servers n8 n26 n31 n36 n44 n56
        stabilize-every never
        flaw one-successor
      setup: |
        crash n26
      panels: [ring]
      before: >-
        These nodes follow your rule and use no successor list. n26 has crashed, and n8 is about to look up key 30.
      title: The lookup skips a healthy owner
      run: |
        lookup n8 30
        run until lookup = done
        expect owner = n44 and correct-owner = n31
      after: >-
        n8 adopts its finger n44 as its successor, so n44 answers for a key that n31 owns. The successor list would have
        led straight to n31.
