# See core/practice/README.md.
added-sources: [conflicting-reports, counting-promises, chosen-and-known]
rules:
  - id: paxos/two-phases/wait-for-all
    habit: waited for more acceptors than a majority
    correction: Each phase needs only a majority of the acceptors, because any two majorities intersect.
    lesson: paxos/one-proposer
    answers:
      - for: ballot-timing
        each: (item.number + 1) * base * max(factors)
      - for: counting-promises
        answer: position(counts, size(running))
      - for: chosen-and-known
        each: if(item.column = 1, accepted, replies)[item.row] = n
      - for: counting-acceptances
        each: if(item.column = 3, "no", item.answer)
      - for: [paxos/proposer/own-value, paxos/proposer/adopt, paxos/proposer/highest, paxos/proposer/chosen]
        items:
          next: ("Wait")
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        proposers 1
        flaw waits-for-all
      setup: |
        crash A3
      panels: [cluster]
      before: P1 follows your rule instead and waits for every promise. A3 has crashed, but to P1 it only looks slow.
      title: One crash blocks the cluster
      run: |
        propose P1 x
        settle
        expect P1.promises = "A1 A2" and P1.phase = preparing
        expect chosen = none
      highlight: [proposal/P1]
      after: A1 and A2 have promised, and they could choose x on their own. P1 keeps waiting for A3, so nothing is chosen.

  - id: paxos/two-phases/first-promise
    habit: started phase 2 without waiting for a quorum
    correction: A proposer needs promises from a majority before it sends Accept. With fewer, it can miss a chosen value.
    lesson: paxos/one-proposer
    answers:
      - for: ballot-timing
        let:
          start: 2 * base * min(each(i, running, factors[i]))
        each: start + (item.number - 1) * delay
      - for: counting-promises
        answer: 1
      - for: paxos/proposer/wait
        also: [paxos/proposer/duplicate, paxos/proposer/old-promise]
        let:
          best: if(input.accepted = "none", state.highest_report, input.accepted)
        items:
          next: concat("Accept ", if(best = "none", state.own_value, split(best, " ")[1]))
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        flaw disjoint-quorums
        quorum1 1
        given A1 accepted=1.P1=x
        given A2 accepted=1.P1=x
      panels: [cluster]
      before: A1 and A2 have chosen x. P2 wants y, and it will send Accept as soon as one promise arrives.
      title: Two values are chosen
      run: |
        propose P2 y
        drop prepare P2->A1
        drop prepare P2->A2
        deliver prepare P2->A3
        deliver promise A3->P2
        drop accept P2->A1
        deliver accept P2->A2
        deliver accept P2->A3
        expect chosen = "x y"
        expect broken contains agreement
      highlight: [chosen/first]
      after: >-
        The first promise comes from A3, which has never heard of x, so P2 gets y chosen too. A second promise would
        have reported x.

  - id: paxos/two-phases/every-message
    habit: counted a duplicate or outdated reply
    correction: >-
      A reply counts only for the ballot that it names, and each acceptor counts only once toward a quorum.
    lesson: paxos/one-proposer
    answers:
      - for: counting-promises
        answer: quorum
      - also: paxos/proposer/duplicate
        let:
          best: if(input.accepted = "none", state.highest_report, input.accepted)
        items:
          next: concat("Accept ", if(best = "none", state.own_value, split(best, " ")[1]))
      - for: paxos/proposer/old-promise
        let:
          best: if(input.accepted = "none", state.highest_report, input.accepted)
        items:
          counted: item.options[2]
          next: concat("Accept ", if(best = "none", state.own_value, split(best, " ")[1]))
      - for: paxos/proposer/old-reject
        items:
          next: ("Abandon")
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        given A1 accepted=1.P1=x
        given A2 accepted=1.P1=x
      setup: |
        propose P2 y
        drop prepare P2->A1
        drop prepare P2->A2
        deliver prepare P2->A3
        duplicate promise A3->P2
      panels: [cluster]
      before: >-
        A1 and A2 have chosen x. P2 wants y and counts every message. Only A3 has promised, but the network has
        duplicated its reply.
      title: Two values are chosen
      run: |
        deliver promise A3->P2
        decide P2 5 value=y next=accept
        drop accept P2->A1
        deliver accept P2->A2
        deliver accept P2->A3
        expect chosen = "x y"
        expect broken contains agreement
      highlight: [chosen/first]
      after: >-
        P2 mistakes two messages from A3 for a quorum and gets y chosen too. A real quorum would include A1 or A2, which
        would have reported x.

  - id: paxos/two-phases/running-majority
    habit: left crashed acceptors out when sizing a quorum
    correction: >-
      Quorum sizes depend on all the acceptors, including crashed ones. A crashed acceptor may hold a chosen value.
    lesson: paxos/one-proposer
    answers:
      - for: counting-promises
        answer: position(counts, floor(size(running) / 2) + 1)
      - for: quorum-sizes
        each: if(item.column = 1, q1[item.row] + q2[item.row] > n - down, item.answer)
      - for: flexible-quorums
        answer: n - down - max(q1 - down, q2)
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        acceptors 5
        flaw disjoint-quorums
        quorum1 2
        given A1 accepted=1.P1=x
        given A2 accepted=1.P1=x
        given A3 accepted=1.P1=x
      setup: |
        crash A1
        crash A2
      panels: [cluster]
      before: >-
        A1, A2, and A3 chose x, and then A1 and A2 crashed. P2 wants y, and it will settle for promises from two of the
        three running acceptors.
      title: Two values are chosen
      run: |
        propose P2 y
        drop prepare P2->A1
        drop prepare P2->A2
        drop prepare P2->A3
        deliver prepare P2->A4
        deliver prepare P2->A5
        deliver promise A4->P2
        deliver promise A5->P2
        drop accept P2->A1
        drop accept P2->A2
        deliver accept P2->A3
        deliver accept P2->A4
        deliver accept P2->A5
        expect chosen = "x y"
        expect broken contains agreement
      highlight: [chosen/first]
      after: >-
        A4 and A5 have nothing to report, so P2 gets y chosen too. Waiting for three of the five would have forced P2 to
        hear about x from A3.

  - id: paxos/two-phases/one-way
    habit: counted one message delay for each phase
    correction: Each phase takes a round trip, because the proposer must wait for the replies.
    lesson: paxos/one-proposer
    answers:
      - for: ballot-timing
        each: min(item.number, 2) * delay
      - for: leader-timing
        answer: (k + 1) * delay
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        proposers 1
      panels: [space-time]
      before: Every message takes 10 ms, so by your rule P1 finishes both phases in 20 ms.
      title: Two phases take four message delays
      run: |
        propose P1 x
        run until P1.phase = accepting
        expect time = 20
        run until chosen = x
        expect time = 30
        run until P1.phase = done
        expect time = 40
      after: >-
        At 20 ms, P1 has only just received its promises. The acceptors choose x at 30 ms, and P1 finds out at 40 ms.

  - id: paxos/chosen/promises-choose
    habit: treated promises as acceptances
    correction: A promise only rules out lower ballots. A value is chosen when a majority accepts it in phase 2.
    lesson: paxos/one-proposer
    answers:
      - for: chosen-and-known
        each: ("yes")
      - for: counting-acceptances
        each: if(item.column = 3, "yes", item.answer)
      - for: ballot-timing
        items:
          chosen: 2 * delay
          known: 2 * delay
      - for: paxos/proposer/late-promise
        also: [paxos/proposer/not-chosen, paxos/proposer/old-accepted]
        items:
          next: reverse(item.options)[1]
      - for: preemption
        answer: 1
      - for: competing-ballots
        items:
          chosen: values[turns[1]]
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
      setup: |
        propose P1 x
        drop prepare P1->A3
        deliver prepare P1->A1
        deliver prepare P1->A2
        deliver promise A1->P1
        deliver promise A2->P1
        expect P1.phase = accepting
      panels: [cluster]
      before: >-
        P1 wants x and has promises from a majority, so by your rule x is chosen. Its Accept requests are about to be
        lost.
      title: A different value is chosen
      run: |
        drop accept P1->A1
        drop accept P1->A2
        drop accept P1->A3
        propose P2 y
        drop prepare P2->A3
        deliver prepare P2->A1
        deliver prepare P2->A2
        deliver promise A1->P2
        deliver promise A2->P2
        drop accept P2->A3
        deliver accept P2->A1
        deliver accept P2->A2
        expect chosen = y and broken = none
      highlight: [chosen/first]
      after: >-
        The same two acceptors promise a higher ballot and choose y. They never even saw x, because a Prepare request
        carries no value.

  - id: paxos/chosen/must-be-known
    habit: called a value chosen only once the proposer knew
    correction: A value is chosen the moment a majority has accepted it in one ballot, even if no server knows that yet.
    lesson: paxos/one-proposer
    answers:
      - for: chosen-and-known
        each: replies[item.row] >= quorum
      - for: counting-acceptances
        each: if(item.column = 3, "no", item.answer)
      - for: ballot-timing
        items:
          chosen: 4 * delay
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
      setup: |
        propose P1 x
        drop prepare P1->A3
        deliver prepare P1->A1
        deliver prepare P1->A2
        deliver promise A1->P1
        deliver promise A2->P1
        drop accept P1->A3
        deliver accept P1->A1
        deliver accept P1->A2
        drop accepted A1->P1
        drop accepted A2->P1
      panels: [cluster]
      before: >-
        A1 and A2 have accepted x, but both replies were lost. By your rule, the decision is still open, and P2 could
        get y chosen.
      title: The decision was already final
      run: |
        propose P2 y
        drop prepare P2->A1
        deliver prepare P2->A2
        deliver prepare P2->A3
        deliver promise A2->P2
        deliver promise A3->P2
        drop accept P2->A1
        deliver accept P2->A2
        deliver accept P2->A3
        expect P2.value = x and chosen = x and P1.phase != done
      highlight: [proposal/P2]
      after: >-
        P1 never finds out, but P2 still has to adopt x. Every majority includes A1 or A2, so no later ballot can carry
        another value.

  - id: paxos/chosen/mixed-ballots
    habit: added up acceptances from different ballots
    correction: A majority must accept the value in the same ballot. Acceptances from different ballots do not add up.
    lesson: paxos/later-adopts
    answers:
      - for: counting-acceptances
        each: if(item.column = 3, size(unique(flatten(old, without(first(order, item.row), higher)))) >= 3, item.answer)
      - for: paxos/proposer/old-accepted
        each: item.options[2]
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        given A1 promised=2.P1 accepted=1.P1=x
        given A2 accepted=1.P2=y
        given A3 accepted=2.P1=x
      panels: [cluster]
      before: >-
        A1 holds x from ballot 1.P1, and A3 holds x from 2.P1, so by your rule x is chosen. In between, A2 accepted y in
        1.P2.
      title: A different value is chosen
      run: |
        expect chosen = none
        propose P2 y
        drop prepare P2->A3
        deliver prepare P2->A1
        deliver prepare P2->A2
        deliver promise A1->P2
        deliver promise A2->P2
        drop accept P2->A3
        deliver accept P2->A1
        deliver accept P2->A2
        expect chosen = y and broken = none
      highlight: [chosen/first]
      after: >-
        P2 hears from A1 and A2. Their highest report is y, so P2 correctly gets y chosen. Any client that had been told
        x would now have the wrong answer.

  - id: paxos/chosen/one-acceptance
    habit: called a value chosen after too few acceptances
    correction: >-
      Accepted does not mean chosen. Until a majority has accepted a value, a higher ballot can choose another one.
    lesson: paxos/later-adopts
    answers:
      - for: chosen-and-known
        each: if(item.column = 1, accepted, replies)[item.row] >= 1
      - for: counting-acceptances
        each: if(item.column = 3, size(without(first(order, item.row), higher)) >= 1, item.answer)
      - also: [paxos/proposer/not-chosen, paxos/proposer/old-accepted]
        items:
          next: item.options[2]
      - for: ballot-timing
        each: 2 * delay + (item.number - 1) * base * min(each(i, running, factors[i]))
      - for: faulty-proposer
        items:
          violated: ("yes")
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        given A1 accepted=1.P1=x
        given A2 promised=1.P1
      panels: [cluster]
      before: Only A1 has accepted x, which by your rule settles the decision. P2 wants y.
      title: A different value is chosen
      run: |
        propose P2 y
        drop prepare P2->A1
        deliver prepare P2->A2
        deliver prepare P2->A3
        deliver promise A2->P2
        deliver promise A3->P2
        deliver accept P2->A1
        deliver accept P2->A2
        deliver accept P2->A3
        expect chosen = y and A1.accepted = 1.P2=y and broken = none
      highlight: [registers/A1]
      after: A2 and A3 have nothing to report, so P2 is free to propose y. Even A1 accepts y, and no trace of x remains.

  - id: paxos/chosen/known-at-once
    habit: assumed that the proposer learns the result instantly
    correction: A proposer knows that its value is chosen only after Accepted replies from a majority have reached it.
    lesson: paxos/one-proposer
    answers:
      - for: chosen-and-known
        each: accepted[item.row] >= quorum
      - for: ballot-timing
        items:
          known: 3 * delay
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        proposers 1
      setup: |
        propose P1 x
        drop prepare P1->A3
        deliver prepare P1->A1
        deliver prepare P1->A2
        deliver promise A1->P1
        deliver promise A2->P1
        drop accept P1->A3
      panels: [cluster]
      before: A1 and A2 are about to accept x. By your rule, P1 knows the result as soon as they do.
      title: P1 does not know that x is chosen
      run: |
        deliver accept P1->A1
        deliver accept P1->A2
        drop accepted A1->P1
        drop accepted A2->P1
        expect chosen = x and P1.phase = accepting
      highlight: [proposal/P1]
      after: >-
        Both replies are lost, so P1 is still waiting. It cannot tell this run from one in which its requests never
        arrived.

  - id: paxos/select-value/own-value
    habit: kept the proposer's own value despite a report
    correction: If any promise reports a value, the proposer must adopt the one with the highest ballot.
    lesson: paxos/later-adopts
    answers:
      - for: conflicting-reports
        answer: 4
      - for: value-selection
        answer: 1
      - for: quorum-values
        each: ("w")
      - for: [paxos/proposer/adopt, paxos/proposer/highest]
        items:
          next: concat("Accept ", state.own_value)
      - for: preemption
        when: wins
        answer: 4
      - for: competing-ballots
        items:
          chosen: ("z")
      - for: faulty-proposer
        each: (["x", "y", "z", "yes"][item.number])
      - for: recovered-log
        each: if(item.row = 1, "w", "none")
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        flaw ignores-promises
        given A1 accepted=1.P1=x
        given A2 accepted=1.P1=x
      panels: [cluster]
      before: A1 and A2 have chosen x. P2 wants y and follows your rule instead.
      title: Two values are chosen
      run: |
        propose P2 y
        drop prepare P2->A1
        deliver prepare P2->A2
        deliver prepare P2->A3
        deliver promise A2->P2
        deliver promise A3->P2
        drop accept P2->A1
        deliver accept P2->A2
        deliver accept P2->A3
        expect chosen = "x y"
        expect broken contains agreement
      highlight: [chosen/first]
      after: >-
        A2 reports x, but P2 sends y anyway, and y is chosen too. Acceptors check only the ballot, so protecting a
        chosen value is up to the proposer.

  - id: paxos/select-value/single-report
    habit: discarded a value that only one acceptor reported
    correction: One report is enough. The value may have been chosen with the help of acceptors that did not reply.
    lesson: paxos/later-adopts
    answers:
      - for: filling-gaps
        answer: max(reported) - size(where(s, two, three contains s))
      - for: recovered-log
        each: if((old contains item.row) != (new contains item.row), "no-op", item.answer)
      - for: quorum-values
        let:
          reports: >-
            each(r, 1..4, without(each(c, where(i, sheet.items, i.row = r and i.given), split(c.answer, " ")[1]),
            ["none"]))
          repeated: each(row, reports, where(v, row, size(row) - size(without(row, v)) > 1))
        each: flatten(repeated[item.row], "w")[1]
      - also: value-selection
        let:
          heard: without(each(i, quorum, rounds[i]), 0)
        answer: >-
          position(unique(without(rounds, 0)), flatten(where(r, heard, size(heard) - size(without(heard, r)) > 1),
          0)[1]) + 1
      - also: [paxos/proposer/adopt, paxos/proposer/highest]
        items:
          next: concat("Accept ", state.own_value)
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        flaw ignores-promises
        given A1 accepted=1.P1=x
        given A2 accepted=1.P1=x
      panels: [cluster]
      before: A1 and A2 have chosen x. P2 wants y, and will hear about x from only one acceptor. It follows your rule.
      title: Two values are chosen
      run: |
        propose P2 y
        drop prepare P2->A1
        deliver prepare P2->A2
        deliver prepare P2->A3
        deliver promise A2->P2
        deliver promise A3->P2
        drop accept P2->A1
        deliver accept P2->A2
        deliver accept P2->A3
        expect chosen = "x y"
        expect broken contains agreement
      highlight: [chosen/first]
      after: >-
        P2 dismisses A2's report and sends y, which is chosen too. Two quorums may share only one acceptor, so a single
        report can be the only trace of a chosen value.

  - id: paxos/select-value/lowest-ballot
    habit: adopted the report with the lowest ballot
    correction: >-
      The report with the highest ballot wins. If an older value had been chosen, that ballot would carry it too.
    lesson: paxos/later-adopts
    answers:
      - for: conflicting-reports
        answer: 1
      - for: value-selection
        when: top > 0
        answer: position(unique(without(rounds, 0)), min(without(each(i, quorum, rounds[i]), 0))) + 1
      - for: quorum-values
        let:
          reports: >-
            each(r, 1..4, without(each(c, where(i, sheet.items, i.row = r and i.given), split(c.answer, " ")[1]),
            ["none"]))
        each: flatten(where(v, values, reports[item.row] contains v), "w")[1]
      - also: paxos/proposer/highest
        let:
          lower: if(correct.report = input.accepted, state.highest_report, input.accepted)
        items:
          next: concat("Accept ", split(lower, " ")[1])
      - for: recovered-log
        each: if(old contains item.row, commands[position(old, item.row)], item.answer)
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        given A1 accepted=1.P1=x
        given A2 accepted=1.P2=y
        given A3 accepted=1.P2=y
      panels: [cluster]
      before: >-
        A2 and A3 have chosen y, while A1 still holds x from a failed ballot. P1 will retry and follow your rule
        instead.
      title: The older value is chosen too
      run: |
        propose P1 x
        drop prepare P1->A3
        deliver prepare P1->A2
        deliver promise A2->P1
        deliver prepare P1->A1
        decide P1 5 counted=A1+A2 report=1.P1=x value=x next=accept
        drop accept P1->A3
        deliver accept P1->A1
        deliver accept P1->A2
        expect chosen = "y x"
        expect broken contains agreement
      highlight: [chosen/first]
      after: >-
        P1 hears both values and prefers x, which was proposed first but never reached a majority. Now two values are
        chosen.

  - id: paxos/select-value/most-common
    habit: adopted the value that was reported most often
    correction: Reports are not votes. The report with the highest ballot wins, even if it is outnumbered.
    lesson: paxos/later-adopts
    answers:
      - for: conflicting-reports
        answer: 2
      - for: quorum-values
        let:
          reports: >-
            each(r, 1..4, without(each(c, where(i, sheet.items, i.row = r and i.given), split(c.answer, " ")[1]),
            ["none"]))
          repeated: each(row, reports, where(v, row, size(row) - size(without(row, v)) > 1))
        each: flatten(repeated[item.row], item.answer)[1]
      # If this round has already counted two promises, both of them reported the older value.
      - also: paxos/proposer/highest
        when: size(split(state.promises, ",")) = 2
        items:
          next: concat("Accept ", split(state.highest_report, " ")[1])
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        acceptors 5
        flaw most-reports-win
        given A1 accepted=1.P1=x
        given A2 accepted=1.P1=x
        given A3 accepted=1.P2=y
        given A4 accepted=1.P2=y
        given A5 accepted=1.P2=y
      panels: [cluster]
      before: >-
        A3, A4, and A5 have chosen y, while A1 and A2 still hold x from a failed ballot. P1 will retry and follow your
        rule instead.
      title: An old value outvotes the chosen one
      run: |
        propose P1 x
        drop prepare P1->A4
        drop prepare P1->A5
        deliver prepare P1->A1
        deliver prepare P1->A2
        deliver prepare P1->A3
        deliver promise A1->P1
        deliver promise A2->P1
        deliver promise A3->P1
        drop accept P1->A4
        drop accept P1->A5
        deliver accept P1->A1
        deliver accept P1->A2
        deliver accept P1->A3
        expect chosen = "y x"
        expect broken contains agreement
      highlight: [chosen/first]
      after: >-
        P1 hears x twice and y once, so it gets x chosen too. Two quorums may share just one acceptor, so the chosen
        value may be reported only once.

  - id: paxos/select-value/last-report
    habit: adopted the value that was reported last
    correction: >-
      The order of the promises does not matter. A proposer adopts the highest-ballot report in its quorum and keeps
      that value for the whole ballot.
    lesson: paxos/later-adopts
    answers:
      - also: conflicting-reports
        answer: rounds[4]
      - for: value-selection
        when: top > 0
        answer: position(unique(without(rounds, 0)), reverse(without(each(i, quorum, rounds[i]), 0))[1]) + 1
      - for: quorum-values
        let:
          reports: >-
            each(r, 1..4, without(each(c, where(i, sheet.items, i.row = r and i.given), split(c.answer, " ")[1]),
            ["none"]))
        each: reverse(flatten("w", reports[item.row]))[1]
      - for: [paxos/proposer/highest, paxos/proposer/late-promise]
        items:
          report: input.accepted
          next: concat("Accept ", split(input.accepted, " ")[1])
      - for: recovered-log
        when: sides[1] = 2
        each: if(old contains item.row, commands[position(old, item.row)], item.answer)
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        given A1 accepted=1.P1=x
        given A2 accepted=1.P2=y
        given A3 accepted=1.P2=y
      panels: [cluster]
      before: >-
        A2 and A3 have chosen y, while A1 still holds x from a failed ballot. P1 will retry and follow your rule
        instead.
      title: A slow reply revives an old value
      run: |
        propose P1 x
        drop prepare P1->A3
        deliver prepare P1->A2
        deliver promise A2->P1
        deliver prepare P1->A1
        decide P1 5 counted=A1+A2 report=1.P1=x value=x next=accept
        drop accept P1->A3
        deliver accept P1->A1
        deliver accept P1->A2
        expect chosen = "y x"
        expect broken contains agreement
      highlight: [chosen/first]
      after: >-
        A1's promise happens to arrive last, so P1 gets x chosen too. Only the ballots could have told P1 that y was
        newer.

  - id: paxos/select-value/outside-quorum
    habit: used a value that no promise had reported
    correction: A proposer knows only what its promises report. A value on any other acceptor does not constrain it.
    lesson: paxos/later-adopts
    answers:
      - for: value-selection
        answer: position(unique(without(rounds, 0)), max(rounds)) + 1
      - for: quorum-values
        each: values[max(rounds)]
      - for: filling-gaps
        answer: max(all) - size(all)
      - for: faulty-proposer
        each: if(item.number = 4, "yes", if(item.number + 1 >= faulty, values[faulty], "w"))
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        given A1 accepted=1.P1=x
        given A2 promised=1.P1
      panels: [cluster]
      before: >-
        A1 holds the only accepted value, so by your rule P2 must propose x. P2 wants y, and its requests will reach
        only A2 and A3.
      title: P2 never hears of x
      run: |
        propose P2 y
        drop prepare P2->A1
        deliver prepare P2->A2
        deliver prepare P2->A3
        deliver promise A2->P2
        deliver promise A3->P2
        drop accept P2->A1
        deliver accept P2->A2
        deliver accept P2->A3
        expect chosen = y and broken = none
      highlight: [proposal/P2]
      after: >-
        Neither promise reports a value, so P2 gets y chosen. That is safe: if x had been chosen, A2 or A3 would have
        reported it.

  - id: paxos/select-value/first-report
    habit: adopted the value that was reported first
    correction: >-
      The order of the promises does not matter. Compare all the reports in the quorum, and adopt the one with the
      highest ballot.
    lesson: paxos/later-adopts
    answers:
      - also: conflicting-reports
        answer: rounds[1]
      - also: value-selection
        when: top > 0
        answer: position(unique(without(rounds, 0)), without(each(i, quorum, rounds[i]), 0)[1]) + 1
      - for: quorum-values
        let:
          reports: >-
            each(r, 1..4, without(each(c, where(i, sheet.items, i.row = r and i.given), split(c.answer, " ")[1]),
            ["none"]))
        each: flatten(reports[item.row], "w")[1]
      - for: paxos/proposer/highest
        items:
          report: state.highest_report
          next: concat("Accept ", split(state.highest_report, " ")[1])
      - for: recovered-log
        when: sides[1] = 1
        each: if(old contains item.row, commands[position(old, item.row)], item.answer)
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        given A1 accepted=1.P1=x
        given A2 accepted=1.P2=y
        given A3 accepted=1.P2=y
      panels: [cluster]
      before: >-
        A2 and A3 have chosen y, while A1 still holds x from a failed ballot. P1 will retry and follow your rule
        instead.
      title: A fast reply revives an old value
      run: |
        propose P1 x
        drop prepare P1->A3
        deliver prepare P1->A1
        deliver promise A1->P1
        deliver prepare P1->A2
        decide P1 5 counted=A1+A2 report=1.P1=x value=x next=accept
        drop accept P1->A3
        deliver accept P1->A1
        deliver accept P1->A2
        expect chosen = "y x"
        expect broken contains agreement
      highlight: [chosen/first]
      after: A1's promise happens to arrive first, so P1 ignores A2's report of y. Now x is chosen too.

  - id: paxos/acceptor-state/first-value-stays
    habit: refused to replace an acceptor's accepted value
    correction: >-
      An acceptor accepts any proposal that is not below its promise, even if it has already accepted a different value.
    lesson: paxos/later-adopts
    answers:
      - for: acceptor-rules
        let:
          kept: flatten(where(i, accepts, ranks[i] = max(first(ranks, i))), 0)[1]
          heard: without(1..5, without(accepts, kept))
          taken: where(i, heard, ranks[i] = max(each(j, where(k, heard, k <= i), ranks[j])))
        answer: reverse(flatten(4, where(k, 1..3, taken contains accepts[k])))[1]
      - for: acceptor-trace
        let:
          kept: flatten(where(i, accepts, ranks[i] = max(first(ranks, i))), 0)[1]
          heard: without(1..5, without(accepts, kept))
          taken: where(i, heard, ranks[i] = max(each(j, where(k, heard, k <= i), ranks[j])))
        each: >-
          if(not (taken contains item.row - 1), previous[item.number - 2], if(item.column = 1, ballots[item.row - 1],
          if(accepts contains item.row - 1, concat(["x", "y", "z"][position(accepts, item.row - 1)], " (",
          ballots[item.row - 1], ")"), previous[item.number - 2])))
      - for: granted-requests
        let:
          kept: flatten(where(i, accepts, ranks[i] = max(first(ranks, i))), 0)[1]
          heard: without(1..6, without(accepts, kept))
          taken: where(i, heard, ranks[i] = max(each(j, where(k, heard, k <= i), ranks[j])))
        each: taken contains item.row - 1
      - for: [restart-trace, faulty-acceptor]
        when: bug < 2  # With bug 2, A1 never rejects an Accept. With bug 3, it never accepts x.
        let:
          event: each(row, sheet.rows, split(row, " ")[2])
          requested: each(row, sheet.rows, reverse(split(row, " "))[1])
        each: >-
          if(item.row <= 3 or event[item.row] = "Restart", item.answer, if(item.column = 2 or event[item.row] =
          "Accept", previous[item.number - 2], if([previous[item.number - 2], requested[item.row]] contains item.answer,
          item.answer, reverse(sort(without([previous[item.number - 2], requested[item.row]], ["none"])))[1])))
      - for: paxos/acceptor/replace
        items:
          promised: state.promised
          accepted: state.accepted
          reply: ("Reject")
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        given A1 accepted=1.P1=x
        given A2 accepted=1.P2=y
        given A3 promised=1.P2
      setup: |
        crash A3
      panels: [cluster]
      before: >-
        Two unfinished ballots have left x on A1 and y on A2, and A3 has crashed. These acceptors follow your rule
        instead.
      title: No value can reach a majority
      run: |
        propose P2 y
        drop prepare P2->A3
        deliver prepare P2->A1
        deliver prepare P2->A2
        deliver promise A1->P2
        deliver promise A2->P2
        drop accept P2->A3
        deliver accept P2->A2
        decide A1 6 accepted=1.P1=x
        expect chosen = none and A1.accepted = 1.P1=x and A2.accepted = 2.P2=y
      highlight: [registers/A1, registers/A2]
      after: A1 refuses y, and A2 would refuse x. A majority is running, but no number of retries can break the tie.

  - id: paxos/acceptor-state/accept-keeps-promise
    habit: did not raise the promise on an Accept
    correction: Accepting a ballot also promises it, so the acceptor must reject lower ballots from then on.
    lesson: paxos/mistakes
    answers:
      - for: [acceptor-trace, granted-requests, restart-trace]
        header: flaw accept-keeps-promise on
      - for: faulty-acceptor
        when: bug = 2
        header: flaw accept-keeps-promise on
      - for: paxos/acceptor/accept-higher
        items:
          promised: state.promised
      - also: acceptor-rules
        let:
          taken: where(i, accepts, size(where(j, without(1..i, accepts), ranks[j] > ranks[i])) = 0)
        answer: reverse(flatten(4, where(k, 1..3, taken contains accepts[k])))[1]
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        flaw accept-keeps-promise
        given A1 promised=1.P2
        given A2 accepted=1.P2=y
      setup: |
        send accept 1.P2=y A3
        deliver accept P2->A3
        settle
        send accept 1.P1=x A3
        expect chosen = y and A3.promised = none
      panels: [cluster]
      before: >-
        A3 follows your rule instead. It has joined A2 in choosing y in 1.P2, but it has promised nothing. An
        older Accept request for x is still on its way.
      title: An old request overwrites the chosen value
      run: |
        deliver accept P1->A3
        expect A3.accepted = 1.P1=x
        deliver accepted A3->P1
        propose P1 x
        drop prepare P1->A2
        deliver prepare P1->A1
        deliver prepare P1->A3
        deliver promise A1->P1
        deliver promise A3->P1
        drop accept P1->A2
        deliver accept P1->A1
        deliver accept P1->A3
        expect chosen = "y x"
        expect broken contains agreement
      highlight: [chosen/first]
      after: >-
        A3 replaces y with the older x and reports x to the next ballot, so x is chosen too. A promise of 1.P2 would
        have blocked the old request.

  - id: paxos/acceptor-state/needs-prepare
    habit: rejected an Accept because its Prepare never arrived
    correction: >-
      An acceptor rejects only ballots below its promise. It can accept a higher ballot without having seen the Prepare.
    lesson: paxos/ballots
    answers:
      - for: acceptor-rules
        answer: 4
      - for: [acceptor-trace, restart-trace]
        let:
          event: each(row, sheet.rows, split(row, " ")[2])
          requested: each(row, sheet.rows, reverse(split(row, " "))[1])
        each: >-
          if(item.column = 2 or event[item.row] = "Accept", previous[item.number - 2], if(event[item.row] = "Restart",
          item.answer, reverse(sort(without([previous[item.number - 2], requested[item.row]], ["none"])))[1]))
      - for: granted-requests
        let:
          heard: without(1..6, accepts)
          taken: where(i, heard, ranks[i] = max(each(j, where(k, heard, k <= i), ranks[j])))
        each: taken contains item.row - 1
      - for: paxos/acceptor/accept-higher
        items:
          promised: state.promised
          accepted: state.accepted
          reply: ("Reject")
      - for: faulty-acceptor
        when: bug = 1
        each: if(item.column = 2, "none", item.answer)
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        proposers 1
      setup: |
        propose P1 x
        drop prepare P1->A3
        deliver prepare P1->A1
        deliver prepare P1->A2
        deliver promise A1->P1
        deliver promise A2->P1
        crash A1
        expect A3.promised = none
      panels: [cluster]
      before: >-
        A1 and A2 promised 1.P1, and then A1 crashed. A3 missed the Prepare request, so by your rule it rejects x, and
        the ballot fails.
      title: A3 completes the quorum
      run: |
        drop accept P1->A1
        deliver accept P1->A2
        deliver accept P1->A3
        expect chosen = x and A3.accepted = 1.P1=x
      highlight: [registers/A3]
      after: >-
        A3 accepts, and x is chosen. Phase 1 has already shown that x is safe to propose, so phase 2 can use a different
        majority.

  - id: paxos/acceptor-state/prepare-clears
    habit: dropped the accepted value on a new promise
    correction: A Prepare changes only the promise. The acceptor keeps its accepted proposal and reports it.
    lesson: paxos/later-adopts
    answers:
      - for: acceptor-rules
        when: kinds[promised[5]] = "Prepare"
        answer: 4
      - for: [acceptor-trace, restart-trace, faulty-acceptor]
        let:
          event: each(row, sheet.rows, split(row, " ")[2])
        each: >-
          if(item.column = 1 or item.answer != sheet.items[item.number - 2].answer, item.answer, if(event[item.row] =
          "Prepare" and previous[item.number - 1] != previous[item.number - 3], "none", previous[item.number - 2]))
      - for: paxos/acceptor/report
        also: paxos/acceptor/repeat
        items:
          accepted: ("none")
          reply: >-
            "Promise: none"
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        given A1 accepted=1.P1=x
        given A2 accepted=1.P1=x
      panels: [cluster]
      before: >-
        A1 and A2 have chosen x, and P2 wants y. A2 follows your rule instead and starts each ballot with no accepted
        value.
      title: Two values are chosen
      run: |
        propose P2 y
        drop prepare P2->A1
        decide A2 2 promised=1.P2 accepted=none reply=empty
        deliver promise A2->P2
        deliver prepare P2->A3
        deliver promise A3->P2
        drop accept P2->A1
        deliver accept P2->A2
        deliver accept P2->A3
        expect chosen = "x y"
        expect broken contains agreement
      highlight: [chosen/first]
      after: A2 was the only acceptor in P2's quorum that knew about x. Without its report, P2 gets y chosen too.

  - id: paxos/acceptor-state/latest-prepare
    habit: let a late Prepare lower the promise
    correction: >-
      A promise never decreases. An acceptor rejects a Prepare with a lower ballot, even if that request is the most
      recent.
    lesson: paxos/ballots
    answers:
      - also: acceptor-rules
        let:
          since: each(i, 1..5, max(flatten(1, without(1..i, accepts))))
          taken: where(i, 1..5, ranks[i] = max(each(j, since[i]..i, ranks[j])))
        answer: reverse(flatten(4, where(k, 1..3, taken contains accepts[k])))[1]
      - for: acceptor-trace
        let:
          since: each(i, 1..5, max(flatten(1, without(1..i, accepts))))
          taken: where(i, 1..5, ranks[i] = max(each(j, since[i]..i, ranks[j])))
        each: >-
          if(not (taken contains item.row - 1), previous[item.number - 2], if(item.column = 1, ballots[item.row - 1],
          if(accepts contains item.row - 1, concat(["x", "y", "z"][position(accepts, item.row - 1)], " (",
          ballots[item.row - 1], ")"), previous[item.number - 2])))
      - for: granted-requests
        let:
          since: each(i, 1..6, max(flatten(1, without(1..i, accepts))))
          taken: where(i, 1..6, ranks[i] = max(each(j, since[i]..i, ranks[j])))
        each: taken contains item.row - 1
      - for: [paxos/acceptor/reject-prepare, paxos/acceptor/tie]
        when: node.event = "Prepare"
        items:
          promised: input.ballot
          reply: item.options[size(item.options) - 1]
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        given A1 accepted=1.P1=x
        given A2 accepted=1.P2=y
        given A3 accepted=1.P2=y
      setup: |
        send prepare 1.P1 A2
        send accept 1.P1=x A2
      panels: [cluster]
      before: >-
        A2 and A3 have chosen y in 1.P2. P1's older Prepare and Accept requests are still on their way to A2, which
        follows your rule instead.
      title: An old ballot chooses a second value
      run: |
        decide A2 1 promised=1.P1
        deliver accept P1->A2
        expect chosen = "y x"
        expect broken contains agreement
      highlight: [chosen/first]
      after: The late Prepare erases the promise that A2 made to P2. A2 then accepts x and forms a majority with A1.

  - id: paxos/compare-ballots/id-first
    habit: compared proposer IDs before rounds
    correction: The higher round wins, and the proposer ID only breaks a tie. For example, 2.P1 is higher than 1.P2.
    lesson: paxos/ballots
    answers:
      - for: acceptor-rules
        let:
          keys: each(r, ranks, if(r mod 2 = 0, 100 + r, r))
          taken: where(i, 1..5, keys[i] = max(first(keys, i)))
        answer: reverse(flatten(4, where(k, 1..3, taken contains accepts[k])))[1]
      - for: acceptor-trace
        let:
          keys: each(r, ranks, if(r mod 2 = 0, 100 + r, r))
          taken: where(i, 1..5, keys[i] = max(first(keys, i)))
        each: >-
          if(not (taken contains item.row - 1), previous[item.number - 2], if(item.column = 1, ballots[item.row - 1],
          if(accepts contains item.row - 1, concat(["x", "y", "z"][position(accepts, item.row - 1)], " (",
          ballots[item.row - 1], ")"), previous[item.number - 2])))
      - for: granted-requests
        let:
          keys: each(r, ranks, if(r mod 2 = 0, 100 + r, r))
          taken: where(i, 1..6, keys[i] = max(first(keys, i)))
        each: taken contains item.row - 1
      - for: restart-trace
        header: flaw id-first-ballots on
      - for: [paxos/acceptor/reject-prepare, paxos/acceptor/reject-accept]
        when: position(names("P", 3), node.sender) > position(names("P", 3), split(state.promised, ".")[2])
        items:
          promised: input.ballot
          accepted: if(node.event = "Accept", item.options[2], state.accepted)
          reply: item.options[size(item.options) - 1]
      - for: [paxos/acceptor/promise, paxos/acceptor/report, paxos/acceptor/accept-higher]
        when: >-
          state.promised != "none" and position(names("P", 3), node.sender) < position(names("P", 3),
          split(state.promised, ".")[2])
        items:
          promised: state.promised
          accepted: state.accepted
          reply: ("Reject")
      - for: value-selection
        when: each(i, quorum, rounds[i]) contains 2
        answer: position(unique(without(rounds, 0)), 2) + 1
      - for: quorum-values
        let:
          reports: >-
            each(r, 1..4, without(each(c, where(i, sheet.items, i.row = r and i.given), split(c.answer, " ")[1]),
            ["none"]))
        each: if(reports[item.row] contains values[2], values[2], item.answer)
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        flaw id-first-ballots
        given P1 highest=8
        given A1 promised=1.P2
        given A2 promised=1.P2
        given A3 promised=1.P2
      setup: |
        crash P2
      panels: [cluster]
      before: These acceptors follow your rule instead. They promised 1.P2, and then P2 crashed. P1 is about to try round 9.
      title: A crashed proposer blocks the cluster
      run: |
        propose P1 x
        expect P1.ballot = 9.P1
        settle
        expect count(A*.promised = 1.P2) = 3 and chosen = none
      after: >-
        Every acceptor ranks 9.P1 below 1.P2 and rejects it. No round is high enough, so P1 can never get a value
        chosen.

  - id: paxos/compare-ballots/round-only
    habit: treated two ballots in the same round as equal
    correction: When the rounds are equal, the higher proposer ID wins. An acceptor that has promised 1.P2 rejects 1.P1.
    lesson: paxos/ballots
    answers:
      - for: acceptor-rules
        let:
          taken: where(i, 1..5, ceil(ranks[i] / 2) = ceil(max(first(ranks, i)) / 2))
        answer: reverse(flatten(4, where(k, 1..3, taken contains accepts[k])))[1]
      - for: acceptor-trace
        let:
          taken: where(i, 1..5, ceil(ranks[i] / 2) = ceil(max(first(ranks, i)) / 2))
        each: >-
          if(not (taken contains item.row - 1), previous[item.number - 2], if(item.column = 1, ballots[item.row - 1],
          if(accepts contains item.row - 1, concat(["x", "y", "z"][position(accepts, item.row - 1)], " (",
          ballots[item.row - 1], ")"), previous[item.number - 2])))
      - for: granted-requests
        let:
          taken: where(i, 1..6, ceil(ranks[i] / 2) = ceil(max(first(ranks, i)) / 2))
        each: taken contains item.row - 1
      - for: paxos/acceptor/tie
        items:
          promised: input.ballot
          accepted: if(node.event = "Accept", item.options[2], state.accepted)
          reply: item.options[size(item.options) - 1]
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        flaw shared-ballots
        given A1 accepted=1.P1=x
        given A2 promised=1.P1
      setup: |
        send accept 1.P1=x A2
        propose P2 y
        drop prepare P2->A1
        deliver prepare P2->A2
        deliver prepare P2->A3
        deliver promise A2->P2
        deliver promise A3->P2
        drop accept P2->A1
        deliver accept P2->A3
        expect A2.promised = 1.P2 and chosen = none
      panels: [cluster]
      before: >-
        P1 and P2 have both finished phase 1 in round 1, and each needs one more acceptance. A2 promised P2 last, but it
        compares only rounds.
      title: Two values are chosen in one round
      run: |
        deliver accept P1->A2
        deliver accept P2->A2
        expect chosen = "x y"
        expect broken contains agreement
      highlight: [chosen/first]
      after: >-
        A2 cannot tell the ballots apart, so it completes a majority for x and then another for y. Comparing IDs would
        have made it reject x.

  - id: paxos/compare-ballots/accept-unchecked
    habit: granted an Accept without checking its ballot
    correction: >-
      An acceptor checks the ballot in both phases. It rejects an Accept below its current promise, even if it once
      promised that ballot.
    lesson: paxos/ballots
    answers:
      - for: acceptor-rules
        let:
          taken: where(i, 1..5, accepts contains i or ranks[i] = max(first(ranks, i)))
        answer: reverse(flatten(4, where(k, 1..3, taken contains accepts[k])))[1]
      - for: acceptor-trace
        let:
          taken: where(i, 1..5, accepts contains i or ranks[i] = max(first(ranks, i)))
        each: >-
          if(item.column = 1, item.answer, if(taken contains item.row - 1 and accepts contains item.row - 1,
          concat(["x", "y", "z"][position(accepts, item.row - 1)], " (", ballots[item.row - 1], ")"),
          previous[item.number - 2]))
      - for: granted-requests
        let:
          taken: where(i, 1..6, accepts contains i or ranks[i] = max(first(ranks, i)))
        each: taken contains item.row - 1
      - for: restart-trace
        let:
          late: position(later, "accept")
        each: if(item.column = 2 and item.row >= late + 4, concat("y (", ballots[late + 2], ")"), item.answer)
      - for: [faulty-acceptor, counting-acceptances]
        header: flaw accepts-below-promise on
      - for: [paxos/acceptor/reject-accept, paxos/acceptor/tie]
        when: node.event = "Accept"
        items:
          accepted: item.options[2]
          reply: ("Accepted")
      - for: preemption
        when: not wins
        answer: 4
      - for: competing-ballots
        items:
          chosen: values[turns[1]]
        each: turns[item.row] = max(first(turns, item.row))
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        flaw accepts-below-promise
        given A1 promised=1.P2 accepted=1.P1=x
        given A2 accepted=1.P2=y
        given A3 accepted=1.P2=y
      setup: |
        send accept 1.P1=x A2
        expect chosen = y
      panels: [cluster]
      before: >-
        A2 and A3 have chosen y in 1.P2. P1's older Accept request for x is still on its way to A2, which follows your
        rule instead.
      title: A delayed request chooses a second value
      run: |
        deliver accept P1->A2
        expect chosen = "y x"
        expect broken contains agreement
      highlight: [chosen/first]
      after: A2 breaks its promise and joins A1 in a majority for x. P2 was relying on that promise when it proposed y.

  - id: paxos/compare-ballots/against-accepted
    habit: checked requests against the accepted ballot
    correction: >-
      An acceptor compares each request with its promise, which can be higher than the ballot that it last accepted.
    lesson: paxos/ballots
    answers:
      - for: acceptor-rules
        let:
          taken: where(i, 1..5, size(where(j, accepts, j < i and ranks[j] > ranks[i])) = 0)
        answer: reverse(flatten(4, where(k, 1..3, taken contains accepts[k])))[1]
      - for: acceptor-trace
        let:
          taken: where(i, 1..5, size(where(j, accepts, j < i and ranks[j] > ranks[i])) = 0)
        each: >-
          if(item.column = 1, item.answer, if(taken contains item.row - 1 and accepts contains item.row - 1,
          concat(["x", "y", "z"][position(accepts, item.row - 1)], " (", ballots[item.row - 1], ")"),
          previous[item.number - 2]))
      - for: granted-requests
        let:
          taken: where(i, 1..6, size(where(j, accepts, j < i and ranks[j] > ranks[i])) = 0)
        each: taken contains item.row - 1
      - for: paxos/acceptor/reject-accept
        when: state.accepted = "none"
        items:
          accepted: item.options[2]
          reply: ("Accepted")
      - for: paxos/acceptor/reject-prepare
        items:
          reply: item.options[size(item.options) - 1]
      - also: paxos/acceptor/tie
        items:
          accepted: if(node.event = "Accept", item.options[2], state.accepted)
          reply: item.options[size(item.options) - 1]
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        given A1 accepted=1.P1=x
        given A2 promised=1.P1
      setup: |
        send accept 1.P1=x A2
        propose P2 y
        drop prepare P2->A1
        deliver prepare P2->A2
        deliver prepare P2->A3
        deliver promise A2->P2
        deliver promise A3->P2
        drop accept P2->A1
        deliver accept P2->A3
        expect A2.promised = 1.P2 and chosen = none
      panels: [cluster]
      before: >-
        A2 has promised 1.P2 but accepted nothing, so by your rule it can still accept 1.P1. Both proposers need one
        more acceptance.
      title: Two values are chosen
      run: |
        decide A2 1 accepted=1.P1=x reply=accepted
        deliver accept P2->A2
        expect chosen = "x y"
        expect broken contains agreement
      highlight: [chosen/first]
      after: >-
        A2 completes a majority for x after telling P2 that it had nothing to report. P2 is already proposing y, so y is
        chosen too.

  - id: paxos/compare-ballots/needs-higher-round
    habit: rejected a request in the same round as the promise
    correction: >-
      Our acceptors reject only ballots below the promise. They grant an equal ballot, or one with the same round and a
      higher proposer ID.
    lesson: paxos/ballots
    answers:
      - for: [paxos/acceptor/repeat, paxos/acceptor/tie, paxos/acceptor/accept, paxos/acceptor/replace]
        items:
          promised: state.promised
          accepted: state.accepted
          reply: ("Reject")
      - also: acceptor-rules
        let:
          taken: where(i, 1..5, size(where(j, 1..i, ceil(ranks[j] / 2) >= ceil(ranks[i] / 2))) = 1)
        answer: reverse(flatten(4, where(k, 1..3, taken contains accepts[k])))[1]
      - also: acceptor-trace
        let:
          taken: where(i, 1..5, size(where(j, 1..i, ceil(ranks[j] / 2) >= ceil(ranks[i] / 2))) = 1)
        each: >-
          if(not (taken contains item.row - 1), previous[item.number - 2], if(item.column = 1, ballots[item.row - 1],
          if(accepts contains item.row - 1, concat(["x", "y", "z"][position(accepts, item.row - 1)], " (",
          ballots[item.row - 1], ")"), previous[item.number - 2])))
      - also: granted-requests
        let:
          taken: where(i, 1..6, size(where(j, 1..i, ceil(ranks[j] / 2) >= ceil(ranks[i] / 2))) = 1)
        each: taken contains item.row - 1
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        proposers 1
      setup: |
        propose P1 x
        drop prepare P1->A3
        deliver prepare P1->A1
        deliver prepare P1->A2
        deliver promise A1->P1
        deliver promise A2->P1
        drop accept P1->A3
      panels: [cluster]
      before: >-
        A1 and A2 have promised 1.P1, and P1's Accept requests carry that same ballot. Both acceptors follow your rule
        instead.
      title: The acceptors reject the ballot that they promised
      run: |
        decide A1 6 reply=reject
        decide A2 7 reply=reject
        settle
        expect chosen = none and count(A*.accepted = none) = 3
      highlight: [registers/A1, registers/A2]
      after: >-
        Nothing is chosen, although P1 has no competitor. Both phases use one ballot, so every retry would fail in the
        same way.

  - id: paxos/preemption/promise-is-lock
    habit: let the first proposer lock out a higher ballot
    correction: A promise is not a lock. An acceptor promises any higher ballot, whichever proposer sends it.
    lesson: paxos/duel
    answers:
      - for: preemption
        answer: 3
      - for: competing-ballots
        items:
          chosen: values[turns[1]]
        each: item.row = 1
      - for: [paxos/acceptor/promise, paxos/acceptor/report, paxos/acceptor/accept-higher, paxos/acceptor/tie]
        when: state.promised != "none"
        items:
          promised: state.promised
          accepted: state.accepted
          reply: ("Reject")
      - for: acceptor-rules
        let:
          heard: where(i, 1..5, ranks[i] mod 2 = ranks[1] mod 2)
          taken: where(i, heard, ranks[i] = max(each(j, where(k, heard, k <= i), ranks[j])))
        answer: reverse(flatten(4, where(k, 1..3, taken contains accepts[k])))[1]
      - for: acceptor-trace
        let:
          heard: where(i, 1..5, ranks[i] mod 2 = ranks[1] mod 2)
          taken: where(i, heard, ranks[i] = max(each(j, where(k, heard, k <= i), ranks[j])))
        each: >-
          if(not (taken contains item.row - 1), previous[item.number - 2], if(item.column = 1, ballots[item.row - 1],
          if(accepts contains item.row - 1, concat(["x", "y", "z"][position(accepts, item.row - 1)], " (",
          ballots[item.row - 1], ")"), previous[item.number - 2])))
      - for: granted-requests
        let:
          heard: where(i, 1..6, ranks[i] mod 2 = ranks[1] mod 2)
          taken: where(i, heard, ranks[i] = max(each(j, where(k, heard, k <= i), ranks[j])))
        each: taken contains item.row - 1
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        given A1 promised=1.P1
        given A2 promised=1.P1
        given A3 promised=1.P1
      setup: |
        crash P1
      panels: [cluster]
      before: >-
        All three acceptors promised 1.P1, and then P1 crashed. They follow your rule instead and wait for P1 to finish.
      title: A crashed proposer blocks the cluster
      run: |
        propose P2 y
        decide A1 1 promised=1.P1
        decide A2 2 promised=1.P1
        decide A3 3 promised=1.P1
        expect count(A*.promised = 1.P1) = 3 and chosen = none
      after: >-
        No acceptor promises P2's higher ballot, so nothing can be chosen while P1 is down. Preemption is what lets
        Paxos survive the crash of a proposer.

  - id: paxos/preemption/highest-wins
    habit: let the highest ballot win even when it came too late
    correction: >-
      A higher ballot preempts a lower one only if its Prepare arrives before the lower Accept. It cannot undo a chosen
      value.
    lesson: paxos/duel
    answers:
      - for: preemption
        answer: 2
      - for: competing-ballots
        items:
          chosen: ("z")
        each: item.id = "p4"
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        given A1 accepted=1.P1=x
        given A2 accepted=1.P1=x
      panels: [cluster]
      before: A1 and A2 have already accepted x in 1.P1. P2 wants y and has a higher ballot, so by your rule y wins.
      title: The higher ballot carries x too
      run: |
        propose P2 y
        drop prepare P2->A1
        deliver prepare P2->A2
        deliver prepare P2->A3
        deliver promise A2->P2
        deliver promise A3->P2
        drop accept P2->A1
        deliver accept P2->A2
        deliver accept P2->A3
        expect chosen = x and A3.accepted = 1.P2=x
      highlight: [proposal/P2]
      after: A2's promise reports x, so P2 gives up y. Both ballots succeed, and both choose the same value.

  - id: paxos/preemption/own-next-round
    habit: ignored the round that a rejection reported
    correction: >-
      A retry must beat the highest ballot that the proposer has seen. Adding 1 to the proposer's own round may not be
      enough.
    lesson: paxos/duel
    answers:
      - for: paxos/proposer/retry
        items:
          round: concat(state.last_own_round + 1, ".", node.name)
      - for: paxos/proposer/abandon
        items:
          highest: state.highest_round
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        given A1 promised=5.P2
        given A2 promised=5.P2
        given A3 promised=5.P2
      setup: |
        propose P1 x
        expect P1.ballot = 1.P1
        settle
      panels: [cluster]
      before: >-
        The acceptors have rejected 1.P1 and told P1 that they promised 5.P2. P1 follows your rule instead and tries
        round 2.
      title: The retry cannot succeed
      run: |
        decide P1 0 round=2 next=prepare
        settle
        expect P1.phase = idle and count(A*.promised = 5.P2) = 3 and chosen = none
      after: >-
        The acceptors reject 2.P1 as well, and they would reject rounds 3, 4, and 5. P1 already knew enough to go
        straight to 6.P1.

  - id: paxos/preemption/retry-skips-prepare
    habit: skipped phase 1 in a new ballot
    correction: Every new ballot needs its own promises, because another value may have been chosen since the last one.
    lesson: paxos/duel
    answers:
      - for: [paxos/proposer/retry, paxos/proposer/fresh-ballot]
        items:
          next: concat("Accept ", input.value)
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        given A1 promised=1.P1
        given A2 accepted=1.P2=y
        given A3 accepted=1.P2=y
      panels: [cluster]
      before: P2 preempted P1 and got y chosen. P1 still wants x, and it will send Accept again with a higher ballot.
      title: Two values are chosen
      run: |
        decide P1 0 input=x round=2 next=accept
        drop accept P1->A3
        deliver accept P1->A1
        deliver accept P1->A2
        expect chosen = "y x"
        expect broken contains agreement
      highlight: [chosen/first]
      after: The acceptors have no reason to reject 2.P1, so x is chosen too. Phase 1 would have told P1 about y.

  - id: paxos/restart/forgets-promise
    habit: dropped an acceptor's promise on a restart
    correction: An acceptor writes each promise to disk before it replies, so the promise survives a restart.
    lesson: paxos/forgetful
    answers:
      - for: restart-trace
        when: bug = 0
        header: flaw forgets-promise on
      - for: paxos/acceptor/restart
        items:
          promised: ("none")
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        flaw forgets-promise
        given A1 accepted=1.P1=x
        given A2 promised=1.P1
      setup: |
        send accept 1.P1=x A2
        propose P2 y
        drop prepare P2->A1
        deliver prepare P2->A2
        deliver prepare P2->A3
        deliver promise A2->P2
        deliver promise A3->P2
        drop accept P2->A1
        deliver accept P2->A3
        expect A2.promised = 1.P2 and chosen = none
      panels: [cluster]
      before: Both proposers need one more acceptance. A2 has promised 1.P2, but it keeps that promise only in memory.
      title: Two values are chosen
      run: |
        crash A2
        restart A2
        expect A2.promised = none
        deliver accept P1->A2
        deliver accept P2->A2
        expect chosen = "x y"
        expect broken contains agreement
      highlight: [chosen/first]
      after: >-
        After the restart, A2 accepts the ballot that it promised to reject, and x is chosen. P2 still relies on that
        promise and gets y chosen too.

  - id: paxos/restart/forgets-accepted
    habit: dropped the accepted proposal on a restart
    correction: >-
      An acceptor writes the accepted value and its ballot to disk, because it must report them to later proposers.
    lesson: paxos/forgetful
    answers:
      - for: restart-trace
        each: if(item.row >= 4 and item.answer = correct.accepted1, "none", item.answer)
      - for: paxos/acceptor/restart
        items:
          accepted: ("none")
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        flaw forgets-acceptance
        given A1 accepted=1.P1=x
        given A2 accepted=1.P1=x
      panels: [cluster]
      before: A1 and A2 have chosen x, but they keep it only in memory. P2 wants y.
      title: A restart hides the chosen value
      run: |
        crash A2
        restart A2
        expect A2.accepted = none
        propose P2 y
        drop prepare P2->A1
        deliver prepare P2->A2
        deliver prepare P2->A3
        deliver promise A2->P2
        deliver promise A3->P2
        drop accept P2->A1
        deliver accept P2->A2
        deliver accept P2->A3
        expect chosen = "x y"
        expect broken contains agreement
      highlight: [chosen/first]
      after: >-
        The two quorums overlap only at A2, which has nothing left to report. P2 never hears of x and gets y chosen too.

  - id: paxos/restart/starts-empty
    habit: restarted an acceptor with no state at all
    correction: A restarted acceptor is not a new one. It reloads its promise and its accepted proposal from disk.
    lesson: paxos/forgetful
    answers:
      - for: restart-trace
        header: |
          flaw forgets-promise on
          flaw forgets-acceptance on
      - also: paxos/acceptor/restart
        each: ("none")
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        flaw forgets-promise
        flaw forgets-acceptance
        given A1 accepted=1.P1=x
        given A2 accepted=1.P1=x
      panels: [cluster]
      before: A1 and A2 have chosen x, but they write nothing to disk. P2 wants y.
      title: One restart allows a second decision
      run: |
        crash A2
        restart A2
        expect A2.promised = none and A2.accepted = none
        propose P2 y
        drop prepare P2->A1
        deliver prepare P2->A2
        deliver prepare P2->A3
        deliver promise A2->P2
        deliver promise A3->P2
        drop accept P2->A1
        deliver accept P2->A2
        deliver accept P2->A3
        expect chosen = "x y"
        expect broken contains agreement
      highlight: [chosen/first]
      after: A2 comes back empty and helps A3 choose y. A1 still remembers x, but a proposer does not have to hear from A1.

  - id: paxos/restart/round-one
    habit: restarted a proposer at round 1
    correction: A proposer stores its highest round and continues above it, so that it never uses one ballot for two values.
    lesson: paxos/forgetful
    answers:
      - for: paxos/proposer/fresh-ballot
        items:
          round: concat("1.", node.name)
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        proposers 1
        given A1 accepted=1.P1=x
        given A2 promised=1.P1
      setup: |
        send accept 1.P1=x A2
        crash P1
        restart P1
      panels: [cluster]
      before: >-
        P1 proposed x in 1.P1, and its request to A2 is delayed. P1 has since restarted, and it will use round 1 again
        for y.
      title: One ballot chooses two values
      run: |
        decide P1 0 input=y round=1 next=prepare
        drop prepare P1->A1
        deliver prepare P1->A2
        deliver prepare P1->A3
        deliver promise A2->P1
        deliver promise A3->P1
        drop accept P1->A1
        deliver 8
        deliver accept P1->A3
        deliver 1
        expect chosen = "y x"
        expect broken contains agreement
      highlight: [chosen/first]
      after: >-
        A2 and A3 choose y. The delayed request has the same ballot, so A2 accepts it, and x is chosen too. A promise of
        2.P1 would have blocked that request.

  - id: paxos/restart/promise-from-accepted
    habit: reset the promise to the accepted ballot on a restart
    correction: The promise can be higher than the accepted ballot, so an acceptor must store it separately.
    lesson: paxos/forgetful
    answers:
      - for: restart-trace
        let:
          highest: each(i, 1..3, position(order, max(first([order[1], order[3], order[4]], i))))
          late: position(later, "accept") + 2
        each: >-
          if(item.row < 4, item.answer, if(item.column = 1, ballots[highest[item.row - 3]], if(item.row = late + 2 and
          highest[late - 1] = late, concat("y (", ballots[late], ")"), previous[item.number - 2])))
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        given A1 promised=2.P1
        given A2 promised=2.P1 accepted=1.P1=x
        given A3 accepted=1.P2=y
      setup: |
        send accept 1.P2=y A2
        crash A2
      panels: [cluster]
      before: >-
        A2 accepted x in 1.P1, promised 2.P1, and crashed. By your rule, it restarts with a promise of 1.P1 and accepts
        this request for y in 1.P2.
      title: The higher promise survives
      run: |
        restart A2
        deliver accept P2->A2
        expect A2.promised = 2.P1 and A2.accepted = 1.P1=x
      highlight: [registers/A2]
      after: >-
        A2 reloads 2.P1 and rejects y. P1 may be relying on that promise to get x chosen, so accepting y could produce
        two chosen values.

  - id: paxos/find-bugs/correct-protocol
    habit: traced correct Paxos instead of the faulty server
    correction: >-
      No other server checks a faulty step. Apply the bug wherever it changes a decision, and continue from that state.
    lesson: paxos/mistakes
    answers:
      - for: faulty-acceptor
        header: flaw ${["accept-keeps-promise", "accepts-below-promise", "id-first-ballots"][bug]} off
      - for: faulty-proposer
        items:
          violated: ("no")
        each: ("w")
      - for: restart-trace
        assume:
          bug: 0
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        flaw accepts-below-promise
        given A1 promised=1.P2 accepted=1.P1=x
        given A2 accepted=1.P2=y
        given A3 accepted=1.P2=y
      setup: |
        send accept 1.P1=x A2
        expect chosen = y
      panels: [cluster]
      before: >-
        A2 and A3 have chosen y. A correct A2 would reject this delayed request for x, but this A2 never rejects an
        Accept.
      title: Nothing catches the bug
      run: |
        deliver accept P1->A2
        expect chosen = "y x"
        expect broken contains agreement
      highlight: [chosen/first]
      after: >-
        A2 accepts x and forms a majority with A1, so two values are chosen. Paxos tolerates crashes, but not a server
        that breaks its rules.

  - id: paxos/find-bugs/others-repair
    habit: expected a correct proposer to undo the bug
    correction: A proposer cannot tell which value is chosen. It adopts the highest report, even one that a bug produced.
    lesson: paxos/short-version
    answers:
      - for: faulty-proposer
        items:
          violated: ("no")
        each: if(item.number + 1 = faulty, item.answer, "w")
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        proposers 3
        given A1 accepted=1.P1=x
        given A2 promised=1.P2 accepted=1.P1=x
      setup: |
        send accept 1.P2=y A3
        deliver accept P2->A3
        settle
        expect chosen = x
        expect broken contains chosen-stays
      panels: [cluster]
      before: A1 and A2 chose x, and then a faulty P2 got A3 to accept y. P3 has no bug, so by your rule it proposes x.
      title: A correct proposer spreads the damage
      run: |
        propose P3 z
        drop prepare P3->A1
        deliver prepare P3->A2
        deliver prepare P3->A3
        deliver promise A2->P3
        deliver promise A3->P3
        drop accept P3->A1
        deliver accept P3->A2
        deliver accept P3->A3
        expect chosen = "x y"
        expect broken contains agreement
      highlight: [proposal/P3]
      after: >-
        A2 reports x, and A3 reports y with a higher ballot. P3 follows the protocol exactly and gets a second value
        chosen.

  - id: paxos/find-bugs/always-fatal
    habit: assumed that a bug breaks agreement in every run
    correction: >-
      A safety bug makes a violation possible, not certain. A second value is chosen only if a majority accepts it.
    lesson: paxos/short-version
    answers:
      - for: faulty-proposer
        items:
          violated: ("yes")
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        proposers 3
        given A1 accepted=1.P1=x
        given A2 promised=1.P2 accepted=1.P1=x
      setup: |
        send accept 1.P2=y A3
        deliver accept P2->A3
        settle
        expect chosen = x
        expect broken contains chosen-stays
      panels: [cluster]
      before: A1 and A2 chose x, and then a faulty P2 got A3 to accept y. P3 has no bug, and it will hear from A1 and A2.
      title: Agreement survives this run
      run: |
        propose P3 z
        drop prepare P3->A3
        deliver prepare P3->A1
        deliver prepare P3->A2
        deliver promise A1->P3
        deliver promise A2->P3
        deliver accept P3->A1
        deliver accept P3->A2
        deliver accept P3->A3
        expect chosen = x and A3.accepted = 1.P3=x
        expect broken contains chosen-stays
      highlight: [registers/A3]
      after: >-
        P3 adopts x and overwrites the only acceptance of y, so y is never chosen. Runs like this one let a safety bug
        pass its tests.

  - id: paxos/replicate-log/prepare-each-slot
    habit: ran phase 1 again for every command
    correction: One round of promises covers every slot, so a stable leader needs only phase 2 for each command.
    lesson: paxos/multi
    answers:
      - for: leader-timing
        answer: 4 * k * delay
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        multi on
        proposers 1
      setup: |
        prepare P1
        run 20 ms
      panels: [space-time]
      before: P1 has just completed phase 1. By your rule, it needs another round of promises before its second command.
      title: Two commands share one ballot
      run: |
        propose P1 a
        run 20 ms
        propose P1 b
        run 20 ms
        expect A1.accepted.1 = 1.P1=a and A1.accepted.2 = 1.P1=b and P1.executed = 2 and time = 60
      after: >-
        P1 sends no further Prepare requests, and both commands are chosen in ballot 1.P1. Each takes one round trip
        instead of two.

  - id: paxos/replicate-log/skips-gaps
    habit: skipped over a gap in the log
    correction: >-
      Commands execute in slot order, so a gap blocks everything after it. A new leader fills each gap with a no-op.
    lesson: paxos/multi
    answers:
      - for: filling-gaps
        answer: 0
      - for: recovered-log
        each: if(item.answer = "no-op", "none", item.answer)
      - for: lost-requests
        items:
          paxos-executed: k - 1
    refutation:
      scenario: |
        topic paxos
        multi on
        proposers 1
      setup: |
        propose P1 a
        drop prepare P1->A3
        deliver prepare P1->A1
        deliver prepare P1->A2
        deliver promise A1->P1
        deliver promise A2->P1
        drop accept P1->A1
        drop accept P1->A2
        drop accept P1->A3
      panels: [slots]
      before: >-
        The Accept requests for `a` in slot 1 were lost, and P1 leaves that slot empty. By your rule, later commands can
        still execute.
      title: The gap blocks the log
      run: |
        propose P1 b
        settle
        expect chosen.1 = none and chosen.2 = b and L1.learned.2 = b and L1.executed = 0
      highlight: [cell/observer/1]
      after: >-
        `b` is chosen in slot 2, but the learner, L1, cannot execute it. A command could still be chosen in slot 1, and
        every replica must execute the commands in the same order.

  - id: paxos/replicate-log/command-in-gap
    habit: put a new command into a gap
    correction: Our leader fills gaps with no-ops and places new commands after the highest reported slot.
    lesson: paxos/multi
    answers:
      - for: recovered-log
        let:
          gap: min(without(1..last, flatten(old, new)))
        each: if(item.row = gap, "w", if(item.row > last, "none", item.answer))
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        multi on
        proposers 1
        given A1 accepted.2=1.P1=b
        given A2 accepted.2=1.P1=b
      panels: [slots]
      before: >-
        Slot 1 is a gap, and `b` is chosen in slot 2. P1 starts a new ballot with the command `w`, which by your rule
        goes into slot 1.
      title: The new command goes at the end
      run: |
        propose P1 w
        drop prepare P1->A3
        run until chosen.3 = w
        expect chosen.1 = noop and chosen.2 = b
      highlight: [cell/observer/1, cell/observer/3]
      after: >-
        Slot 1 gets a no-op, and `w` goes into slot 3. Using the gap would not violate agreement, but `w` would execute
        before the older command `b`.

  - id: paxos/replicate-log/no-phase-one
    habit: left out a new leader's phase 1
    correction: A new leader must run phase 1 once, to find out what the acceptors have already accepted.
    lesson: paxos/multi
    answers:
      - for: leader-timing
        answer: 2 * k * delay
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        multi on
        given A1 accepted.1=1.P1=a
        given A2 accepted.1=1.P1=a
      panels: [slots]
      before: >-
        The new leader, P2, does not know that `a` is chosen in slot 1. By your rule, it sends its own command, `b`, to
        that slot right away.
      title: Phase 1 protects the chosen command
      run: |
        propose P2 b
        drop prepare P2->A1
        run until chosen.2 = b
        expect chosen.1 = a and time = 30
      highlight: [cell/observer/1]
      after: >-
        P2 first spends a round trip on promises, and A2 reports `a`. P2 therefore keeps `a` in slot 1 and puts `b` in
        slot 2.

  - id: paxos/reconfigure/next-slot
    habit: switched members right after the change was chosen
    correction: A change that is chosen in slot i takes effect in slot i + α. The old members decide the slots in between.
    lesson: paxos/reconfiguration
    answers:
      - for: slot-members
        each: if(item.row > 5, "unknown", flatten("A1+A2+A3", sets)[size(where(c, changes, c + 1 <= item.row)) + 1])
      - for: retiring-members
        items:
          first: change + 1
          noops: 0
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        multi on
        proposers 1
        acceptors 5
        members 3
        alpha 2
      setup: |
        propose P1 A3+A4+A5
        settle
      panels: [slots]
      before: >-
        With α = 2, a change to A3, A4, and A5 is chosen in slot 1. The operator follows your rule and is about to shut
        down A1 and A2.
      title: Slot 2 has no quorum
      run: |
        crash A1
        crash A2
        propose P1 a
        settle
        expect members.2 = "A1 A2 A3" and chosen.2 = none and A3.accepted.2 = 1.P1=a
      highlight: [cell/observer/2]
      after: >-
        Slot 2 still belongs to the old members, and only A3 is left to accept `a`. The log is blocked until A1 or A2
        returns.

  - id: paxos/reconfigure/alpha-between
    habit: gave the old members α more slots after a change
    correction: >-
      Slot i + α is the first slot of the new members, so the old members decide only α − 1 slots after the change.
    lesson: paxos/reconfiguration
    answers:
      - for: slot-members
        each: >-
          if(item.row > 5 + alpha, "unknown", flatten("A1+A2+A3", sets)[size(where(c, changes, c + alpha + 1 <=
          item.row)) + 1])
      - for: retiring-members
        each: item.answer + 1
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        multi on
        proposers 1
        acceptors 5
        members 3
        alpha 2
      setup: |
        propose P1 A3+A4+A5
        settle
      panels: [slots]
      before: >-
        With α = 2, a change to A3, A4, and A5 is chosen in slot 1. By your rule, the old members still decide slots 2
        and 3.
      title: The new members decide slot 3
      run: |
        propose P1 a
        propose P1 b
        run until chosen.3 = b
        expect members.3 = "A3 A4 A5" and A1.accepted.2 = 1.P1=a and A1.accepted.3 = none
      highlight: [cell/observer/3]
      after: The old members decide only slot 2. Slot 1 + 2 = 3 belongs to the new members, so A1 and A2 never see `b`.

  - id: paxos/reconfigure/beyond-window
    habit: named the members of a slot beyond the α window
    correction: >-
      The log through slot i determines the members only through slot i + α. The next command could change the members
      after that.
    lesson: paxos/reconfiguration
    answers:
      - for: slot-members
        each: flatten("A1+A2+A3", sets)[size(where(c, changes, c + alpha <= item.row)) + 1]
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        multi on
        proposers 1
        acceptors 5
        members 3
        alpha 1
      setup: |
        propose P1 a
        settle
        expect members.3 = none
      panels: [slots]
      before: With α = 1, only slot 1 is chosen so far. By your rule, A1, A2, and A3 are already certain to decide slot 3.
      title: Slot 3 goes to other members
      run: |
        propose P1 A3+A4+A5
        settle
        propose P1 b
        run until chosen.3 = b
        expect members.3 = "A3 A4 A5" and A1.accepted.3 = none
      highlight: [cell/observer/3]
      after: >-
        Slot 2 turns out to hold a change, so A3, A4, and A5 decide slot 3. A leader that had guessed would have used
        the wrong acceptors.

  - id: paxos/reconfigure/from-log-end
    habit: counted α slots from the end of the log
    correction: >-
      Count α from the slot that holds the change. Commands that were chosen after it already count toward the delay.
    lesson: paxos/reconfiguration
    answers:
      - for: retiring-members
        items:
          first: last + alpha
          noops: alpha - 1
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        multi on
        proposers 1
        acceptors 5
        members 3
        alpha 2
      setup: |
        propose P1 A3+A4+A5
        propose P1 a
        settle
      panels: [slots]
      before: >-
        With α = 2, a change is chosen in slot 1, and the log ends at slot 2. By your rule, the new members start in
        slot 4.
      title: The new members decide slot 3
      run: |
        propose P1 b
        settle
        expect members.3 = "A3 A4 A5" and chosen.3 = b and A1.accepted.3 = none
      highlight: [cell/observer/3]
      after: >-
        A3, A4, and A5 choose `b` in slot 1 + 2 = 3. Servers can disagree about where the log ends, but they all agree
        on the slot of the change.

  - id: paxos/size-quorums/majorities-only
    habit: assumed that quorums must be majorities
    correction: Quorums need to intersect only across the two phases. Any sizes with Q1 + Q2 > N are safe.
    lesson: paxos/flexible
    answers:
      - for: flexible-quorums
        answer: n - down - floor(n / 2) - 1
      - for: quorum-sizes
        each: if(item.column = 1, min(q1[item.row], q2[item.row]) > n / 2, item.answer)
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        acceptors 5
        quorum1 4
        quorum2 2
        given A1 accepted=1.P1=x
        given A2 accepted=1.P1=x
      panels: [cluster]
      before: >-
        With Q1 = 4 and Q2 = 2, just two of the five acceptors have chosen x. P2 wants y, and by your rule it could miss
        x.
      title: P2 still finds the chosen value
      run: |
        propose P2 y
        drop prepare P2->A1
        deliver prepare P2->A5
        deliver prepare P2->A4
        deliver prepare P2->A3
        deliver prepare P2->A2
        deliver promise A5->P2
        deliver promise A4->P2
        deliver promise A3->P2
        deliver promise A2->P2
        run until count(A*.accepted = 1.P2=x) = 5
        expect P2.value = x and chosen = x and broken = none
      highlight: [proposal/P2]
      after: >-
        Three promises are not enough here, and any four acceptors include A1 or A2. The fourth promise reports x, so P2
        adopts it.

  - id: paxos/size-quorums/sum-equals-n
    habit: treated Q1 + Q2 = N as safe
    correction: Q1 + Q2 must be greater than N. If the sum only equals N, two quorums can have no acceptor in common.
    lesson: paxos/flexible
    answers:
      - for: flexible-quorums
        answer: n - down - max(q1 - 1, q2)
      - for: quorum-sizes
        each: if(item.column = 1, "yes", item.answer)
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        acceptors 4
        flaw disjoint-quorums
        quorum1 2
        quorum2 2
        given A1 accepted=1.P1=x
        given A2 accepted=1.P1=x
      panels: [cluster]
      before: These four acceptors use Q1 = 2 and Q2 = 2. A1 and A2 have chosen x, and P2 wants y.
      title: Each half chooses its own value
      run: |
        propose P2 y
        drop prepare P2->A1
        drop prepare P2->A2
        deliver prepare P2->A3
        deliver prepare P2->A4
        deliver promise A3->P2
        deliver promise A4->P2
        drop accept P2->A1
        drop accept P2->A2
        deliver accept P2->A3
        deliver accept P2->A4
        expect chosen = "x y"
        expect broken contains agreement
      highlight: [chosen/first]
      after: >-
        P2 completes both phases with A3 and A4, which have never heard of x. With Q1 = 3, it would have needed a
        promise from A1 or A2.

  - id: paxos/size-quorums/phase-two-only
    habit: required enough running acceptors only for phase 2
    correction: A new proposer must complete both phases, so enough acceptors must be running for the larger quorum.
    lesson: paxos/flexible
    answers:
      - for: flexible-quorums
        answer: n - down - q2
      - for: quorum-sizes
        each: if(item.column = 2, q2[item.row] <= n - down, item.answer)
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        proposers 1
        acceptors 5
        quorum1 4
        quorum2 2
      setup: |
        crash A4
        crash A5
      panels: [cluster]
      before: This cluster uses Q1 = 4 and Q2 = 2. Three acceptors are running, which by your rule is enough.
      title: P1 is stuck in phase 1
      run: |
        propose P1 x
        settle
        expect P1.promises = "A1 A2 A3" and P1.phase = preparing and chosen = none
      highlight: [proposal/P1]
      after: >-
        P1 gets three of the four promises that it needs, so nothing is chosen. A small Q2 helps only a leader that has
        already finished phase 1.

  - id: paxos/size-quorums/phase-one-only
    habit: required enough running acceptors only for phase 1
    correction: >-
      Promises do not choose a value. A new proposer also needs Q2 running acceptors, so the larger quorum sets the
      limit.
    lesson: paxos/flexible
    answers:
      - for: flexible-quorums
        answer: n - down - q1
      - for: quorum-sizes
        each: if(item.column = 2, q1[item.row] <= n - down, item.answer)
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        proposers 1
        quorum1 1
        quorum2 3
      setup: |
        crash A3
      panels: [cluster]
      before: This cluster uses Q1 = 1 and Q2 = 3. Two acceptors are running, which by your rule is enough.
      title: P1 is stuck in phase 2
      run: |
        propose P1 x
        settle
        expect P1.accepts = "A1 A2" and chosen = none
      highlight: [proposal/P1]
      after: >-
        P1 finishes phase 1, but it gets only two of the three acceptances that it needs. Nothing is chosen until A3
        returns.

  - id: paxos/compare-raft/paxos-checks-logs
    habit: applied Raft's election restriction to Paxos
    correction: A Paxos acceptor checks only the ballot, not the proposer's log. A new leader catches up from the promises.
    lesson: paxos/beside-raft
    answers:
      - for: takeover
        each: if(item.column = 2, previous[item.number - 1], item.answer)
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        multi on
        proposers 3
        together on
        given A1 accepted.1=1.P1=a
        given A2 accepted.1=1.P1=a
      panels: [slots]
      before: >-
        A1 and A2 have chosen `a`. P3 shares a server with A3, whose log is empty, so by your rule P3 cannot become the
        leader.
      title: A server with an empty log takes over
      run: |
        prepare P3
        run until A3.accepted.1 = 1.P3=a
        expect count(A*.promised = 1.P3) = 3 and chosen.1 = a
      highlight: [cell/A3/1]
      after: >-
        Every acceptor promises the higher ballot. P3 finds `a` in the promises and proposes it again, so nothing is
        lost.

  - id: paxos/compare-raft/raft-votes-for-anyone
    habit: let Raft servers vote for an outdated log
    correction: >-
      A Raft server denies its vote if its own log is more up to date. Unlike a promise, a vote carries no entries.
    lesson: paxos/beside-raft
    answers:
      - for: takeover
        each: ("yes")
    refutation:
      scenario: |
        topic raft
        servers 3
        flaw grants-stale-log
        given S1 term=1 log=1:x=1,1:x=2 commit=2 role=down
        given S2 term=1 log=1:x=1,1:x=2
        given S3 term=1 log=1:x=1
      panels: [logs]
      before: These servers follow your rule instead. S1 committed entry 2 and crashed, and S3 lacks that entry.
      title: A committed write is lost
      run: |
        timeout S3
        settle
        expect leaders = S3
        request S3 x=9
        settle
        expect S2.terms = "1 2"
      highlight: [cell/S2/2]
      after: >-
        S2 votes for S3, which has no way to recover entry 2. The new leader overwrites that entry with its next
        command.

  - id: paxos/compare-raft/raft-has-gaps
    habit: let Raft commit entries after a missing one
    correction: A Raft follower rejects an entry unless it has the previous one. Only Multi-Paxos logs can have gaps.
    lesson: paxos/beside-raft
    answers:
      - for: lost-requests
        items:
          raft-committed: correct.paxos_chosen
          raft-executed: correct.paxos_executed
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 term=1 log=1:x=1,1:x=2 commit=1 role=leader
        given S2 term=1 log=1:x=1
        given S3 term=1 log=1:x=1
      panels: [cluster, logs]
      before: >-
        Both followers missed entry 2, and the leader is about to send them entry 3. By your rule, they store it, and it
        is committed.
      title: Both followers reject entry 3
      run: |
        request S1 x=3
        deliver append S1->S2
        deliver append S1->S3
        expect S1.terms = "1 1 1" and S2.terms = 1 and S3.terms = 1 and S1.commit = 1
      highlight: [cell/S1/3]
      after: >-
        The consistency check fails, so neither log grows. The leader must send entry 2 again before it can commit entry
        3.

  - id: paxos/compare-raft/paxos-in-order
    habit: stopped choosing Multi-Paxos slots at the first gap
    correction: Each Multi-Paxos slot is chosen independently. Only execution has to wait for the earlier slots.
    lesson: paxos/beside-raft
    answers:
      - for: lost-requests
        each: commit
    refutation:
      scenario: |
        topic paxos
        learners 0
        latency 10 ms
        multi on
        proposers 1
      setup: |
        propose P1 a
        drop prepare P1->A3
        deliver prepare P1->A1
        deliver prepare P1->A2
        deliver promise A1->P1
        deliver promise A2->P1
        drop accept P1->A2
        drop accept P1->A3
        deliver accept P1->A1
      panels: [slots]
      before: Only A1 received `a` for slot 1. By your rule, A2 and A3 must now reject slot 2, as Raft followers would.
      title: Slot 2 is chosen before slot 1
      run: |
        propose P1 b
        settle
        expect chosen.1 = none and chosen.2 = b and count(A*.accepted.2 = 1.P1=b) = 3
      highlight: [cell/observer/2]
      after: >-
        All three acceptors accept `b`, because they check only its ballot. Slot 2 is decided while slot 1 is still
        open.
