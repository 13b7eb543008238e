# See core/practice/README.md.
# In a round, `order` lists the servers' numbers in the order of the rotation, starting after the last pick.
# A hashing round has a Status row only if a server is down, so those formulas look at the first row, `state[1]`.
added-sources: [score-resets, attempts-allowed, draining-server, weighted-open, balance/balancer/last-server]
rules:
  - id: balance/rotation/skips-busy
    habit: let round robin skip a busy server
    correction: Round robin never looks at load. The next available server gets the request, however busy it is.
    lesson: balance/round-robin
    answers:
      - for: slow-rotation
        answer: s * where(t, 1..total, (n - 1) * t + floor(t / factor) >= total)[1]
      - for: periodic-reports
        # rN lists the servers of the first N reports. Until the next one, requests rotate over the least busy, qN.
        let:
          n: case.n
          r1: ([(start - 1) mod n + 1])
          q1: where(i, each(j, 0..n - 1, (r1[1] + j) mod n + 1), size(where(r, r1, r = i)) = floor(1 / n))
          r2: flatten(r1, q1[(case.p - 1) mod size(q1) + 1])
          q2: where(i, each(j, 0..n - 1, (r2[2] + j) mod n + 1), size(where(r, r2, r = i)) = floor(2 / n))
          r3: flatten(r2, q2[(case.p - 1) mod size(q2) + 1])
          q3: where(i, each(j, 0..n - 1, (r3[3] + j) mod n + 1), size(where(r, r3, r = i)) = floor(3 / n))
          r4: flatten(r3, q3[(case.p - 1) mod size(q3) + 1])
          q4: where(i, each(j, 0..n - 1, (r4[4] + j) mod n + 1), size(where(r, r4, r = i)) = floor(4 / n))
          r5: flatten(r4, q4[(case.p - 1) mod size(q4) + 1])
          q5: where(i, each(j, 0..n - 1, (r5[5] + j) mod n + 1), size(where(r, r5, r = i)) = floor(5 / n))
          r6: flatten(r5, q5[(case.p - 1) mod size(q5) + 1])
          q6: where(i, each(j, 0..n - 1, (r6[6] + j) mod n + 1), size(where(r, r6, r = i)) = floor(6 / n))
          r7: flatten(r6, q6[(case.p - 1) mod size(q6) + 1])
        each: size(where(r, first(r7, count), r = item.number))
      - for: balance/balancer/round-robin
        let:
          order: each(i, 0..2, (position("A B C", state.Last_pick) + i) mod 3 + 1)
        each: item.options[where(i, order, state.Open_requests[i] = min(state.Open_requests))[1]]
      - for: [balance/balancer/skip-down, balance/balancer/panic]
        let:
          order: each(i, 0..2, (position("A B C", state.Last_pick) + i) mod 3 + 1)
          panics: state.Status[position("A B C", correct.to)] = "down"
          pool: where(i, order, panics or state.Status[i] = "up")
          loads: each(i, pool, state.Open_requests[i])
        each: item.options[pool[position(loads, min(loads))]]
      - for: balance/balancer/fail-timeout
        let:
          order: each(i, 0..2, (position("A B C", state.Last_pick) + i) mod 3 + 1)
          pool: where(i, order, state.Failures[i] = 0 or state.Since_failure[i][1] > state.Fail_timeout[1])
          loads: each(i, pool, state.Open_requests[i])
        each: item.options[pool[position(loads, min(loads))]]
    refutation:
      scenario: |
        topic balance
        servers a b c
        policy round-robin
        given a active=3
        label a A
        label b B
        label c C
      panels: [servers]
      before: Server A has three open requests, and the others are idle. By your rule, the next four requests avoid it.
      title: The busy server still gets its turns
      run: |
        request
        request
        request
        request
        expect picks = a b c a
        expect active.a = 5 and active.b = 1 and active.c = 1
      highlight: [requests/a]
      after: >-
        Server A gets two of the four, so it has five open requests while the others have one each. To avoid a busy
        server, you need an algorithm such as least connections.

  - id: balance/rotation/equal-load
    habit: assumed that round robin evens out the work
    correction: >-
      Round robin equalizes the number of requests. The load still differs if some servers or requests are slower.
    lesson: balance/round-robin
    answers:
      - for: slow-rotation
        answer: ceil(total / n) * s
      - for: periodic-reports
        each: size(where(r, 0..count - 1, r mod case.n + 1 = item.number))
    refutation:
      scenario: |
        topic balance
        servers a b
        policy round-robin
        label a A
        label b B
      panels: [servers]
      before: >-
        Every other request is a slow report, and the rest finish at once. By your rule, both servers stay equally busy.
      title: One server gets every report
      run: |
        request
        request
        finish 2
        request
        request
        finish 4
        request
        request
        finish 6
        expect picks.a = 3 and picks.b = 3
        expect active.a = 3 and active.b = 0
      highlight: [requests/a]
      after: >-
        Each server received three requests. But server A is still working on three reports, while server B is idle.

  - id: balance/rotation/no-queueing
    habit: left out the time that requests wait in a queue
    correction: If a server handles one request at a time, each request waits for all the ones ahead of it.
    lesson: balance/round-robin
    answers:
      - for: slow-rotation
        answer: s * factor
    refutation:
      scenario: |
        topic balance
        servers a b
        policy round-robin
        service 100 ms
        given a slow=4
        label a A
        label b B
      setup: burst 6
      panels: [servers]
      before: >-
        Each server has three requests. A request takes 400 ms on server A and 100 ms on server B, so by your rule,
        all six are done after 400 ms.
      title: Two requests are still open
      run: |
        run until finished.a = 1
        expect time = 400
        expect active.a = 2 and active.b = 0
      highlight: [requests/a]
      after: After 400 ms, server A has finished only its first request. It needs 3 × 400 = 1,200 ms for all three.

  - id: balance/weighted-picks/own-weight
    habit: subtracted the chosen server's own weight
    correction: Subtract the total weight from the chosen server's score, so that the scores always add up to 0.
    lesson: balance/weights
    answers:
      - for: [smooth-weights, score-table, score-resets]
        header: flaw own-weight on
      - for: [balance/balancer/smooth, balance/balancer/smooth-tie]
        items:
          subtract: ("own")
    refutation:
      scenario: |
        topic balance
        servers a:3 b:3 c:1
        policy smooth-weighted-round-robin
        flaw own-weight on
        label a A
        label b B
        label c C
      panels: [servers]
      before: This load balancer follows your rule. With weights 3, 3 and 1, server C should get one request in seven.
      title: Server C starves
      run: |
        request
        request
        request
        request
        request
        request
        request
        expect picks.c = 0 and current.c = 7 and current.a > 7 and current.b > 7
      highlight: [score/c]
      after: >-
        Server C gets nothing. No score ever falls, and the other two grow faster than server C's, so it never catches
        up.

  - id: balance/weighted-picks/resets-winner
    habit: reset the chosen server's score to 0
    correction: The chosen server's score is lowered by subtraction, and what remains carries over to the next request.
    lesson: balance/weights
    answers:
      - for: [wrong-weight, score-table]
        let:
          s2: each(i, 1..3, w[i] + if(i = position(w, max(w)), 0, w[i]))
          s3: each(i, 1..3, w[i] + if(i = position(s2, max(s2)), 0, s2[i]))
          p: each(s, [w, s2, s3], position(s, max(s)))
        each: >-
          if(item.row = 1, item.options[p[item.column - 1]],
          if(p[item.column - 1] = item.row - 1, 0, previous[item.number - 4] + w[item.row - 1]))
      - for: smooth-weights
        let:
          s2: each(i, 1..3, w[i] + if(i = position(w, max(w)), 0, w[i]))
          s3: each(i, 1..3, w[i] + if(i = position(s2, max(s2)), 0, s2[i]))
          s4: each(i, 1..3, w[i] + if(i = position(s3, max(s3)), 0, s3[i]))
          s5: each(i, 1..3, w[i] + if(i = position(s4, max(s4)), 0, s4[i]))
        answer: each(s, [w, s2, s3, s4, s5], position(s, max(s)))[k]
      - for: score-resets
        let:
          s2: each(i, 1..3, w[i] + if(i = position(w, max(w)), 0, w[i]))
          s3: each(i, 1..3, w[i] + if(i = position(s2, max(s2)), 0, s2[i]))
          s4: each(i, 1..3, w[i] + if(i = position(s3, max(s3)), 0, s3[i]))
        answer: cycle * size(where(s, first([w, s2, s3, s4], k), position(s, max(s)) = x))
    refutation:
      scenario: |
        topic balance
        servers a:3 b:2
        policy smooth-weighted-round-robin
        label a A
        label b B
      panels: [servers]
      before: Servers A and B have weights 3 and 2. By your rule, they would alternate forever and get equal shares.
      title: The remainder earns an extra turn
      run: |
        request
        request
        request
        request
        request
        request
        expect picks = a b a b a a
      after: >-
        Server A gets both request 5 and request 6. The scores remember how far each server is from its share, and
        resetting them would erase that record.

  - id: balance/weighted-picks/turns-in-a-row
    habit: gave a server all of its turns in a row
    correction: >-
      Only plain weighted round robin gives turns in blocks. The smooth version picks the highest score, which
      interleaves the turns.
    lesson: balance/weights
    answers:
      - also: smooth-weights
        let:
          p: flatten(repeat(1, w[1]), repeat(2, w[2]), repeat(3, w[3]))
        answer: p[k]
      - for: score-table
        let:
          p: flatten(repeat(1, w[1]), repeat(2, w[2]), repeat(3, w[3]))
        each: >-
          if(item.row = 1, item.options[p[item.column - 1]],
          previous[item.number - 4] + w[item.row - 1] - if(p[item.column - 1] = item.row - 1, sum(w), 0))
      - for: wrong-weight
        let:
          p: flatten(repeat(1, w[1]), repeat(2, w[2]), repeat(3, w[3]))
        each: >-
          if(item.row = 1, item.options[p[item.column - 1]],
          previous[item.number - 4] + w[item.row - 1] - if(p[item.column - 1] = item.row - 1, w[item.row - 1], 0))
      - for: score-resets
        let:
          p: flatten(repeat(1, w[1]), repeat(2, w[2]), repeat(3, w[3]))
        answer: cycle * size(where(i, first(p, k), i = x))
      - for: [balance/balancer/smooth, balance/balancer/smooth-tie]
        let:
          w: state.Weight
          p: flatten(repeat(1, w[1]), repeat(2, w[2]), repeat(3, w[3]))
        items:
          to: item.options[p[(node.event[2] - 1) mod sum(w) + 1]]
    refutation:
      scenario: |
        topic balance
        servers a:3 b:2
        policy smooth-weighted-round-robin
        label a A
        label b B
      panels: [servers]
      before: Servers A and B have weights 3 and 2. By your rule, five requests go to A, A, A, B and B.
      title: The turns are interleaved
      run: |
        request
        request
        request
        request
        request
        expect picks = a b a b a
      after: >-
        The requests go to A, B, A, B and A. The shares are the same, but neither server gets its share in one burst.

  - id: balance/weighted-picks/one-turn-each
    habit: gave each server one turn, whatever its weight
    correction: A server's weight is the number of requests that it gets in each cycle.
    lesson: balance/weights
    answers:
      - for: smooth-weights
        answer: (k - 1) mod 3 + 1
      - for: score-table
        let:
          p: 1..3
        each: >-
          if(item.row = 1, item.options[p[item.column - 1]],
          previous[item.number - 4] + w[item.row - 1] - if(p[item.column - 1] = item.row - 1, sum(w), 0))
      - for: balance/balancer/weighted
        items:
          to: item.options[position("A B C", state.Last_pick) mod 3 + 1]
          turns: 0
      - for: [balance/balancer/smooth, balance/balancer/smooth-tie]
        items:
          to: item.options[(node.event[2] - 1) mod 3 + 1]
    refutation:
      scenario: |
        topic balance
        servers a:3 b:1
        policy weighted-round-robin
        service 300 ms
        given a speed=3
        label a A
        label b B
      panels: [servers]
      before: >-
        Server A has weight 3 because it is three times as fast as server B. We will route eight requests by your rule.
      title: The slower server falls behind
      run: |
        decide request to=a turns=0
        request
        decide request to=a turns=0
        request
        decide request to=a turns=0
        request
        decide request to=a turns=0
        request
        run until finished.a = 4
        expect active.a = 0 and active.b = 3
      highlight: [requests/b]
      after: >-
        Server A is already idle while server B has three requests left. The weights call for a split of six to two,
        which would take both servers the same time.

  - id: balance/weighted-picks/heaviest-wins
    habit: picked a server just because its weight was highest
    correction: A weight is a share of the traffic, not a priority. Servers with lower weights get turns too.
    lesson: balance/weights
    answers:
      - for: wrong-weight
        let:
          p: repeat(position(w, max(w)), 3)
        each: >-
          if(item.row = 1, item.options[p[item.column - 1]],
          previous[item.number - 4] + w[item.row - 1] - if(p[item.column - 1] = item.row - 1, w[item.row - 1], 0))
      - for: score-table
        let:
          p: repeat(position(w, max(w)), 3)
        each: >-
          if(item.row = 1, item.options[p[item.column - 1]],
          previous[item.number - 4] + w[item.row - 1] - if(p[item.column - 1] = item.row - 1, sum(w), 0))
      - for: score-resets
        answer: if(w[x] = max(w), k * cycle, 0)
      - for: weighted-open
        each: open[item.number] + if(w[item.number] = max(w), total, 0)
      - for: smooth-weights
        answer: position(w, max(w))
      - for:
          - balance/balancer/smooth
          - balance/balancer/smooth-tie
          - balance/balancer/weighted
          - balance/balancer/weighted-least
        when: state.Weight[position("A B C", correct.to)] < max(state.Weight)
        items:
          to: item.options[position(state.Weight, max(state.Weight))]
          turns: max(state.Weight) - 1
    refutation:
      scenario: |
        topic balance
        servers a:3 b:2
        policy weighted-round-robin
        label a A
        label b B
      panels: [servers]
      before: Servers A and B have weights 3 and 2. We will route five requests by your rule.
      title: Server B starves
      run: |
        decide request to=a
        decide request to=a
        decide request to=a
        decide request to=a
        decide request to=a
        expect active.a = 5 and active.b = 0
      highlight: [b]
      after: >-
        Server B should have received two requests, but it gets none. Server A does all the work, and 40% of the
        capacity goes unused.

  - id: balance/weighted-picks/compares-first
    habit: compared the scores before adding the weights
    correction: First add each server's weight to its score. Then pick the highest score.
    lesson: balance/weights
    answers:
      - also: smooth-weights
        let:
          s1: each(i, 1..3, w[i] - if(i = 1, total, 0))
          s2: each(i, 1..3, s1[i] + w[i] - if(i = position(s1, max(s1)), total, 0))
          s3: each(i, 1..3, s2[i] + w[i] - if(i = position(s2, max(s2)), total, 0))
          s4: each(i, 1..3, s3[i] + w[i] - if(i = position(s3, max(s3)), total, 0))
          last: ([s1, s2, s3, s4][k - 1])
        answer: position(last, max(last))
      - for: score-resets
        let:
          s1: each(i, 1..3, w[i] - if(i = 1, cycle, 0))
          s2: each(i, 1..3, s1[i] + w[i] - if(i = position(s1, max(s1)), cycle, 0))
          s3: each(i, 1..3, s2[i] + w[i] - if(i = position(s2, max(s2)), cycle, 0))
        answer: cycle * size(where(s, first([[0, 0, 0], s1, s2, s3], k), position(s, max(s)) = x))
      - for: score-table
        let:
          s1: each(i, 1..3, w[i] - if(i = 1, sum(w), 0))
          p2: position(s1, max(s1))
          s2: each(i, 1..3, s1[i] + w[i] - if(i = p2, sum(w), 0))
          p: ([1, p2, position(s2, max(s2))])
        each: >-
          if(item.row = 1, item.options[p[item.column - 1]],
          previous[item.number - 4] + w[item.row - 1] - if(p[item.column - 1] = item.row - 1, sum(w), 0))
      - for: wrong-weight
        let:
          s1: ([0, w[2], w[3]])
          p2: position(s1, max(s1))
          s2: each(i, 1..3, s1[i] + if(i = p2, 0, w[i]))
          p: ([1, p2, position(s2, max(s2))])
        each: >-
          if(item.row = 1, item.options[p[item.column - 1]],
          previous[item.number - 4] + w[item.row - 1] - if(p[item.column - 1] = item.row - 1, w[item.row - 1], 0))
      - also: [balance/balancer/smooth, balance/balancer/smooth-tie]
        items:
          to: item.options[position(state.Score, max(state.Score))]
    refutation:
      scenario: |
        topic balance
        servers a:5 b:1
        policy smooth-weighted-round-robin
        given a current=-1
        given b current=1
        label a A
        label b B
      panels: [servers]
      before: Server A's score is −1 and server B's is 1. By your rule, server B is next.
      title: The weights change the winner
      run: |
        request
        expect picks = a
        expect current.a = -2 and current.b = 2
      highlight: [requests/a]
      after: >-
        The load balancer compares −1 + 5 = 4 with 1 + 1 = 2, and picks server A. Subtracting the total weight, 6,
        then leaves that server at −2.

  - id: balance/least-busy/takes-turns
    habit: took turns instead of comparing the loads
    correction: Least connections picks the server with the fewest open requests. The rotation only breaks ties.
    lesson: balance/least-connections
    answers:
      - for: fewest-open
        answer: size(where(i, 0..total - 1, i mod 4 + 1 = x))
      - for: next-six-picks
        header: policy round-robin
      - for: [balance/balancer/least, balance/balancer/least-tie, balance/balancer/slow-start]
        each: item.options[position("A B C", state.Last_pick) mod 3 + 1]
      - for: weighted-open
        each: open[item.number] + floor((total + 3 - item.number) / 3)
      - for: balance/balancer/draining
        let:
          order: each(i, 0..2, (position("A B C", state.Last_pick) + i) mod 3 + 1)
        each: item.options[where(i, order, state.Status[i] = "up")[1]]
    refutation:
      scenario: |
        topic balance
        servers a b
        policy round-robin
        given a active=3
        label a A
        label b B
      panels: [servers]
      before: >-
        Server A has three open requests, and server B has none. We will route three more by your rule, which is round
        robin.
      title: The busy server gets busier
      run: |
        request
        request
        request
        expect active.a = 5 and active.b = 1
      highlight: [requests/a]
      after: >-
        Server A now has five open requests, and server B has one. Least connections would have sent all three to
        server B, leaving three on each.

  - id: balance/least-busy/frozen-counts
    habit: did not update the counts after each pick
    correction: Every pick adds an open request to the chosen server, so compare the servers again for each request.
    lesson: balance/least-connections
    answers:
      - for: fewest-open
        answer: if(open[x] = min(open), total, 0)
      - for: next-six-picks
        commands: |
          flaw stale-counts on
          refresh
      - for: weighted-open
        let:
          ratios: each(i, 1..3, open[i] / w[i])
        each: open[item.number] + if(item.number = position(ratios, min(ratios)), total, 0)
      - for: ewma-costs
        each: concat("S", if(fastCosts[1] < slow, x, 3 - x))
    refutation:
      scenario: |
        topic balance
        servers a b c
        policy least-connections
        flaw stale-counts on
        given a active=1
        given c active=1
        label a A
        label b B
        label c C
      setup: refresh
      panels: [servers]
      before: This load balancer follows your rule. It reads the counts once, while server B is the least busy.
      title: Every request goes to one server
      run: |
        request
        request
        request
        request
        expect active.a = 1 and active.b = 4 and active.c = 1
      highlight: [requests/b]
      after: >-
        Server B gets all four requests, even after it has become the busiest. With current counts, every server would
        end up with two.

  - id: balance/least-busy/counts-finished
    habit: kept counting a request that had finished
    correction: Least connections counts only open requests. Each response lowers its server's count by 1.
    lesson: balance/least-connections
    answers:
      - for: next-six-picks
        let:
          c1: counts
          p0: position("a b c", previous)
          p1: where(i, each(j, 0..2, (p0 + j) mod 3 + 1), c1[i] = min(c1))[1]
          c2: each(i, 1..3, c1[i] + if(i = p1, 1, 0))
          p2: where(i, each(j, 0..2, (p1 + j) mod 3 + 1), c2[i] = min(c2))[1]
          c3: each(i, 1..3, c2[i] + if(i = p2, 1, 0))
          p3: where(i, each(j, 0..2, (p2 + j) mod 3 + 1), c3[i] = min(c3))[1]
          c4: each(i, 1..3, c3[i] + if(i = p3, 1, 0))
          p4: where(i, each(j, 0..2, (p3 + j) mod 3 + 1), c4[i] = min(c4))[1]
          c5: each(i, 1..3, c4[i] + if(i = p4, 1, 0))
          p5: where(i, each(j, 0..2, (p4 + j) mod 3 + 1), c5[i] = min(c5))[1]
          c6: each(i, 1..3, c5[i] + if(i = p5, 1, 0))
          p6: where(i, each(j, 0..2, (p5 + j) mod 3 + 1), c6[i] = min(c6))[1]
        each: item.options[[p1, p2, p3, p4, p5, p6][item.column]]
    refutation:
      scenario: |
        topic balance
        servers a b
        policy least-connections
        label a A
        label b B
      setup: |
        burst 5
        finish 1
        finish 3
        finish 5
        expect picks.a = 3 and active.a = 0 and active.b = 2
      panels: [servers]
      before: >-
        Server A has received three requests and finished them all. Server B has received only two, so your rule picks
        it next.
      title: The idle server gets the request
      run: |
        request
        expect active.a = 1 and active.b = 2
      highlight: [score/a]
      after: >-
        The load balancer compares 0 open requests with 2, and picks server A. Counting finished requests would penalize
        a server for being fast.

  - id: balance/least-busy/ignores-weights
    habit: compared the counts without dividing by the weights
    correction: >-
      Pick the lowest ratio of open requests to weight. During slow start, a server has only a fraction of its weight.
    lesson: balance/least-connections
    answers:
      - for: weighted-open
        header: policy least-connections
      - for: balance/balancer/weighted-least
        each: item.options[position(state.Open_requests, min(state.Open_requests))]
      - for: balance/balancer/slow-start
        let:
          order: each(i, 0..2, (position("A B C", state.Last_pick) + i) mod 3 + 1)
        each: item.options[where(i, order, state.Open_requests[i] = min(state.Open_requests))[1]]
    refutation:
      scenario: |
        topic balance
        servers a:4 b:1
        policy weighted-least-connections
        service 400 ms
        given a speed=4
        label a A
        label b B
      setup: |
        burst 4
        expect active.a = 3 and active.b = 1
      panels: [servers]
      before: >-
        Server A has weight 4 because it is four times as fast. Server B has fewer open requests, so your rule sends it
        the next two.
      title: Requests wait at the slower server
      run: |
        decide request to=b
        decide request to=b
        run until finished.a = 3
        expect active.a = 0 and active.b = 3
      highlight: [requests/b]
      after: >-
        Server A is idle before server B has finished a single request. Server A had the lighter load all along,
        because 3/4 is less than 1/1.

  - id: balance/least-busy/first-wins-ties
    habit: gave a tie to the first server in the list
    correction: Under least connections, this load balancer gives a tie to the first tied server after its last pick.
    lesson: balance/least-connections
    answers:
      - for: next-six-picks
        let:
          finishes: where(i, 1..3, counts[i] > 0)[1]
        each: >-
          each(loads, [each(i, 1..3, counts[i] + size(where(p, previous, p = item.options[i])) - if(i = finishes and
          item.column > early, 1, 0))], item.options[position(loads, min(loads))])[1]
      - for: balance/balancer/least-tie
        each: item.options[position(state.Open_requests, min(state.Open_requests))]
    refutation:
      scenario: |
        topic balance
        servers a b c
        policy least-connections
        label a A
        label b B
        label c C
      panels: [servers]
      before: >-
        Each request finishes before the next one arrives, so all three servers are always tied. By your rule, server A
        gets every request.
      title: Tied servers take turns
      run: |
        request
        finish 1
        request
        finish 2
        request
        expect picks = a b c
      after: >-
        The requests go to servers A, B and C. If the first server won every tie, it would do all the work whenever
        traffic is light.

  - id: balance/sampling/fresh-counts
    habit: treated stale counts as if they were up to date
    correction: A load balancer that relies on load reports sees the same counts until the next report arrives.
    lesson: balance/two-choices
    answers:
      - for: stale-counts
        answer: max(max(open), ceil((sum(open) + total) / 4))
      - for: two-choices-share
        answer: round((sum(open) + total) / n) - open[x]
    refutation:
      scenario: |
        topic balance
        servers a b c
        policy least-connections
        flaw stale-counts on
        given a active=1
        given b active=1
        label a A
        label b B
        label c C
      setup: refresh
      panels: [servers]
      before: >-
        The latest report shows 1, 1 and 0 open requests. By your rule, four more requests bring every server to 2.
      title: The requests herd onto one server
      run: |
        request
        request
        request
        request
        expect active.a = 1 and active.b = 1 and active.c = 4
      highlight: [requests/c]
      after: Server C gets all four, because the report still says that it is idle. This is herd behavior.

  - id: balance/sampling/best-of-all
    habit: compared all the servers, not just the sampled two
    correction: Only the two sampled servers are compared. Any other server is ignored, even if it is idle.
    lesson: balance/two-choices
    answers:
      - for: two-choices-share
        answer: if(busier = n - 1, total, 0)
      - for: balance/balancer/two-choices
        when: state.Open_requests[position("A B C", correct.to)] > min(state.Open_requests)
        each: item.options[position(state.Open_requests, min(state.Open_requests))]
      - for: balance/balancer/ewma
        let:
          costs: each(i, 1..3, state.Latency__ms_[i] * (state.Open_requests[i] + 1))
        each: >-
          if(costs[position("A B C", correct.to)] = min(costs), correct.to, item.options[position(costs, min(costs))])
    refutation:
      scenario: |
        topic balance
        servers a b c
        seed 7
        policy two-choices
        given a active=2
        given b active=4
        label a A
        label b B
        label c C
      panels: [servers]
      before: Server C is the only idle server. By your rule, it is certain to get the next request.
      title: The idle server is not sampled
      run: |
        request
        expect active.a = 3 and active.c = 0
      highlight: [score/a]
      after: >-
        The load balancer samples servers A and B, and picks A. Because the least busy server is not always sampled,
        it cannot attract every request when the counts are stale.

  - id: balance/sampling/just-random
    habit: treated two choices as a single random choice
    correction: The sample is random, but the pick is not. The server with the lower count always wins.
    lesson: balance/two-choices
    answers:
      - for: two-choices-share
        answer: total / n
      - for: balance/balancer/two-choices
        each: split(input.Sampled, ", ")[1]
    refutation:
      scenario: |
        topic balance
        servers a b c
        policy two-choices
        given a active=5
        label a A
        label b B
        label c C
      panels: [servers]
      before: Server A has five open requests, and the others are idle. By your rule, it gets about two of the next six.
      title: The busiest server gets nothing
      run: |
        request
        request
        request
        request
        request
        request
        expect active.a = 5
      highlight: [requests/a]
      after: >-
        All six requests go to servers B and C. Whenever server A is sampled, it loses to the other server in the pair.

  - id: balance/sampling/sampled-is-picked
    habit: gave a server every request for which it was sampled
    correction: >-
      Two servers are sampled, but only the less busy one gets the request. Count only the pairs in which a server wins.
    lesson: balance/two-choices
    answers:
      - for: two-choices-share
        answer: (n - 1) * m
    refutation:
      scenario: |
        topic balance
        servers a b
        policy two-choices
        given a active=4
        label a A
        label b B
      panels: [servers]
      before: >-
        With only two servers, both are in every sample. By your rule, server A gets each of the next three requests.
      title: Sampled three times, but never picked
      run: |
        request
        request
        request
        expect active.a = 4 and active.b = 3
      highlight: [requests/b]
      after: Server A loses all three comparisons because it has more open requests. Each request goes only to server B.

  - id: balance/tail-latency/mean-is-typical
    habit: used the mean as the median latency
    correction: >-
      The median (p50) is the latency of the middle request. A few slow requests raise the mean but not the median.
    lesson: balance/slow-server
    answers:
      - for: latency-percentiles
        items:
          p50: correct.mean
    refutation:
      scenario: |
        topic balance
        servers 5
        policy round-robin
        service 50 ms
        given S1 slow=11
      setup: |
        burst 5
        run until finished = 4
      panels: [histogram-with-mean]
      before: >-
        Four requests have taken 50 ms each, and a fifth will take 550 ms. By your rule, the median will rise to 150 ms.
      title: No request is close to the mean
      run: |
        run until finished = 5
        expect overall.mean = 150 and overall.p50 = 50
      highlight: [histogram-with-mean/mean]
      after: >-
        The mean rises to 150 ms, but the median stays at 50 ms. The mean lies in the gap between the fast requests and
        the slow one.

  - id: balance/tail-latency/too-few-to-matter
    habit: left the slow servers out of p95 and p99
    correction: If more than 1% of the requests are slow, so is p99. If more than 5% are slow, so is p95.
    lesson: balance/slow-server
    answers:
      - for: latency-percentiles
        items:
          p95: s
          p99: s
    refutation:
      scenario: |
        topic balance
        servers 10
        policy round-robin
        service 50 ms
        given S1 slow=10
      setup: |
        burst 10
        run until finished = 9
        expect overall.p99 = 50
      panels: [histogram]
      before: >-
        Ten servers get one request each, and nine have responded in 50 ms. By your rule, the one slow server will not
        change the percentiles.
      title: One slow server determines the tail
      run: |
        run until finished = 10
        expect overall.p50 = 50 and overall.p95 = 500 and overall.p99 = 500
      after: The last request takes 500 ms. Only 90% of the requests were faster, so both p95 and p99 rise tenfold.

  - id: balance/tail-latency/one-request
    habit: treated a page as if it made only one request
    correction: A page waits for its slowest request, so each additional request makes a slow page more likely.
    lesson: balance/slow-server
    answers:
      - for: fan-out
        answer: round(100 * k / n)
    refutation:
      scenario: |
        topic balance
        servers a b c d
        seed 5
        policy random
        service 50 ms
        given a slow=10
        label a A
        label b B
        label c C
        label d D
      panels: [servers]
      before: >-
        One of four servers is slow, and a page sends three requests at random. By your rule, only 25% of page loads are
        slow.
      title: One slow request holds up the page
      run: |
        request
        request
        expect picks.a = 0
        request
        run until finished = 2
        expect active.a = 1
      highlight: [requests/a]
      after: >-
        The first two requests avoid server A, but the page still has to wait for the third. All three avoid it with
        probability (3/4)³, or about 42%, so 58% of page loads are slow.

  - id: balance/tail-latency/adds-probabilities
    habit: added up the probabilities of a slow request
    correction: Multiply the probabilities that each request is fast, and subtract the result from 1.
    lesson: balance/slow-server
    answers:
      - for: fan-out
        answer: min(100, round(100 * m * k / n))
    refutation:
      scenario: |
        topic balance
        servers a b
        seed 1
        policy random
        service 50 ms
        workers 2
        given a slow=10
        label a A
        label b B
      panels: [servers]
      before: >-
        One of two servers is slow, and a page sends two requests at random. By your rule, 50% + 50% = 100% of page
        loads are slow.
      title: This page avoids the slow server
      run: |
        request
        request
        expect active.a = 0 and active.b = 2
      highlight: [requests/b]
      after: >-
        Both requests go to the fast server. That happens with probability 1/2 × 1/2 = 25%, so only 75% of page loads
        are slow.

  - id: balance/tail-latency/percentile-is-maximum
    habit: used the highest latency as p95
    correction: >-
      The 95th percentile (p95) leaves out the slowest 5% of requests. A server that gets less than 5% of them cannot
      determine it alone.
    lesson: balance/slow-server
    answers:
      - for: latency-percentiles
        items:
          p95: s * b
    refutation:
      scenario: |
        topic balance
        servers 25
        policy round-robin
        service 50 ms
        given S1 slow=10
      setup: |
        burst 25
        run until finished = 24
      panels: [histogram]
      before: Of 25 requests, 24 have taken 50 ms, and the last will take 500 ms. By your rule, p95 will rise to 500 ms.
      title: The slow request changes p99 but not p95
      run: |
        run until finished = 25
        expect overall.p95 = 50 and overall.p99 = 500
      after: >-
        Because 96% of the requests finished within 50 ms, p95 stays at 50 ms. It takes a higher percentile, such as
        p99, to reveal the slow request.

  - id: balance/tail-latency/all-must-be-slow
    habit: counted a page as slow only if every request was slow
    correction: A page waits for all of its requests, so one slow request is enough to delay it.
    lesson: balance/slow-server
    answers:
      - for: fan-out
        answer: round(100 * pow(k / n, m))
    refutation:
      scenario: |
        topic balance
        servers a b c
        policy round-robin
        service 50 ms
        given a slow=10
        label a A
        label b B
        label c C
      setup: |
        burst 3
      panels: [servers]
      before: >-
        A page has sent one request to each server, and only server A is slow. By your rule, the page loads quickly.
      title: The page is still waiting
      run: |
        run until finished = 2
        expect time = 50 and active.a = 1
      highlight: [requests/a]
      after: Servers B and C respond after 50 ms. The page cannot finish loading until server A responds too.

  - id: balance/ewma-cost/latency-only
    habit: picked the faster server, however busy it was
    correction: Peak EWMA compares latency × (open requests + 1), so a fast server loses once its queue is long enough.
    lesson: balance/slow-server
    answers:
      - for: ewma-costs
        each: concat("S", x)
      - also: balance/balancer/ewma
        let:
          pair: each(s, split(input.Sampled, ", "), position("A B C", s))
          costs: each(i, pair, state.Latency__ms_[i])
        each: if(costs[1] = costs[2], correct.to, item.options[pair[position(costs, min(costs))]])
    refutation:
      scenario: |
        topic balance
        servers a b
        policy ewma
        given a latency=20ms active=3
        given b latency=50ms
        label a A
        label b B
      panels: [servers]
      before: >-
        Server A averages 20 ms but has three open requests. Server B averages 50 ms and is idle. Your rule picks server
        A.
      title: The slower server has the lower cost
      run: |
        request
        expect active.a = 3 and active.b = 1
      highlight: [score/b]
      after: >-
        Behind three others, the request would take about 20 × 4 = 80 ms on server A. It goes to server B, where it
        should take only 50 ms.

  - id: balance/ewma-cost/count-only
    habit: picked the less busy server, however slow it was
    correction: >-
      Peak EWMA compares latency × (open requests + 1), so a slow server can lose even with fewer open requests.
    lesson: balance/slow-server
    answers:
      - for: ewma-costs
        header: policy least-connections
      - for: balance/balancer/ewma
        let:
          pair: each(s, split(input.Sampled, ", "), position("A B C", s))
          costs: each(i, pair, state.Open_requests[i])
        each: if(costs[1] = costs[2], correct.to, item.options[pair[position(costs, min(costs))]])
    refutation:
      scenario: |
        topic balance
        servers a b
        policy ewma
        given a latency=20ms active=3
        given b latency=100ms active=1
        label a A
        label b B
      panels: [servers]
      before: >-
        Server A averages 20 ms and has three open requests. Server B averages 100 ms and has only one, so your rule
        picks it.
      title: The busier server has the lower cost
      run: |
        request
        expect active.a = 4 and active.b = 1
      highlight: [score/a]
      after: >-
        The request would take about 100 × 2 = 200 ms on server B. It goes to server A, where it should take only
        20 × 4 = 80 ms.

  - id: balance/ewma-cost/no-plus-one
    habit: left the new request out of the cost
    correction: The cost is latency × (open requests + 1). The 1 stands for the request that you are about to send.
    lesson: balance/slow-server
    answers:
      - for: ewma-costs
        each: >-
          concat("S", if(fast * (busy + size(where(p, previous, p = concat("S", x))))
          <= slow * size(where(p, previous, p = concat("S", 3 - x))), x, 3 - x))
    refutation:
      scenario: |
        topic balance
        servers a b
        policy ewma
        given a latency=20ms active=1
        given b latency=500ms
        label a A
        label b B
      panels: [servers]
      before: >-
        Server A averages 20 ms and has one open request. Server B averages 500 ms, but it is idle, so your rule gives
        it a cost of 0.
      title: An idle server still has a cost
      run: |
        request
        expect active.a = 2 and active.b = 0
      highlight: [score/a]
      after: >-
        Even with no queue, the request would take about 500 ms on server B. It goes to server A, whose cost is only
        20 × 2 = 40 ms.

  - id: balance/passive-checks/knows-at-once
    habit: assumed that a crash is detected instantly
    correction: >-
      A crashed server cannot report its own failure. It stays in rotation until enough requests or checks have failed.
    lesson: balance/health
    answers:
      - for: passive-picks
        commands: down S${dead}
      - for: attempts-allowed
        each: 0
      - for: [health-check-delay, failures-after-ejection]
        answer: 0
    refutation:
      scenario: |
        topic balance
        servers a b
        policy round-robin
        max-fails 2
        label a A
        label b B
      setup: crash b
      panels: [servers]
      before: Server B has crashed, and the failure limit is 2. By your rule, the next four requests all go to server A.
      title: Two requests fail first
      run: |
        request
        request
        request
        request
        expect picks = a b a b
        expect failed = 2 and health.b = failed
      highlight: [b]
      after: Requests 2 and 4 go to the crashed server, and their clients get errors. Only then is server B marked down.

  - id: balance/passive-checks/any-failure
    habit: took a server out before it reached the failure limit
    correction: >-
      One failed request does not prove that a server is down. Keep using it until its failures reach the limit.
    lesson: balance/health
    answers:
      - for: passive-picks
        header: max-fails 1
      - for: failures-after-ejection
        header: outlier 1
      - for: [balance/balancer/passive-count, balance/balancer/retry, balance/balancer/retry-limit]
        items:
          status: ("down")
      - for: balance/balancer/eject
        each: item.options[state.Its_earlier_ejections + 2]
    refutation:
      scenario: |
        topic balance
        servers a b
        policy round-robin
        max-fails 3
        label a A
        label b B
      setup: burst 2
      panels: [servers]
      before: >-
        Both servers work, and the failure limit is 3. Each is about to return one error, and we will follow your rule.
      title: Two errors take the site offline
      run: |
        decide fail number=1 status=down to=none
        decide fail number=2 status=down to=none
        request
        expect rejected = 1 and state.a = well and state.b = well
      after: >-
        Both servers are marked down, so the next request is rejected, although either could have handled it. A limit
        above 1 tolerates an occasional error.

  - id: balance/passive-checks/stays-down
    habit: kept a server out after its timeout had expired
    correction: >-
      Passive checks take a server out only temporarily. When the time is up, the server gets real requests again.
    lesson: balance/health
    answers:
      - for: balance/balancer/fail-timeout
        let:
          order: each(i, 0..2, (position("A B C", state.Last_pick) + i) mod 3 + 1)
        each: item.options[where(i, order, state.Failures[i] = 0)[1]]
      - for: balance/balancer/ejection-ends
        each: ("down")
    refutation:
      scenario: |
        topic balance
        servers a b
        policy round-robin
        fail-timeout 10 s
        given b state=failed
        label a A
        label b B
      panels: [servers]
      before: >-
        Server B has just been marked down, but it already works again. We will wait until its 10 s fail timeout has
        passed, and then follow your rule.
      title: A working server is never used again
      run: |
        run 12 s
        decide request to=a
        decide request to=a
        decide request to=a
        decide request to=a
        expect active.a = 4 and active.b = 0 and state.b = well
      highlight: [b]
      after: >-
        Server A carries the whole load while server B sits idle. Without active checks, sending server B a request is
        the only way to learn that it has recovered.

  - id: balance/passive-checks/always-retries
    habit: retried a request that had no attempts left
    correction: Give up once a request has used all of its attempts. The first try counts as one of them.
    lesson: balance/health
    answers:
      - for: attempts-allowed
        header: next-tries none
      - for: [balance/balancer/passive-count, balance/balancer/retry-limit]
        when: correct.to = "none"
        let:
          order: each(i, 0..2, (position("A B C", state.Last_pick) + i) mod 3 + 1)
          tried: each(s, split(input.Servers_tried, ", "), position("A B C", s))
        items:
          to: item.options[flatten(without(order, tried), order)[1]]
    refutation:
      scenario: |
        topic balance
        servers a b c
        policy round-robin
        max-fails 1
        next-server on
        label a A
        label b B
        label c C
      setup: request
      panels: [servers]
      before: >-
        This load balancer follows your rule, and marks a server down after one failure. Request 1 triggers a bug, so
        it fails wherever it runs.
      title: One bad request takes out every server
      run: |
        fail 1
        fail 1
        fail 1
        request
        expect count(health.* = failed) = 3 and rejected = 1
      after: >-
        Request 1 gets all three servers marked down, so request 2 is rejected. A limit of two attempts would have
        spared server C.

  - id: balance/passive-checks/retries-same-server
    habit: retried a request on the server that had just failed it
    correction: Retry on the next server in the rotation that has not already failed this request.
    lesson: balance/health
    answers:
      - for: attempts-allowed
        let:
          lost: size(where(i, 0..total - 1, dead contains concat("S", i mod n + 1)))
        items:
          retries: lost * (tries - 1)
          errors: lost
      - for: balance/balancer/retry
        also: balance/balancer/passive-count
        when: correct.to != "none"
        items:
          to: node.sender
    refutation:
      scenario: |
        topic balance
        servers a b
        policy round-robin
        max-fails 0
        next-server on
        next-tries 2
        label a A
        label b B
      setup: |
        request
      panels: [servers]
      before: >-
        Server A is about to crash while handling request 1, which has one attempt left. By your rule, that attempt also
        goes to server A.
      title: Another server handles the retry
      run: |
        crash a
        expect retried = 1 and active.b = 1 and failed = 0
      highlight: [requests/b]
      after: >-
        The load balancer retries on server B, so the client sees no error. Server A is still down, so a second attempt
        there could only fail.

  - id: balance/passive-checks/exceed-limit
    habit: kept using a server that had reached the failure limit
    correction: Take a server out as soon as its failures reach the limit. The latest failure counts too.
    lesson: balance/health
    answers:
      - for: passive-picks
        header: max-fails ${limit + 1}
      - for: failures-after-ejection
        header: outlier ${k + 1}
      - for: [balance/balancer/passive-count, balance/balancer/retry]
        items:
          status: ("up")
      - for: balance/balancer/eject
        each: ("no")
      - also: balance/balancer/fail-timeout
        each: item.options[position("A B C", state.Last_pick) mod 3 + 1]
    refutation:
      scenario: |
        topic balance
        servers a b
        policy round-robin
        max-fails 2
        label a A
        label b B
      setup: |
        crash a
        request
        request
        expect failed = 1
      panels: [servers]
      before: >-
        Server A has crashed and failed one request, and the failure limit is 2. By your rule, it gets two more
        requests.
      title: The second failure takes the server out
      run: |
        request
        request
        request
        expect picks = a b a b b
        expect failed = 2 and health.a = failed
      highlight: [a]
      after: Request 3 fails and brings the count to the limit. Request 5 therefore skips server A and goes to server B.

  - id: balance/active-checks/one-failure
    habit: marked a server down as soon as a check failed
    correction: A server stays in rotation until its consecutive failed checks reach the unhealthy threshold.
    lesson: balance/health
    answers:
      - for: health-check-delay
        answer: next - crash
      - for: servers-in-rotation
        each: sum(each(t, 1..rise, bad[5 * (6 - t) + item.column])) = 0
      - for: balance/balancer/check-fall
        items:
          status: ("down")
    refutation:
      scenario: |
        topic balance
        servers a b
        policy round-robin
        fall 1
        label a A
        label b B
      panels: [servers]
      before: This load balancer follows your rule. Server B is about to restart, so it will miss a single check.
      title: A brief outage doubles the load
      run: |
        crash b
        check
        restart b
        request
        request
        request
        request
        expect health.b = checked-down and state.b = well and active.a = 4
      highlight: [b]
      after: >-
        Server B is running again but is out of rotation, so server A gets all four requests. Under your rule, one lost
        packet could have the same effect.

  - id: balance/active-checks/one-pass
    habit: brought a server back as soon as a check passed
    correction: A server stays out of rotation until its consecutive successful checks reach the healthy threshold.
    lesson: balance/health
    answers:
      - for: servers-in-rotation
        each: sum(each(t, 1..fall, bad[5 * (6 - t) + item.column])) < fall
      - for: balance/balancer/check-rise
        items:
          status: ("up")
    refutation:
      scenario: |
        topic balance
        servers a b
        policy round-robin
        max-fails 0
        rise 1
        given b state=checked-down condition=crashed
        label a A
        label b B
      panels: [servers]
      before: >-
        This load balancer follows your rule. Server B is out of rotation because it crashes soon after every restart.
      title: An unstable server gets traffic again
      run: |
        restart b
        check
        crash b
        request
        request
        request
        request
        expect health.b = up and failed = 2
      highlight: [b]
      after: >-
        Server B stays up just long enough to pass one check, and then two of four requests fail. Waiting for a second
        check would have kept it out.

  - id: balance/active-checks/running-total
    habit: counted checks that were not consecutive
    correction: Only consecutive checks count. One check with the opposite result resets the count to 0.
    lesson: balance/health
    answers:
      - for: servers-in-rotation
        # The check at which each server leaves, and the one at which it returns. 7 means never.
        let:
          fails: each(i, 1..5, where(t, 1..6, bad[5 * (t - 1) + i] = 1))
          leaves: each(f, fails, flatten(f, 7, 7, 7)[fall])
          returns: each(i, 1..5, flatten(where(t, without(1..6, fails[i]), t > leaves[i]), 7, 7, 7)[rise])
          up: each(i, 1..5, leaves[i] = 7 or (returns[i] < 7 and size(where(t, fails[i], t > returns[i])) < fall))
        each: up[item.column]
      - for: balance/balancer/check-reset
        items:
          count: if(input.Result = "pass", state.Failures_in_a_row, state.Passes_in_a_row)
    refutation:
      scenario: |
        topic balance
        servers a b
        policy round-robin
        fall 2
        label a A
        label b B
      panels: [servers]
      before: >-
        The unhealthy threshold is 2. Server B will fail a check, pass one, and fail another, so by your rule, it ends
        up out of rotation.
      title: Server B stays in rotation
      run: |
        crash b
        check
        restart b
        check
        crash b
        check
        restart b
        request
        request
        expect health.b = up and active.b = 1
      highlight: [requests/b]
      after: >-
        Server B never failed twice in a row, so it still gets its turn. If the count never reset, occasional failures
        would eventually take out every healthy server.

  - id: balance/active-checks/full-intervals
    habit: started the check interval at the time of the crash
    correction: >-
      Checks run on a fixed schedule. Detection takes the time until the next check, plus (threshold − 1) intervals.
    lesson: balance/health
    answers:
      - for: health-check-delay
        answer: fall * interval
    refutation:
      scenario: |
        topic balance
        servers a b
        policy round-robin
        health-check 5 s
        fall 2
        label a A
        label b B
      setup: |
        run 4 s
        crash b
      panels: [servers]
      before: >-
        Checks run every 5 s, and the unhealthy threshold is 2. Server B crashes at t = 4 s, so by your rule, it stays
        in rotation until t = 14 s.
      title: The crash is detected sooner
      run: |
        run until health.b = checked-down
        expect time = 10000
      highlight: [b]
      after: >-
        The checks at 5 s and 10 s fail, so detection takes only 1 + 5 = 6 s. Threshold × interval is the worst case,
        when a server crashes just after a check.

  - id: balance/active-checks/exceed-threshold
    habit: waited for one check more than the threshold
    correction: >-
      A server's status changes as soon as the count reaches the threshold. The first check in the streak counts as 1.
    lesson: balance/health
    answers:
      - for: health-check-delay
        answer: correct + interval
      - for: servers-in-rotation
        header: |
          fall ${fall + 1}
          rise ${rise + 1}
      - for: balance/balancer/check-fall
        items:
          status: ("up")
      - for: balance/balancer/check-rise
        items:
          status: ("down")
    refutation:
      scenario: |
        topic balance
        servers a b
        policy round-robin
        fall 2
        label a A
        label b B
      setup: |
        crash b
        check
        expect health.b = up
      panels: [servers]
      before: >-
        Server B has failed one check, and the unhealthy threshold is 2. By your rule, it stays in rotation after the
        next check.
      title: Two failed checks are enough
      run: |
        check
        request
        request
        expect health.b = checked-down and active.a = 2 and failed = 0
      highlight: [b]
      after: >-
        The second failed check takes server B out of rotation. Both new requests go to server A, and neither fails.

  - id: balance/active-checks/latest-check
    habit: judged each server by its latest check alone
    correction: A server keeps its status until enough checks in a row contradict it. Go through its checks in order.
    lesson: balance/health
    answers:
      - for: servers-in-rotation
        each: bad[25 + item.column] = 0
    refutation:
      scenario: |
        topic balance
        servers a b
        policy round-robin
        fall 2
        rise 2
        given b state=checked-down
        label a A
        label b B
      setup: |
        crash a
      panels: [servers]
      before: >-
        Both thresholds are 2. Server A is about to fail its first check, and server B is about to pass its first. By
        your rule, B replaces A in the rotation.
      title: One check changes neither status
      run: |
        check
        restart a
        request
        request
        expect health.a = up and health.b = checked-down and active.a = 2
      after: >-
        Server A restarts and gets both requests, while server B still needs a second successful check. The thresholds
        keep an unstable server from changing status at every check.

  - id: balance/safe-removal/no-ejection-limit
    habit: ejected more servers than the limit allows
    correction: If ejecting a server would exceed the ejection limit, it stays in rotation, however often it fails.
    lesson: balance/health
    answers:
      - for: failures-after-ejection
        answer: dead * k
      - for: balance/balancer/ejection-limit
        each: item.options[state.Its_earlier_ejections + 2]
    refutation:
      scenario: |
        topic balance
        servers a b
        policy round-robin
        max-fails 0
        outlier 2
        ejection-most 100 %
        label a A
        label b B
      setup: burst 4
      panels: [servers]
      before: >-
        This load balancer follows your rule, and ejects any server that fails twice in a row. A brief database outage
        is about to fail all four open requests.
      title: The whole pool is ejected
      run: |
        fail 1
        fail 2
        fail 3
        fail 4
        request
        expect count(health.* = ejected) = 2 and rejected = 1
      after: >-
        Neither server was at fault, but both are ejected, and the next request is rejected. A limit of 50% would have
        kept one of them in rotation.

  - id: balance/safe-removal/never-panics
    habit: skipped unhealthy servers in panic mode
    correction: >-
      When the share of healthy servers is below the panic threshold, the load balancer ignores health and uses them
      all.
    lesson: balance/health
    answers:
      - for: balance/balancer/panic
        let:
          order: each(i, 0..2, (position("A B C", state.Last_pick) + i) mod 3 + 1)
        each: item.options[where(i, order, state.Status[i] = "up")[1]]
    refutation:
      scenario: |
        topic balance
        servers a b c
        policy round-robin
        queue 2
        given b state=checked-down
        given c state=checked-down
        label a A
        label b B
        label c C
      panels: [servers]
      before: >-
        A faulty health check has marked two working servers down, and each server can hold three requests. This load
        balancer follows your rule.
      title: The last healthy server is overloaded
      run: |
        request
        request
        request
        request
        request
        request
        expect active.a = 3 and dropped.a = 3
      highlight: [a]
      after: Server A gets all six requests and drops three of them. In panic mode, each server would have received two.

  - id: balance/safe-removal/ends-open-requests
    habit: assumed that a removed server stops working at once
    correction: Removing a server from the pool stops only new requests. Its open requests stay there until they finish.
    lesson: balance/health
    answers:
      - for: draining-server
        answer: 0
    refutation:
      scenario: |
        topic balance
        servers a b
        policy round-robin
        label a A
        label b B
      setup: burst 4
      panels: [servers]
      before: We are about to remove server B from the pool. By your rule, it never completes its two open requests.
      title: The server drains without an error
      run: |
        down b
        request
        finish 2
        finish 4
        expect finished.b = 2 and active.b = 0 and failed = 0
      highlight: [b]
      after: >-
        Server B completes both requests while new traffic goes to server A. Only now is it safe to shut down server B.

  - id: balance/safe-removal/fixed-ejection-time
    habit: used the base time for a repeated ejection
    correction: >-
      Ejections get longer. The second lasts twice the base time, the third lasts three times the base time, and so on.
    lesson: balance/health
    answers:
      - for: balance/balancer/eject
        when: correct.eject != "no"
        each: state.Base_ejection_time
      - for: balance/balancer/ejection-ends
        each: if(input.Since_ejection[1] >= state.Base_ejection_time[1], "up", "down")
    refutation:
      scenario: |
        topic balance
        servers a b
        policy round-robin
        max-fails 0
        outlier 1
        ejection-time 10 s
        ejection-most 50 %
        given b condition=crashed
        label a A
        label b B
      setup: |
        burst 2
        run 10 s
        burst 2
        expect ejections.b = 2 and failed = 2
      panels: [servers]
      before: >-
        Server B has crashed and has just been ejected for the second time. Your rule brings it back after the base
        time, 10 s.
      title: Another request fails
      run: |
        run 10 s
        expect health.b = ejected
        decide sweep server=b status=up
        request
        request
        expect failed = 3
      highlight: [b]
      after: >-
        Server B returns 10 s early and fails a third request. With longer and longer ejections, a server that stays
        broken causes errors less and less often.

  - id: balance/safe-removal/ignores-status
    habit: sent a request to a server that was out of rotation
    correction: Outside panic mode, skip every server that is down or removed. If none is left, reject the request.
    lesson: balance/health
    answers:
      - for:
          - balance/balancer/no-server
          - balance/balancer/last-server
          - balance/balancer/skip-down
          - balance/balancer/fail-timeout
          - balance/balancer/panic
        each: item.options[position("A B C", state.Last_pick) mod 3 + 1]
      - for: balance/balancer/draining
        each: item.options[position(state.Open_requests, min(state.Open_requests))]
      - for: balance/balancer/ring-hash
        each: split(input.Clockwise, ", ")[1]
      - for: balance/balancer/source-hash
        when: state[1][input.Hash mod 3 + 1] = "down"
        each: item.options[input.Hash mod 3 + 1]
      - for: passive-picks
        each: concat("S", (start + item.column - 2) mod n + 1)
      - for: ring-picks
        each: shown[position(pool, picks[item.column])]
      - for: draining-server
        answer: min(open + more, fits)
    refutation:
      scenario: |
        topic balance
        servers a b
        policy round-robin
        max-fails 0
        given a state=checked-down condition=hangs
        given b state=down
        label a A
        label b B
      panels: [servers]
      before: >-
        Server A is down because it has hung, and server B has been removed for maintenance. Your rule uses both anyway.
      title: Neither request succeeds
      run: |
        decide request to=a
        decide request to=b
        crash b
        expect active.a = 1 and failed = 1 and finished = 0
      after: >-
        Request 1 is stuck at server A, and request 2 is lost when the operator shuts down server B. An immediate
        rejection would have let both clients retry safely.

  - id: balance/safe-removal/shutdown-waits
    habit: expected every open request to finish before a shutdown
    correction: >-
      Draining takes as long as the open requests need. If you shut the server down sooner, the unfinished requests
      fail.
    lesson: balance/health
    answers:
      - for: draining-server
        answer: open
    refutation:
      scenario: |
        topic balance
        servers a b
        policy round-robin
        service 2 s
        label a A
        label b B
      setup: |
        burst 6
        down b
      panels: [servers]
      before: >-
        Server B has been removed with three open requests, which take 2 s each. We will shut it down after 3 s. By your
        rule, it completes all three.
      title: Two requests are lost
      run: |
        run 3 s
        crash b
        expect finished.b = 1 and failed = 2
      highlight: [b]
      after: Server B completes only one request before the shutdown. It needed 3 × 2 = 6 s to drain.

  - id: balance/debugging/intended-behavior
    habit: answered as if the code had no bug
    correction: >-
      Trace what the code does, not what it is meant to do. A small change to the scores can change the shares.
    lesson: balance/short-version
    answers:
      - for: wrong-weight
        commands: flaw own-weight off
      - for: score-resets
        answer: k * w[x]
    refutation:
      scenario: |
        topic balance
        servers a:3 b:2 c:1
        policy smooth-weighted-round-robin
        flaw own-weight on
        label a A
        label b B
        label c C
      panels: [servers]
      before: >-
        This load balancer subtracts the chosen server's own weight instead of the total. If the bug were harmless,
        weights 3, 2 and 1 would split six requests in the same ratio.
      title: The bug changes the shares
      run: |
        request
        request
        request
        request
        request
        request
        expect picks.a = 4 and picks.c = 0 and failed = 0
      after: >-
        Server A gets four requests, and server C gets none. Nothing fails, so the bug is easy to miss unless a test
        checks the exact shares.

  - id: balance/debugging/gives-up-early
    habit: rejected a request although a server was available
    correction: If the next server is down, keep looking. Reject a request only when no server is available.
    lesson: balance/short-version
    answers:
      - for: [balance/balancer/last-server, balance/balancer/skip-down]
        each: ("none")
      - for: [balance/balancer/fail-timeout, balance/balancer/panic]
        when: position("A B C", correct.to) != position("A B C", state.Last_pick) mod 3 + 1
        each: ("none")
    refutation:
      scenario: |
        topic balance
        servers a b c
        policy round-robin
        given a state=checked-down condition=crashed
        given b state=checked-down condition=crashed
        label a A
        label b B
        label c C
      panels: [servers]
      before: It is server A's turn, but servers A and B are both down. By your rule, the next request is rejected.
      title: One available server is enough
      run: |
        request
        expect active.c = 1 and rejected = 0
      highlight: [requests/c]
      after: >-
        The load balancer skips both servers and picks server C. Giving up sooner would turn away clients that a healthy
        server could have served.

  - id: balance/sticky-sessions/mod-keeps-clients
    habit: treated hash mod N like consistent hashing
    correction: With hash mod N, removing a server changes N for every client, so most clients move.
    lesson: balance/hashing
    answers:
      - for: sessions-that-stay
        answer: where(i, 1..4, h[i] mod n = n - 1)
      - for: balance/balancer/source-hash
        when: state[1] contains "down"
        each: item.options[where(i, each(j, 0..1, (input.Hash + j) mod 3 + 1), state.Status[i] = "up")[1]]
    refutation:
      scenario: |
        topic balance
        servers a b c d
        policy source-hash
        label a A
        label b B
        label c C
        label d D
      setup: |
        request ann
        request bob
        request cat
        request dan
        expect picks = b b a b
      panels: [moves]
      before: None of these four clients uses server D. By your rule, removing it moves nobody.
      title: All four clients move
      run: |
        down d
        request ann
        request bob
        request cat
        request dan
        expect picks = b b a b a c c a
      after: >-
        Hash mod 4 becomes hash mod 3, which sends each of these clients to a server that lacks its session. A hash ring
        would move only the clients of the removed server.

  - id: balance/sticky-sessions/everyone-moves
    habit: moved every client when the pool changed
    correction: >-
      On a hash ring, only a removed server's clients move. With hash mod N, a client stays if its remainder is the
      same.
    lesson: balance/hashing
    answers:
      - for: sessions-that-stay
        answer: 1..4
      - for: ring-picks
        each: >-
          without(split(previous[item.number - 1], ", "),
          each(s, flatten(removed, picks[item.column]), shown[position(pool, s)]))[1]
      - for: balance/balancer/ring-hash
        when: state[1] contains "down"
        let:
          ring: split(input.Clockwise, ", ")
        each: where(s, ring, s != ring[1] and state.Status[position("A B C", s)] = "up")[1]
    refutation:
      scenario: |
        topic balance
        servers a b c d
        policy ring-hash
        label a A
        label b B
        label c C
        label d D
      setup: |
        request ann
        request bob
        request cat
        request dan
      panels: [moves]
      before: A hash ring assigns these four clients to servers. By your rule, removing server D moves all of them.
      title: Only one client moves
      run: |
        down d
        request ann
        request bob
        request cat
        request dan
        expect picks = c d b a c c b a
      after: >-
        Only `bob` was on server D, and he moves to server C. The other three clients keep their servers and their
        sessions.

  - id: balance/sticky-sessions/follows-load
    habit: chose the least busy server instead of using the hash
    correction: >-
      The client's hash decides, even if another server is less busy. Only a load bound makes it skip a full server.
    lesson: balance/hashing
    answers:
      - for: [balance/balancer/source-hash, balance/balancer/ring-hash, balance/balancer/bounded-hash]
        let:
          pool: where(i, 1..3, state[1][i] != "down")
          loads: each(i, pool, state.Open_requests[i])
        each: >-
          if(state.Open_requests[position("A B C", correct.to)] = min(loads), correct.to,
          item.options[pool[position(loads, min(loads))]])
    refutation:
      scenario: |
        topic balance
        servers a b c
        policy source-hash
        label a A
        label b B
        label c C
      setup: |
        request ann
        expect picks = a
      panels: [servers]
      before: >-
        Client `ann` hashes to server A, which stores her shopping cart. We will route her next two requests by your
        rule.
      title: The session is no longer sticky
      run: |
        decide request client=ann to=b
        decide request client=ann to=c
        expect picks = a b c
      highlight: [requests/b, requests/c]
      after: >-
        Her requests reach servers B and C, and neither has her cart. Hashing accepts an uneven load in order to keep
        each client on one server.

  - id: balance/sticky-sessions/ignores-bound
    habit: followed the hash to a server that was full
    correction: With bounded loads, skip any server that has reached its limit, and continue clockwise.
    lesson: balance/hashing
    answers:
      - for: balance/balancer/bounded-hash
        each: split(input.Clockwise, ", ")[1]
    refutation:
      scenario: |
        topic balance
        servers a b c
        policy ring-hash
        label a A
        label b B
        label c C
      panels: [servers]
      before: >-
        This load balancer follows your rule, and relies on the hash alone. One busy client is about to send five
        requests.
      title: One client overloads a server
      run: |
        request ann
        request ann
        request ann
        request ann
        request ann
        expect active.c = 5
      highlight: [requests/c]
      after: >-
        Server C gets all five, because a hash spreads clients rather than requests. A bound of 1.25 would have limited
        it to three (1.25 × 5/3, rounded up).

  - id: balance/sticky-sessions/next-in-list
    habit: moved a client to the next server in alphabetical order
    correction: >-
      Continue clockwise from the client's hash. The order on the ring has nothing to do with the servers' names.
    lesson: balance/hashing
    answers:
      - for: ring-picks
        each: >-
          shown[position(pool,
          without(each(j, 0..2, pool[(position(pool, picks[item.column]) + j - 1) mod 5 + 1]), removed)[1])]
      - also: balance/balancer/ring-hash
        let:
          home: position("A B C", split(input.Clockwise, ", ")[1])
        each: item.options[if(state[1][home] = "down", home mod 3 + 1, home)]
    refutation:
      scenario: |
        topic balance
        servers a b c d e
        policy ring-hash
        label a A
        label b B
        label c C
        label d D
        label e E
      setup: |
        request cat
        request eva
        expect picks = b b
      panels: [moves]
      before: Clients `cat` and `eva` both use server B. By your rule, removing it sends both to server C.
      title: The clients move to different servers
      run: |
        down b
        request cat
        request eva
        expect picks = b b e c
      after: >-
        Client `cat` moves to server E, and `eva` moves to server C. Each server has many points on the ring, so its
        clients do not all move to one neighbor.
