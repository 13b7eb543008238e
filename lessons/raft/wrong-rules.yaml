# See core/practice/README.md.
added-sources: [vote-replies, vote-series, election-timer, commit-trace, raft/server/qualified-log]
rules:
  - id: raft/count-votes/running-majority
    habit: did not require a majority of the whole cluster
    correction: >-
      A majority is more than half of all the servers, including those that are down or cut off. Having the most votes
      is not enough.
    lesson: raft/election
    answers:
      - for: crash-tolerance
        answer: running - floor(running / 2) - 1
      - also: competing-candidates
        items:
          leader: if(early > size(forB), a, b)
      - for: partitioned-write
        answer: 1
      - for: deposed-commit
        answer: total
      - for: partitioned-reads
        items:
          old: concat("x=", values[2])
          new: concat("x=", values[3])
    refutation:
      scenario: |
        topic raft
        servers 5
      setup: |
        partition S1 S2 | S3 S4 S5
      panels: [cluster]
      before: >-
        To S1, the three servers across the partition appear to have crashed. It follows your rule and counts only the
        servers that respond.
      title: Two leaders in one term
      run: |
        timeout S1
        timeout S4
        settle
        decide S1 role=leader
        expect leaders = "S1 S4"
        expect broken contains election-safety
      highlight: [S1, S4]
      after: >-
        S4 wins with three votes, and S1 declares itself the winner with two out of two. Both lead term 1, because a
        server cannot tell a crash from a partition.

  - id: raft/count-votes/half-is-enough
    habit: treated exactly half of the servers as a majority
    correction: >-
      A majority is more than half: three of four servers, or four of six.
    lesson: raft/election
    answers:
      - for: crash-tolerance
        answer: running - ceil(n / 2)
      - for: partitioned-write
        when: 2 * size(side) = n
        answer: 1
      - for: partial-partition
        let:
          stepsDown: check = "on" and reached + 1 < n / 2
          elected: n - 1 - crashed - if(stepsDown, 0, reached) >= n / 2
        items:
          leader: not stepsDown
          role: if(elected, "leader", "precandidate")
          term: term + if(elected, 1, 0)
      - for: joint-quorum
        answer: max(each(group, [old, new], position(order, where(s, order, group contains s)[ceil(size(group) / 2) - 1])))
      - for: departing-leader
        items:
          commit: sort(stored)[3]
          role: if(complete >= 2, "follower", "leader")
      - for: joining-server
        answer: descending[oldMajority]
      - for: vote-replies
        items:
          role: if(current + 1 >= n / 2, "leader", "candidate")
      - also: competing-candidates
        when: 2 * (max(early, size(forB)) + 1) = n
        items:
          leader: if(early > size(forB), a, b)
    refutation:
      scenario: |
        topic raft
        servers 4
        flaw half-quorum
      setup: |
        partition S1 S2 | S3 S4
      panels: [cluster]
      before: >-
        These four servers follow your rule, so two votes win an election. A partition has split the cluster in half.
      title: Each half elects a leader
      run: |
        timeout S1
        timeout S3
        settle
        expect leaders = "S1 S3"
        expect broken contains election-safety
      highlight: [S1, S3]
      after: S1 and S3 both lead term 1. Two halves need not share a voter, but two majorities always do.

  - id: raft/count-votes/no-own-vote
    habit: left out the candidate's own vote
    correction: A candidate votes for itself, and that vote counts toward its majority.
    lesson: raft/election
    answers:
      - for: crash-tolerance
        answer: max(spare - 1, 0)
      - for: competing-candidates
        items:
          first: early
          second: size(forB)
          leader: if(max(early, size(forB)) + 1 >= majority + 1, if(early > size(forB), a, b), "none")
      - for: vote-replies
        items:
          votes: current
          role: ("candidate")
      - for: raft/server/win-election
        items:
          role: ("candidate")
          send: ("none")
      - for: [raft/server/start-election, raft/server/retry-election]
        items:
          voted: ("none")
      - for: possible-leaders
        each: running contains item.row and 10 * lastTerms[item.row] + lengths[item.row] >= sort(ranks)[4]
      - for: failover
        let:
          best: position(lengths, max(lengths)) + 1
        items:
          leader: concat("S", best)
          term: term + position(order, best)
    refutation:
      scenario: |
        topic raft
        servers 3
        given S3 role=down
      panels: [cluster]
      before: S1 needs two votes, and S2 is the only other server running. By your rule, S1 cannot win.
      title: One reply is enough
      run: |
        timeout S1
        deliver request-vote S1->S2
        deliver vote S2->S1
        expect leaders = S1
        expect S1.votes = "S1 S2"
      highlight: [S1]
      after: S1 becomes the leader as soon as S2's vote arrives. This is why three servers can tolerate one crash.

  - id: raft/count-votes/old-votes
    habit: counted a vote from an earlier term
    correction: A candidate starts a new count in each election and ignores votes from earlier terms.
    lesson: raft/split-vote
    answers:
      - for: vote-replies
        let:
          counted: 1 + current + late
        items:
          votes: counted
          role: if(counted >= majority, "leader", "candidate")
      - for: raft/server/stale-vote
        items:
          role: ("leader")
          send: ("AppendEntries")
    refutation:
      scenario: |
        topic raft
        servers 3
      setup: |
        cut S1-S3
        timeout S1
        deliver request-vote S1->S2
        timeout S1
        drop request-vote S1->S2
      panels: [cluster]
      before: >-
        S1 is now a candidate for term 2, but S2's vote from term 1 is still in flight. S1 follows your rule and will
        count it.
      title: An old vote elects a second leader
      run: |
        deliver vote S2->S1
        decide S1 role=leader
        timeout S3
        drop request-vote S3->S2
        timeout S3
        deliver request-vote S3->S2
        deliver vote S2->S3
        expect leaders = "S1 S3"
        expect count(S*.term = 2) = 3
        expect broken contains election-safety
      highlight: [S1, S3]
      after: >-
        S1 declares itself the winner, but S2 still has its vote for term 2 and gives it to S3. Term 2 now has two
        leaders.

  - id: raft/count-votes/duplicate-votes
    habit: counted the same server's vote twice
    correction: A candidate counts voters, not replies. A duplicate reply adds nothing.
    lesson: raft/split-vote
    answers:
      - for: vote-replies
        let:
          counted: 1 + current + repeated
        items:
          votes: counted
          role: if(counted >= majority, "leader", "candidate")
      - for: raft/server/duplicate-vote
        items:
          role: ("leader")
          send: ("AppendEntries")
    refutation:
      scenario: |
        topic raft
        servers 5
      setup: |
        partition S1 S2 | S3 S4 S5
        timeout S1
        deliver request-vote S1->S2
        duplicate vote S2->S1
      panels: [cluster]
      before: >-
        S1 needs three votes but can reach only S2. The network has duplicated S2's reply, and S1 follows your rule.
      title: Two voters pass for a majority
      run: |
        deliver vote S2->S1
        deliver vote S2->S1
        decide S1 role=leader
        timeout S4
        deliver request-vote S4->S3
        deliver vote S3->S4
        deliver request-vote S4->S5
        deliver vote S5->S4
        expect leaders = "S1 S4"
        expect broken contains election-safety
      highlight: [S1, S4]
      after: >-
        S1 counts three votes and declares itself the winner. The other three servers elect S4, so term 1 has two
        leaders.

  - id: raft/count-votes/every-vote
    habit: required more than a majority of the votes
    correction: >-
      A candidate wins as soon as more than half of the servers have voted for it. It does not wait for the rest.
    lesson: raft/election
    answers:
      - for: vote-replies
        items:
          role: ("candidate")
      - for: crash-tolerance
        answer: 0
      - also: competing-candidates
        items:
          leader: ("none")
      - also: raft/server/win-election
        items:
          role: ("candidate")
          send: ("none")
    refutation:
      scenario: |
        topic raft
        servers 3
        flaw all-must-agree
        given S3 role=down
      panels: [cluster]
      before: These servers follow your rule and wait for every vote. S3 has crashed.
      title: One crash blocks every election
      run: |
        timeout S1
        deliver request-vote S1->S2
        deliver vote S2->S1
        expect leaders = none
        timeout S2
        deliver request-vote S2->S1
        deliver vote S1->S2
        expect S2.votes = "S1 S2"
        expect leaders = none
      highlight: [S2]
      after: >-
        S1 and then S2 get two of the three votes, but neither becomes the leader. Waiting adds no safety, because no
        rival can also get two votes in the same term.

  - id: raft/grant-vote/second-vote
    habit: let a server vote for two candidates in one term
    correction: A server votes for at most one candidate per term. A candidate has already voted for itself.
    lesson: raft/split-vote
    answers:
      - for: terms-and-votes
        answer: where(i, 1..6, voters[i] = rival or offsets[min(position(order, voters[i]), 5)] <= 0)
      - for: vote-series
        each: terms[item.number] >= known[item.number]
      - for: raft/server/one-vote
        items:
          voted: node.sender
          timer: ("restart")
          reply: ("true")
    refutation:
      scenario: |
        topic raft
        servers 3
      setup: |
        timeout S1
        timeout S3
        deliver request-vote S1->S2
        deliver vote S2->S1
        expect leaders = S1
      panels: [cluster]
      before: >-
        S1 has won term 1 with S2's vote. S3's request for the same term is on its way to S2, which follows your rule.
      title: Both candidates win
      run: |
        decide S2 message=4 voted=S3 reply=true
        deliver vote S2->S3
        expect leaders = "S1 S3"
        expect broken contains election-safety
      highlight: [S1, S3]
      after: S2 switches to S3, but it cannot take back the vote that S1 has counted. Term 1 now has two leaders.

  - id: raft/grant-vote/vote-carries-over
    habit: carried a vote over into a later term
    correction: A vote applies to one term only. A server that adopts a higher term clears its vote and can vote again.
    lesson: raft/election
    answers:
      - for: vote-series
        each: senders[item.number] = senders[1]
      - for: [raft/server/grant-vote, raft/server/qualified-log, raft/server/older-log, raft/server/shorter-log,
              raft/server/step-down]
        when: state.votedFor != "none" and state.votedFor != node.sender
        items:
          voted: state.votedFor
          timer: if(node.event = "RequestVote", "running", item.answer)
          reply: if(node.event = "RequestVote", "false", item.answer)
      - for: [raft/server/newer-reply, raft/server/append, raft/server/conflict, raft/server/missing-entry,
              raft/server/limit-commit]
        items:
          voted: state.votedFor
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 term=1 voted=S1 role=down
        given S2 term=1 voted=S1
        given S3 term=1 voted=S1
      panels: [cluster]
      before: >-
        Every server voted for S1 in term 1, and S1 has crashed. By your rule, S2 has no vote left for a replacement.
      title: S2 votes again in term 2
      run: |
        timeout S3
        deliver request-vote S3->S2
        deliver vote S2->S3
        expect S2.voted = S3
        expect S2.term = 2
        expect leaders = S3
      highlight: [S2]
      after: >-
        S2 moves to term 2 and elects S3. If old votes were binding, a cluster could never replace its first leader.

  - id: raft/grant-vote/earlier-term
    habit: granted a vote for an earlier term
    correction: A server denies any request whose term is lower than its own, even if it never voted in that term.
    lesson: raft/election
    answers:
      - for: terms-and-votes
        answer: each(i, where(j, 1..5, offsets[j] != 0), position(voters, order[i]))
      - for: vote-series
        each: senders[position(terms, terms[item.number])] = senders[item.number]
      - for: raft/server/stale-candidate
        items:
          voted: node.sender
          timer: ("restart")
          reply: ("true")
    refutation:
      scenario: |
        topic raft
        servers 3
      setup: |
        timeout S1
        timeout S3
        deliver request-vote S1->S2
        deliver vote S2->S1
        timeout S2
        expect leaders = S1
      panels: [cluster]
      before: >-
        S1 won term 1 with S2's vote, and S2 has since moved to term 2. S3's request for term 1 is still in flight, and
        S2 will follow your rule.
      title: Term 1 gets a second leader
      run: |
        decide S2 message=4 term=1 role=follower voted=S3 reply=true
        deliver vote S2->S3
        expect leaders = "S1 S3"
        expect broken contains election-safety
      highlight: [S1, S3]
      after: >-
        S2 goes back to term 1 and elects S3 as well. A server remembers only its vote in the current term, so it cannot
        tell whether it already voted in an earlier one.

  - id: raft/grant-vote/needs-higher-term
    habit: denied a valid request in the voter's own term
    correction: >-
      A request does not need a higher term. In its current term, a server can grant a vote if it has not voted yet, or
      if the same candidate asks again.
    lesson: raft/election
    answers:
      - for: vote-series
        each: terms[item.number] > known[item.number]
      - for: [raft/server/repeat-vote, raft/server/grant-vote, raft/server/qualified-log]
        when: input.term = state.currentTerm
        items:
          voted: state.votedFor
          timer: ("running")
          reply: ("false")
    refutation:
      scenario: |
        topic raft
        servers 3
        given S3 role=down
      setup: |
        timeout S1
        duplicate request-vote S1->S2
        deliver request-vote S1->S2
        drop vote S2->S1
      panels: [cluster]
      before: >-
        S2 voted for S1 in term 1, but its reply was lost. By your rule, S2 would deny the second copy of the request,
        and the election would fail.
      title: The repeated vote elects S1
      run: |
        deliver request-vote S1->S2
        deliver vote S2->S1
        expect leaders = S1
        expect S1.term = 1
        expect broken = none
      highlight: [S1]
      after: >-
        S2 gives the same answer again, and S1 wins term 1. This is safe, because S2 has still supported only one
        candidate.

  - id: raft/timeouts/first-timer-only
    habit: let only the first server to time out run for election
    correction: >-
      The other timers keep running while a RequestVote is in flight. Any server that times out before it arrives also
      becomes a candidate.
    lesson: raft/timeouts
    answers:
      - for: timer-race
        each: timeouts[item.number] = min(timeouts)
    refutation:
      scenario: |
        topic raft
        servers 3
        latency 50 ms
        election-timeout S1 150 ms
        election-timeout S2 170 ms
        election-timeout S3 190 ms
      panels: [cluster]
      before: >-
        S1, S2 and S3 time out after 150, 170 and 190 ms, and a message takes 50 ms. By your rule, S1 runs unopposed.
      title: Three candidates split the vote
      run: |
        run 295 ms
        expect count(S*.role = candidate) = 3
        expect count(S*.term = 1) = 3
      highlight: [S2, S3]
      after: S1's requests arrive at 200 ms, after S2 and S3 have voted for themselves. Nobody wins term 1.

  - id: raft/timeouts/only-leader-resets
    habit: kept the timer running after a vote was granted
    correction: Granting a vote restarts the election timer, just as a heartbeat does.
    lesson: raft/election
    answers:
      - for: timer-race
        each: timeouts[item.number] < arrival + 2 * latency
      - for: election-timer
        items:
          start: timeout
      - for: [raft/server/grant-vote, raft/server/repeat-vote, raft/server/qualified-log, raft/server/step-down]
        when: node.event = "RequestVote"
        items:
          timer: ("running")
    refutation:
      scenario: |
        topic raft
        servers 3
        latency 20 ms
        election-timeout S1 150 ms
        election-timeout S2 200 ms
        election-timeout S3 300 ms
        given S3 role=down
      setup: |
        run 165 ms
      panels: [cluster]
      before: >-
        S2's timer is about to expire when S1 asks for its vote. S2 follows your rule and leaves the timer running.
      title: S2 deposes the leader that it just elected
      run: |
        decide S2 message=1 term=1 voted=S1 reply=true
        run until leaders = S1
        run until S1.term = 2
        expect leaders = none
        expect S2.role = candidate
      highlight: [S1, S2]
      after: >-
        S1 wins, but S2 times out before the first heartbeat arrives. Its request for term 2 forces a healthy leader to
        step down.

  - id: raft/timeouts/any-request-resets
    habit: restarted the timer for a request that was denied
    correction: >-
      Denying a vote or rejecting an old leader leaves the election timer running. A follower restarts it only when it
      grants a vote or hears from the current leader.
    lesson: raft/split-vote
    answers:
      - for: election-timer
        items:
          start: timeout + arrival
      - for: [raft/server/one-vote, raft/server/stale-candidate, raft/server/shorter-log, raft/server/older-log,
              raft/server/stale-leader]
        items:
          timer: ("restart")
    refutation:
      scenario: |
        topic raft
        servers 3
        latency 10 ms
        election-timeout S1 150 ms
        election-timeout S2 250 ms
        election-timeout S3 300 ms
        given S1 log=1
        given S2 log=1,1
        given S3 log=1,1 role=down
      panels: [cluster]
      before: >-
        Only S2 can win, because S1's log is behind. S1 times out every 150 ms, and S2 follows your rule with a 250 ms
        timer.
      title: The only electable server never runs
      run: |
        run until S1.term = 2
        decide S2 message=1 term=2 timer=restart reply=false
        run until S1.term = 3
        decide S2 message=4 term=3 timer=restart reply=false
        run until S1.term = 4
        decide S2 message=7 term=4 timer=restart reply=false
        expect leaders = none
        expect S2.role = follower
      highlight: [S2]
      after: >-
        Each of S1's hopeless requests restarts S2's timer. After three elections, S2 is still a follower, and the
        cluster has no leader.

  - id: raft/timeouts/same-term-retry
    habit: held a new election without incrementing the term
    correction: A server increments its term for every election, including a retry.
    lesson: raft/split-vote
    answers:
      - for: election-timer
        items:
          term: term + 1
      - for: raft/server/retry-election
        items:
          term: state.currentTerm
      - for: rejoining-follower
        when: prevote = "off"
        answer: term + 1
      - for: failover
        items:
          term: term + 1
    refutation:
      scenario: |
        topic raft
        servers 3
        given S3 role=down
      setup: |
        timeout S1
        timeout S2
        settle
      panels: [cluster]
      before: S1 and S2 have split the vote in term 1. Both follow your rule and ask again without changing the term.
      title: The vote stays split
      run: |
        decide S1 send=request-vote timer=restart
        deliver request-vote S1->S2
        deliver vote S2->S1
        decide S2 send=request-vote timer=restart
        deliver request-vote S2->S1
        deliver vote S1->S2
        expect count(S*.role = candidate) = 2
        expect S1.term = 1
      highlight: [S1, S2]
      after: >-
        Each server has already voted for itself in term 1, so it denies every retry. Only a new term would let them
        vote again.

  - id: raft/commit/old-term-majority
    habit: committed an earlier term's entry by counting replicas
    correction: >-
      A leader counts replicas only for entries from its own term. Committing such an entry also commits everything
      before it.
    lesson: raft/figure-8
    answers:
      - for: commit-trace
        each: reverse(sort(flatten(first(stored, item.number), 1, 1, 1)))[2]
      - for: raft/server/old-term-entry
        items:
          commit: input.matches_up_to
      - also: committed-entries
        each: item.number <= median
    refutation:
      scenario: |
        topic raft
        servers 3
        flaw commits-old-term
        given S1 role=leader term=4 log=1,2 commit=1 next.S2=2
        given S2 term=4 log=1
        given S3 term=4 log=1,3
      setup: |
        heartbeat S1
        drop append S1->S3
        deliver append S1->S2
        deliver append-reply S2->S1
        expect S1.commit = 2
      panels: [logs, cluster]
      before: >-
        S1 leads term 4 and follows your rule. It has committed entry 2, from term 2, because two of the three servers
        store it.
      title: A committed entry is overwritten
      run: |
        crash S1
        timeout S3
        settle
        expect leaders = S3
        expect S2.terms = "1 3"
        expect broken contains leader-completeness
      highlight: [cell/S2/2]
      after: >-
        S1 crashes, and S3 wins because its log ends in term 3. It then replaces S2's entry 2. If S2 had stored an entry
        from term 4, it would have denied its vote.

  - id: raft/commit/every-server
    habit: waited for every server to store an entry
    correction: A leader needs only a majority of the servers to commit an entry from its term.
    lesson: raft/replication
    answers:
      - for: commit-index
        answer: min(stored)
      - for: joining-server
        answer: if(kind = "voting", 1, min(stored))
      - for: committed-entries
        each: item.number <= if(min(stored) > older, min(stored), 1)
      - for: commit-trace
        let:
          newest: each(x, stored, if(x > older, x, 1))
        each: reverse(sort(flatten(first(newest, item.number), 1, 1, 1)))[4]
      - also: raft/server/commit
        items:
          commit: max(state.commitIndex, min(flatten(state.matchIndex, input.matches_up_to)))
      - for: partitioned-write
        answer: 2
      - for: departing-leader
        items:
          commit: min(stored)
          role: ("leader")
      - for: deposed-commit
        answer: commit
      - for: joint-quorum
        answer: size(order)
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 role=leader log=1 commit=1
        given S2 log=1 commit=1
        given S3 log=1 commit=1
      setup: |
        flaw all-must-agree
        crash S3
      panels: [logs]
      before: S1 follows your rule. S3 has crashed, and a client is about to send two writes.
      title: One crash blocks every write
      run: |
        request S1 x=1
        deliver append S1->S2
        deliver append-reply S2->S1
        request S1 x=2
        deliver append S1->S2
        deliver append-reply S2->S1
        expect S2.terms = "1 1 1"
        expect S1.commit = 1
      highlight: [cell/S1/2, cell/S1/3]
      after: >-
        S1 and S2 store both new entries, but neither entry is committed. Waiting adds no safety, because S3 could not
        win an election without those entries.

  - id: raft/commit/followers-only
    habit: left the leader's own log out of the majority
    correction: The leader counts itself. In a cluster of five, it needs acknowledgments from only two followers.
    lesson: raft/replication
    answers:
      - for: commit-index
        answer: descending[4]
      - for: committed-entries
        each: item.number <= if(sort(stored)[2] > older, sort(stored)[2], 1)
      - for: commit-trace
        let:
          newest: each(x, stored, if(x > older, x, 1))
        each: reverse(sort(flatten(first(newest, item.number), 1, 1, 1)))[3]
      - also: raft/server/commit
        items:
          commit: state.commitIndex
      - for: partitioned-write
        when: size(side) = majority
        answer: 2
      - for: deposed-commit
        answer: max(commit, sort(far)[2])
      - for: joining-server
        answer: flatten(descending, 1)[majority + 1]
      - for: joint-quorum
        answer: max(each(group, [old, new], position(order, where(s, order, group contains s)[floor(size(group) / 2) + 1])))
    refutation:
      scenario: |
        topic raft
        servers 5
        given S1 role=leader log=1 commit=1
        given S2 log=1 commit=1
        given S3 log=1 commit=1
        given S4 log=1 role=down
        given S5 log=1 role=down
      panels: [logs]
      before: Only two followers are running. By your rule, S1 cannot commit another entry.
      title: Two acknowledgments commit the entry
      run: |
        request S1 x=1
        deliver append S1->S2
        deliver append-reply S2->S1
        deliver append S1->S3
        deliver append-reply S3->S1
        expect S1.commit = 2
      highlight: [cell/S1/2]
      after: >-
        Entry 2 is on S1, S2 and S3, so S1 commits it. Any future leader needs a vote from at least one of those three.

  - id: raft/commit/stored-is-committed
    habit: treated every entry in a log as committed
    correction: >-
      Storing an entry does not commit it. The leader waits for a majority, and followers wait to hear from the leader.
    lesson: raft/replication
    answers:
      - for: [commit-index, deposed-commit, joining-server]
        answer: total
      - for: committed-entries
        each: ("yes")
      - for: commit-trace
        each: total
      - for: partitioned-write
        answer: 1
      - for: departing-leader
        items:
          commit: total
          role: ("follower")
      - for: [raft/server/commit, raft/server/await-replicas, raft/server/old-term-entry, raft/server/late-reply]
        items:
          commit: size(state.log)
      - for: raft/server/accept-command
        items:
          commit: size(state.log) + 1
      - for: raft/server/send-entries
        items:
          leader-commit: size(state.log)
      - for: [raft/server/learn-commit, raft/server/append, raft/server/conflict]
        when: input.entries != "none"
        items:
          commit: input.prevLogIndex + size(input.entries)
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 role=leader log=1,1 commit=1
        given S2 log=1 commit=1
        given S3 log=1 commit=1
      panels: [logs, cluster]
      before: Only the leader, S1, stores entry 2. It follows your rule and commits the entry without waiting.
      title: A committed write is lost
      run: |
        decide S1 commit=2
        crash S1
        timeout S2
        deliver request-vote S2->S3
        deliver vote S3->S2
        deliver append S2->S3
        deliver append-reply S3->S2
        request S2 x=9
        deliver append S2->S3
        deliver append-reply S3->S2
        expect S3.terms = "1 2"
        expect S2.commit = 2
        expect broken contains state-machine-safety
      highlight: [cell/S1/2, cell/S2/2]
      after: S1 crashes, and S2 wins without ever having seen the write. It commits a different command at index 2.

  - id: raft/commit/one-acknowledgment
    habit: committed an entry after a single acknowledgment
    correction: >-
      An entry must be on a majority of the servers. In a cluster of five, that takes the leader and two followers.
    lesson: raft/replication
    answers:
      - for: commit-trace
        each: max(each(x, first(stored, item.number), if(x > older, x, 1)))
      - also: commit-index
        answer: max(stored)
      - also: committed-entries
        each: item.number <= if(max(stored) > older, max(stored), 1)
      - for: raft/server/await-replicas
        items:
          commit: input.matches_up_to
      - for: deposed-commit
        answer: total
    refutation:
      scenario: |
        topic raft
        servers 5
        given S1 role=leader log=1,1 commit=1 match.S2=2
        given S2 log=1,1 commit=1
        given S3 log=1 commit=1
        given S4 log=1 commit=1
        given S5 log=1 commit=1
      panels: [logs, cluster]
      before: Only S2 has acknowledged entry 2. The leader, S1, follows your rule.
      title: The next leader lacks a committed write
      run: |
        decide S1 commit=2
        crash S1
        timeout S3
        deliver request-vote S3->S4
        deliver vote S4->S3
        deliver request-vote S3->S5
        deliver vote S5->S3
        expect leaders = S3
        expect broken contains leader-completeness
      highlight: [cell/S1/2, log/S3]
      after: >-
        S1 commits entry 2 and crashes. S3 then wins with votes from S4 and S5, although none of the three has that
        entry.

  - id: raft/commit/own-term-only
    habit: left entries uncommitted before a committed entry
    correction: Committing an entry also commits every entry before it, including those from earlier terms.
    lesson: raft/figure-8
    answers:
      - for: committed-entries
        each: item.number = 1 or (item.number > older and item.number <= median)
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 role=leader term=4 log=1,2 commit=1
        given S2 term=4 log=1,2 commit=1
        given S3 term=4 log=1 commit=1
      panels: [logs]
      before: >-
        S1 leads term 4 and is about to receive a write. By your rule, entry 2 stays uncommitted because it is from term
        2.
      title: Entries 2 and 3 are committed together
      run: |
        request S1 x=9
        deliver append S1->S2
        deliver append-reply S2->S1
        expect S1.commit = 3
        expect S1.applied = 3
      highlight: [cell/S1/2, cell/S1/3]
      after: >-
        Entry 3 reaches a majority, and the commit index jumps from 1 to 3. Every future leader must have entry 3, and
        any log with that entry also has entry 2.

  - id: raft/append-entries/no-check
    habit: accepted a request that fails the consistency check
    correction: A follower rejects AppendEntries unless it has an entry at prevLogIndex whose term is prevLogTerm.
    lesson: raft/figure-7
    answers:
      - for: log-after-requests
        when: next = shared + 2
        let:
          sent: split(leaderLog, ",")
        each: if(item.row > 3 or item.column < next, item.answer, if(item.column < next + batch and item.column <= size(sent), sent[item.column], "none"))
      - for: [raft/server/mismatch, raft/server/missing-entry, raft/server/reset-timer]
        when: correct.reply = "false"
        let:
          added: without(input.entries, "none")
        items:
          log: join(flatten(first(state.log, min(input.prevLogIndex, size(state.log))), added), " ")
          commit: max(state.commitIndex, min(input.leaderCommit, input.prevLogIndex + size(added)))
          reply: ("true")
      - for: trace-indexes
        each: if(item.column = 1, "true", min(next - 1 + batch * (item.row - 1), shared + newer) + item.column - 2)
      - for: backtracking
        answer: 0
    refutation:
      scenario: |
        topic raft
        servers 3
        flaw skips-consistency-check
        given S1 role=leader term=3 log=1,3 commit=1
        given S2 term=3 log=1,2
        given S3 term=3 log=1,3
      panels: [logs]
      before: S2's entry 2 differs from the leader's. S2 follows your rule when the leader sends entry 3.
      title: Two servers commit different commands
      run: |
        request S1 x=9
        deliver append S1->S2
        deliver append-reply S2->S1
        heartbeat S1
        deliver append S1->S2
        deliver append-reply S2->S1
        expect S2.terms = "1 2 3"
        expect S2.commit = 3
        expect broken contains state-machine-safety
      highlight: [cell/S1/2, cell/S2/2]
      after: >-
        S2 accepts entry 3, so S1 assumes that the logs match and never repairs entry 2. The two servers then apply
        different commands at that index.

  - id: raft/append-entries/always-truncate
    habit: deleted entries that did not conflict with the request
    correction: >-
      A follower deletes entries only when the request has a different term at the same index. Otherwise, it keeps the
      rest of its log.
    lesson: raft/next-index
    answers:
      - for: log-after-requests
        header: flaw cuts-to-message
      - for: [raft/server/delayed-append, raft/server/limit-commit]
        let:
          added: without(input.entries, "none")
        items:
          log: join(flatten(first(state.log, input.prevLogIndex), added), " ")
    refutation:
      scenario: |
        topic raft
        servers 3
        reorder on
        flaw cuts-to-message
        given S1 role=leader log=1 commit=1
        given S2 log=1 commit=1
        given S3 log=1 commit=1
      setup: |
        heartbeat S1
        cut S1-S3
        request S1 x=9
        heartbeat S1
        deliver 3
        deliver append-reply S2->S1
        expect S1.commit = 2
      panels: [cluster, logs]
      before: >-
        S1 committed entry 2 after S2 stored it. An older heartbeat, which covers only entry 1, is still on its way to
        S2. S2 follows your rule.
      title: A late heartbeat erases a committed entry
      run: |
        deliver 1
        expect S2.terms = 1
        crash S1
        timeout S3
        deliver request-vote S3->S2
        deliver vote S2->S3
        expect leaders = S3
        expect broken contains leader-completeness
      highlight: [cell/S1/2]
      after: S2 deletes entry 2, leaving it only on S1. When S1 crashes, S3 becomes the leader without that write.

  - id: raft/append-entries/keep-suffix
    habit: kept the entries that follow a conflict
    correction: >-
      A follower deletes a conflicting entry and every entry after it, even those beyond the end of the request.
    lesson: raft/figure-7
    answers:
      - for: log-after-requests
        let:
          sent: split(leaderLog, ",")
          own: flatten(repeat(1, shared), repeat(2, stale), repeat("none", 6))
          starts: ([next, if(next <= shared + 1, next + batch, next - 1)])
        each: if(size(where(s, first(starts, (item.row - 1) / 2), s <= shared + 1 and item.column >= s and item.column < s + batch)) > 0 and item.column <= size(sent), sent[item.column], own[item.column])
      - for: raft/server/conflict
        let:
          replaced: flatten(first(state.log, input.prevLogIndex), input.entries)
        items:
          log: join(flatten(replaced, each(i, where(j, 1..size(state.log), j > size(replaced)), state.log[i])), " ")
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 role=leader term=3 log=1,3 commit=1 next.S2=2
        given S2 term=3 log=1,2,2
        given S3 term=3 log=1
      setup: |
        heartbeat S1
      panels: [logs]
      before: >-
        S2 has two uncommitted entries from term 2. The leader is sending its own entry 2, and S2 follows your rule.
      title: S2 ends up with a log that no leader wrote
      run: |
        decide S2 message=1 store=2 reply=true
        deliver append-reply S2->S1
        expect S2.terms = "1 3 2"
        expect S1.commit = 2
      highlight: [cell/S2/3]
      after: >-
        An entry from term 2 now follows a committed entry from term 3. Elections compare last terms, so S2's log looks
        older than it is.

  - id: raft/append-entries/append-at-end
    habit: appended entries without regard to their indexes
    correction: >-
      The entries belong right after prevLogIndex. A follower skips those that it already has and replaces those that
      conflict.
    lesson: raft/figure-7
    answers:
      - for: [raft/server/append, raft/server/conflict, raft/server/delayed-append]
        let:
          added: without(input.entries, "none")
        items:
          log: join(flatten(state.log, added), " ")
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 role=leader term=3 log=1,3 commit=1 next.S2=2
        given S2 term=3 log=1,2
        given S3 term=3 log=1
      setup: |
        heartbeat S1
      panels: [logs]
      before: The leader is sending entry 2. S2 already has a different entry at that index, and it follows your rule.
      title: The entry lands at the wrong index
      run: |
        decide S2 message=1 store=3 reply=true
        deliver append-reply S2->S1
        decide S2 commit=2
        expect S2.terms = "1 2 3"
        expect broken contains state-machine-safety
      highlight: [cell/S1/2, cell/S2/2]
      after: >-
        S2 stores the leader's entry at index 3 and reports success. Once index 2 is committed, the two servers apply
        different commands there.

  - id: raft/append-entries/copies-commit
    habit: copied leaderCommit without checking it
    correction: >-
      A follower raises its commit index only when it accepts a request, and only as far as the last entry that the
      request covers. It never lowers the index to match a request.
    lesson: raft/replication
    answers:
      - for: [raft/server/mismatch, raft/server/delayed-append, raft/server/limit-commit]
        items:
          commit: input.leaderCommit
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 role=leader term=3 log=1,1,3 commit=3 next.S2=2
        given S2 term=3 log=1,1,2 commit=1
        given S3 term=3 log=1,1,3 commit=3
      setup: |
        heartbeat S1
      panels: [logs]
      before: S1's request to S2 carries only entry 2, and its leaderCommit is 3. S2 follows your rule.
      title: S2 commits the wrong entry
      run: |
        decide S2 message=1 commit=3 reply=true
        expect S2.terms = "1 1 2"
        expect S2.commit = 3
        expect broken contains state-machine-safety
      highlight: [cell/S1/3, cell/S2/3]
      after: >-
        S2 commits its own entry 3, which differs from the leader's. The request showed only that the logs match up to
        index 2.

  - id: raft/append-entries/never-overwrites
    habit: refused to overwrite a follower's conflicting entry
    correction: >-
      Only a leader's log is append-only. Once the consistency check passes, a follower replaces conflicting entries
      with the leader's.
    lesson: raft/figure-7
    answers:
      - for: log-after-requests
        each: flatten(repeat(1, shared), repeat(2, stale), repeat("none", 6))[item.column]
      - for: raft/server/conflict
        items:
          log: join(state.log, " ")
          commit: state.commitIndex
          reply: ("false")
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 role=leader term=3 log=1,3 commit=1 next.S2=2
        given S2 term=3 log=1,2 commit=1
        given S3 term=3 log=1 role=down
      panels: [logs]
      before: >-
        S3 is down, so S1 needs S2 to commit entry 2. By your rule, S2 keeps its own entry 2 and blocks every write.
      title: The leader's entry replaces S2's
      run: |
        heartbeat S1
        deliver append S1->S2
        deliver append-reply S2->S1
        expect S2.terms = "1 3"
        expect S1.commit = 2
        expect broken = none
      highlight: [cell/S2/2]
      after: >-
        S2 overwrites its entry, and S1 commits the new one. The old entry cannot have been committed, because a leader
        has all the entries committed in earlier terms.

  - id: raft/compare-logs/longer-log
    habit: chose the longer log
    correction: Raft compares the terms of the last entries first. Length only breaks a tie.
    lesson: raft/leader-crash
    answers:
      - for: up-to-date-log
        answer: where(i, 1..4, lengths[voters[i]] <= lengths[c])
      - for: possible-leaders
        each: running contains item.row and size(where(i, running, lengths[i] <= lengths[item.row])) >= 3
      - for: [raft/server/older-log, raft/server/qualified-log, raft/server/grant-vote]
        let:
          grants: input.lastLogIndex >= size(state.log)
        items:
          voted: if(grants, node.sender, "none")
          timer: if(grants, "restart", "running")
          reply: if(grants, "true", "false")
    refutation:
      scenario: |
        topic raft
        servers 3
        flaw longest-log-wins
        given S1 role=leader term=2 log=1,2 commit=2
        given S2 term=2 log=1,2 commit=1
        given S3 term=2 log=1,1,1 commit=1
      panels: [logs, cluster]
      before: >-
        These servers follow your rule. S1 has committed entry 2 and confirmed the write to its client, and is about to
        crash. S3 has the longest log, but its entry 2 is from an earlier term.
      title: A committed write is lost
      run: |
        crash S1
        timeout S3
        run until S2.terms = "1 1 1"
        expect leaders = S3
        expect broken contains leader-completeness
      highlight: [cell/S2/2]
      after: >-
        S2 votes for the longer log, so S3 becomes the leader and overwrites entry 2. In real Raft, S2 denies its vote,
        because its own log ends in a later term.

  - id: raft/compare-logs/last-term-only
    habit: ignored length when two logs ended in the same term
    correction: If the last terms are equal, a server denies its vote to a candidate with a shorter log.
    lesson: raft/leader-crash
    answers:
      - for: up-to-date-log
        answer: where(i, 1..4, lastTerms[voters[i]] <= lastTerms[c])
      - also: failover
        items:
          leader: concat("S", order[1])
          term: term + 1
      - also: raft/server/shorter-log
        items:
          voted: node.sender
          timer: ("restart")
          reply: ("true")
      - for: possible-leaders
        each: running contains item.row and size(where(i, running, lastTerms[i] <= lastTerms[item.row])) >= 3
    refutation:
      scenario: |
        topic raft
        servers 3
        flaw grants-stale-log
        given S1 log=1,1 commit=2 role=down
        given S2 log=1,1
        given S3 log=1
      panels: [logs, cluster]
      before: >-
        S1 committed entry 2 and crashed. S3 lacks that entry, but its log also ends in term 1, so by your rule it gets
        S2's vote.
      title: The shorter log erases a committed write
      run: |
        timeout S3
        deliver request-vote S3->S2
        deliver vote S2->S3
        deliver append S3->S2
        deliver append-reply S2->S3
        request S3 x=9
        deliver append S3->S2
        deliver append-reply S2->S3
        expect S2.terms = "1 2"
        expect broken contains leader-completeness
      highlight: [cell/S2/2]
      after: S3 wins and puts its next command at index 2. That overwrites the committed entry in S2's log.

  - id: raft/compare-logs/strictly-newer
    habit: denied a vote to a candidate with an equal log
    correction: The candidate's log must be at least as up to date as the voter's. An equal log qualifies.
    lesson: raft/leader-crash
    answers:
      - for: up-to-date-log
        answer: where(i, 1..4, 10 * lastTerms[voters[i]] + lengths[voters[i]] < 10 * lastTerms[c] + lengths[c])
      - for: vote-series
        each: ("no")
      - for: [raft/server/qualified-log, raft/server/grant-vote, raft/server/step-down]
        when: node.event = "RequestVote" and input.lastLogIndex = size(state.log) and input.lastLogTerm = max(state.log)
        items:
          voted: ("none")
          timer: ("running")
          reply: ("false")
      - also: possible-leaders
        each: running contains item.row and 10 * lastTerms[item.row] + lengths[item.row] > sort(ranks)[2]
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 log=1,1 role=down
        given S2 log=1,1 commit=2
        given S3 log=1,1 commit=2
      panels: [cluster, logs]
      before: S1 replicated its whole log before it crashed. S2 and S3 follow your rule.
      title: Nobody can win
      run: |
        timeout S2
        decide S3 message=2 term=2 reply=false
        deliver vote S3->S2
        timeout S3
        decide S2 message=5 term=3 role=follower reply=false
        deliver vote S2->S3
        expect leaders = none
        expect S2.term = 3
      highlight: [log/S2, log/S3]
      after: S2 and S3 deny each other's requests. Only a leader can add entries, so the tie will never be broken.

  - id: raft/compare-logs/best-log-only
    habit: let only the most up-to-date server win
    correction: >-
      A candidate does not need the best log in the cluster. Its log only has to be at least as up to date as those of a
      majority, counting itself.
    lesson: raft/leader-crash
    answers:
      - for: possible-leaders
        each: running contains item.row and 10 * lastTerms[item.row] + lengths[item.row] >= max(ranks)
      - for: failover
        let:
          best: position(lengths, max(lengths)) + 1
        items:
          leader: concat("S", best)
          term: term + position(order, best)
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 log=1,1,1 commit=2
        given S2 log=1,1 commit=2
        given S3 log=1,1 commit=2
      panels: [cluster, logs]
      before: S1 has the most up-to-date log, but S2 is about to time out. By your rule, S2 must lose.
      title: S2 wins without the best log
      run: |
        timeout S2
        deliver request-vote S2->S1
        deliver vote S1->S2
        deliver request-vote S2->S3
        deliver vote S3->S2
        expect leaders = S2
        expect S2.votes = "S2 S3"
        expect broken = none
      highlight: [log/S2]
      after: >-
        S1 denies its vote, but S2 and S3 are a majority. This is safe, because S1's extra entry was never committed.

  - id: raft/compare-logs/ignores-logs
    habit: granted votes without comparing the logs
    correction: >-
      A higher term is not enough to earn a vote. The candidate's log must also be at least as up to date as the
      voter's.
    lesson: raft/leader-crash
    answers:
      - for: up-to-date-log
        answer: 1..4
      - for: possible-leaders
        each: running contains item.row
      - also: failover
        items:
          leader: concat("S", order[1])
          term: term + 1
      - also: [raft/server/shorter-log, raft/server/older-log, raft/server/step-down]
        when: node.event = "RequestVote"
        items:
          voted: node.sender
          timer: ("restart")
          reply: ("true")
    refutation:
      scenario: |
        topic raft
        servers 3
        flaw grants-stale-log
        given S1 term=2 log=1,2,2 commit=3 role=down
        given S2 term=2 log=1,2,2
        given S3 term=2 log=1
      panels: [logs, cluster]
      before: >-
        S1 committed entries 2 and 3 and crashed. S3 has neither entry and is about to time out. S2 follows your rule.
      title: Two committed writes are lost
      run: |
        timeout S3
        deliver request-vote S3->S2
        deliver vote S2->S3
        deliver append S3->S2
        deliver append-reply S2->S3
        request S3 x=9
        deliver append S3->S2
        deliver append-reply S2->S3
        expect S2.terms = "1 3"
        expect broken contains leader-completeness
      highlight: [cell/S2/2]
      after: S3 wins with S2's vote. Its first write replaces both committed entries in S2's log.

  - id: raft/stale-leader/minority-commits
    habit: let a leader commit without a majority
    correction: A leader on the minority side of a partition can append new entries, but it cannot commit them.
    lesson: raft/minority
    answers:
      - for: partitioned-write
        answer: 1
      - for: deposed-commit
        answer: total
      - for: partitioned-reads
        items:
          old: concat("x=", values[2])
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 role=leader log=1:x=1 commit=1
        given S2 log=1:x=1 commit=1
        given S3 log=1:x=1 commit=1
      setup: |
        partition S1 | S2 S3
        timeout S2
        settle
      panels: [logs]
      before: >-
        A partition has isolated S1, and S2 has won term 2. S1 follows your rule, and each leader is about to receive a
        write.
      title: The two sides commit different writes
      run: |
        request S1 x=2
        decide S1 commit=2
        request S2 x=3
        deliver append S2->S3
        deliver append-reply S3->S2
        expect S2.commit = 2
        expect broken contains state-machine-safety
      highlight: [cell/S1/2, cell/S2/2]
      after: Both leaders commit an entry at index 2. Only one of those writes can survive when the partition heals.

  - id: raft/stale-leader/knows-at-once
    habit: assumed that a cut-off leader makes no progress
    correction: >-
      In basic Raft, a leader keeps appending entries and counting acknowledgments until it sees a higher term.
    lesson: raft/deposed-leader
    answers:
      - for: partitioned-write
        when: not commits
        answer: 3
      - for: deposed-commit
        answer: commit
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 role=leader log=1:x=1 commit=1
        given S2 log=1:x=1 commit=1
        given S3 log=1:x=1 commit=1
      setup: |
        partition S1 | S2 S3
      panels: [cluster, logs]
      before: A partition has isolated the leader, S1. By your rule, S1 does nothing more once the others replace it.
      title: The old leader keeps working
      run: |
        timeout S2
        deliver request-vote S2->S3
        deliver vote S3->S2
        request S1 x=2
        expect leaders = "S1 S2"
        expect S1.terms = "1 1"
        expect S1.commit = 1
      highlight: [cell/S1/2]
      after: >-
        S2 wins term 2, but the news cannot reach S1. S1 still leads term 1 and appends a client's write, which stays
        uncommitted.

  - id: raft/stale-leader/keeps-role
    habit: did not make a server step down for a higher term
    correction: A leader or candidate that sees a higher term in any message becomes a follower.
    lesson: raft/minority
    answers:
      - for: [raft/server/step-down, raft/server/newer-reply]
        items:
          role: node.role
    refutation:
      scenario: |
        topic raft
        servers 3
        flaw ignores-newer-term
        given S1 role=leader log=1:x=1 commit=1
        given S2 log=1:x=1 commit=1
        given S3 log=1:x=1 commit=1
      setup: |
        timeout S2
        drop request-vote S2->S1
        deliver request-vote S2->S3
        deliver vote S3->S2
      panels: [cluster]
      before: S2 has won term 2, and its first heartbeat is on its way to the old leader. S1 follows your rule.
      title: Two leaders in term 2
      run: |
        deliver append S2->S1
        expect leaders = "S1 S2"
        expect S1.term = 2
      highlight: [S1, S2]
      after: >-
        S1 now leads term 2 without having won a single vote in it. Followers can no longer use the term to tell which
        leader is stale.

  - id: raft/stale-leader/ignores-terms
    habit: ignored a message's term
    correction: >-
      A server checks the term first. It rejects or ignores a message from a lower term, and it adopts a higher term.
    lesson: raft/minority
    answers:
      - for: raft/server/stale-leader
        let:
          added: without(input.entries, "none")
        items:
          log: join(flatten(first(state.log, input.prevLogIndex), added), " ")
          timer: ("restart")
          reply: ("true")
      - for: raft/server/stale-reply
        items:
          match: input.matches_up_to
          next: input.matches_up_to + 1
          commit: input.matches_up_to
      - for: raft/server/newer-reply
        items:
          term: state.currentTerm
          role: node.role
          voted: state.votedFor
          next: max(state.nextIndex_ - 1, 1)
      - for: raft/server/step-down
        when: node.event = "RequestVote"
        items:
          term: state.currentTerm
          role: node.role
          voted: state.votedFor
          timer: ("running")
          reply: ("false")
      - for: raft/server/stale-vote
        items:
          role: ("leader")
          send: ("AppendEntries")
      - for: rejoining-follower
        answer: term
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 role=leader log=1:x=1 commit=1
        given S2 log=1:x=1 commit=1
        given S3 log=1:x=1 commit=1
      setup: |
        request S1 x=2
        timeout S3
        deliver request-vote S3->S2
        deliver vote S2->S3
        deliver append S3->S2
        deliver append-reply S2->S3
        request S3 x=3
        deliver append S3->S2
        deliver append-reply S2->S3
        expect S3.commit = 2
      panels: [logs]
      before: >-
        S3 has won term 2 and committed entry 2 with S2's help. A request from the old leader, S1, is still on its way
        to S2, which follows your rule.
      title: The old leader overwrites a committed entry
      run: |
        decide S2 message=1 store=2 reply=true
        expect S2.terms = "1 1"
        expect S3.terms = "1 2"
      highlight: [cell/S2/2]
      after: >-
        The logs match at index 1, so S2 accepts the request and replaces entry 2. The committed write is now stored
        only on S3.

  - id: raft/indexes/match-follows-next
    habit: raised matchIndex after a rejection
    correction: >-
      nextIndex is a guess, but matchIndex records what the follower has confirmed. Only a successful reply raises it.
    lesson: raft/next-index
    answers:
      - for: trace-indexes
        items:
          match1: correct.next1 - 1
          match2: correct.next2 - 1
          match3: correct.next3 - 1
      - for: raft/server/backtrack
        items:
          match: input.for_prevLogIndex
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 role=leader term=2 log=1,2,2 commit=1
        given S2 term=2 log=1
        given S3 term=2 log=1
      setup: |
        heartbeat S1
        deliver append S1->S2
      panels: [indexes]
      before: >-
        S2 has only entry 1, so it has rejected a request. S1 follows your rule and keeps matchIndex just below
        nextIndex.
      title: S1 counts a replica that does not exist
      run: |
        decide S1 message=3 next=3 match=2 commit=2
        expect S1.match.S2 = 2
        expect S1.commit = 2
        expect S2.terms = 1
      highlight: [cell/S1/2]
      after: >-
        With a matchIndex of 2 for S2, entry 2 appears to be on a majority, so S1 commits it. In fact, only S1 stores
        that entry.

  - id: raft/indexes/checks-next
    habit: treated nextIndex as the entry that must match
    correction: nextIndex is the first entry to send. The consistency check uses the entry before it, at nextIndex − 1.
    lesson: raft/next-index
    answers:
      - for: backtracking
        answer: newer + 1
      - for: trace-indexes
        each: if(item.column = 1, if(previous[3 * item.row - 5] > 0 or previous[3 * item.row - 4] <= shared, "true", "false"), if(previous[3 * item.row - 3] = "true", min(previous[3 * item.row - 4] - 1 + batch, shared + newer) + item.column - 2, if(item.column = 2, 0, previous[3 * item.row - 4] - 1)))
      - for: raft/server/send-entries
        items:
          prev: min(state.nextIndex_, size(state.log))
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 role=leader term=3 log=1,1,3 next.S2=3
        given S2 term=3 log=1,1,2
        given S3 term=3 log=1,1,3
      panels: [indexes]
      before: >-
        S1's nextIndex for S2 is 3, and their logs differ at that index. By your rule, S2 rejects the next request.
      title: S2 accepts the first request
      run: |
        heartbeat S1
        deliver append S1->S2
        deliver append-reply S2->S1
        expect S2.terms = "1 1 3"
        expect S1.match.S2 = 3
      highlight: [cell/S2/3]
      after: >-
        The request checks entry 2, where the logs agree. S2 replaces its entry 3 with the leader's, and matchIndex
        becomes 3.

  - id: raft/indexes/success-means-all
    habit: treated one success as confirming the whole log
    correction: >-
      A success confirms the log only up to the last entry in that request. matchIndex becomes prevLogIndex plus the
      number of entries sent.
    lesson: raft/next-index
    answers:
      - for: trace-indexes
        each: if(item.column = 1, if(previous[3 * item.row - 5] > 0 or previous[3 * item.row - 4] <= shared + 1, "true", "false"), if(previous[3 * item.row - 3] = "true", shared + newer + item.column - 2, if(item.column = 2, 0, previous[3 * item.row - 4] - 1)))
      - for: [raft/server/commit, raft/server/await-replicas, raft/server/old-term-entry]
        also: raft/server/late-reply
        when: input.success = "true"
        items:
          match: size(state.log)
          next: size(state.log) + 1
          commit: if(size(node.others) = 2 and max(state.log) = state.currentTerm, size(state.log), item.answer)
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 role=leader log=1,1,1,1 commit=1 next.S2=2
        given S2 log=1
        given S3 log=1
      setup: |
        heartbeat S1
      panels: [indexes]
      before: >-
        S1 has four entries, but its request to S2 carries only entry 2. S1 will follow your rule when the reply
        arrives.
      title: S1 commits entries that it never sent
      run: |
        deliver append S1->S2
        decide S1 message=3 match=4 next=5 commit=4
        expect S1.commit = 4
        expect S2.terms = "1 1"
      highlight: [cell/S1/3, cell/S1/4]
      after: >-
        S1 sets matchIndex to 4 and commits its whole log. No other server has entries 3 and 4, so one crash could lose
        both writes.

  - id: raft/indexes/knows-follower-log
    habit: backtracked from the end of the follower's log
    correction: >-
      The leader cannot see a follower's log. It starts from the end of its own log and lowers nextIndex after each
      rejection.
    lesson: raft/figure-7
    answers:
      - for: backtracking
        answer: stale
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 role=leader term=3 log=1,3,3,3
        given S2 term=3 log=1,2
        given S3 term=3 log=1,3,3,3
      panels: [indexes]
      before: S2 has one conflicting entry, so your rule predicts one rejection. S1's nextIndex for S2 starts at 5.
      title: S2 rejects three requests
      run: |
        heartbeat S1
        deliver append S1->S2
        deliver append-reply S2->S1
        deliver append S1->S2
        deliver append-reply S2->S1
        deliver append S1->S2
        deliver append-reply S2->S1
        expect S1.next.S2 = 2
        expect S1.match.S2 = 0
      highlight: [log/S2]
      after: >-
        The checks at indexes 4 and 3 fail because S2 has no entry there, and the check at index 2 finds the conflict.
        Only then does nextIndex reach 2.

  - id: raft/indexes/index-only
    habit: checked prevLogIndex but not prevLogTerm
    correction: >-
      Having an entry at prevLogIndex is not enough. The follower rejects the request unless that entry's term is
      prevLogTerm.
    lesson: raft/figure-7
    answers:
      - for: backtracking
        answer: max(newer - stale, 0)
      - for: trace-indexes
        let:
          rejections: max(next - 1 - shared - stale, 0)
        each: if(item.row - 1 <= rejections, ["false", 0, next - item.row + 1][item.column], if(item.column = 1, "true", min(next - rejections - 1 + batch * (item.row - 1 - rejections), shared + newer) + item.column - 2))
      - for: log-after-requests
        when: next = shared + 2
        let:
          sent: split(leaderLog, ",")
        each: if(item.row > 3 or item.column < next, item.answer, if(item.column < next + batch and item.column <= size(sent), sent[item.column], "none"))
      - for: raft/server/mismatch
        let:
          added: without(input.entries, "none")
        items:
          log: join(flatten(first(state.log, min(input.prevLogIndex, size(state.log))), added), " ")
          commit: max(state.commitIndex, min(input.leaderCommit, input.prevLogIndex + size(added)))
          reply: ("true")
    refutation:
      scenario: |
        topic raft
        servers 3
        flaw skips-consistency-check
        given S1 role=leader term=3 log=1,3 commit=1
        given S2 term=3 log=1,2
        given S3 term=3 log=1,3
      panels: [indexes]
      before: >-
        S2 has an entry at index 2, but its term differs from the leader's. S2 follows your rule when S1 sends entry 3.
      title: Two logs share an entry but differ before it
      run: |
        request S1 x=9
        deliver append S1->S2
        deliver append-reply S2->S1
        expect S2.terms = "1 2 3"
        expect S1.match.S2 = 3
        expect broken contains log-matching
      highlight: [cell/S1/2, cell/S2/2]
      after: >-
        S2 accepts entry 3, which violates the Log Matching Property. S1 sets matchIndex to 3, so it never goes back to
        repair entry 2.

  - id: raft/indexes/one-per-success
    habit: advanced the indexes by one for a batch of entries
    correction: >-
      A success confirms every entry in the request. matchIndex becomes the last index sent, and nextIndex is one
      higher.
    lesson: raft/next-index
    answers:
      - for: trace-indexes
        when: batch > 1
        let:
          rejections: max(next - 1 - shared, 0)
        each: if(item.column = 1 or item.row - 1 <= rejections, item.answer, next - 2 * rejections + item.row + item.column - 4)
    refutation:
      scenario: |
        topic raft
        servers 3
        batch 3
        given S1 role=leader log=1,1,1,1 commit=1 next.S2=2
        given S2 log=1
        given S3 log=1
      panels: [indexes]
      before: >-
        S1 is about to send entries 2 to 4 to S2 in one request. By your rule, the reply moves nextIndex from 2 to 3.
      title: One reply confirms three entries
      run: |
        heartbeat S1
        deliver append S1->S2
        deliver append-reply S2->S1
        expect S1.match.S2 = 4
        expect S1.next.S2 = 5
      highlight: [log/S2]
      after: S1 sets matchIndex to 4 and nextIndex to 5. It has no reason to send entries 3 and 4 again.

  - id: raft/recovery/forgets-vote
    habit: cleared a server's vote when it restarted
    correction: A server writes its vote to disk before it replies, so the vote survives a crash.
    lesson: raft/disk
    answers:
      - for: state-after-restart
        items:
          vote: ("none")
      - for: raft/server/restart
        items:
          voted: ("none")
    refutation:
      scenario: |
        topic raft
        servers 3
        flaw forgets-vote
      setup: |
        timeout S1
        deliver request-vote S1->S2
        deliver vote S2->S1
        timeout S3
      panels: [cluster]
      before: >-
        S1 has won term 1 with S2's vote, and S3 is a candidate in the same term. S2 follows your rule and is about to
        restart.
      title: S2 votes twice
      run: |
        crash S2
        restart S2
        deliver request-vote S3->S2
        deliver vote S2->S3
        expect leaders = "S1 S3"
        expect broken contains election-safety
      highlight: [S1, S3]
      after: S2 comes back with no record of its vote and elects S3 too. Term 1 now has two leaders.

  - id: raft/recovery/keeps-commit
    habit: kept the commit index across a restart
    correction: >-
      The commit index and the state machine are kept only in memory. A server restarts from its snapshot, or from index
      0 if it has none.
    lesson: raft/disk
    answers:
      - for: state-after-restart
        items:
          commit: commit
      - for: snapshot-recovery
        answer: total - later
      - for: raft/server/restart
        items:
          commit: state.commitIndex
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 role=leader log=1,1,1 commit=3
        given S2 log=1,1,1 commit=3
        given S3 log=1,1,1 commit=3
      panels: [logs]
      before: S2 knows that all three entries are committed. By your rule, it will still know that after a restart.
      title: S2's commit index returns to 0
      run: |
        crash S2
        restart S2
        expect S2.commit = 0
        expect S2.terms = "1 1 1"
      highlight: [log/S2]
      after: >-
        S2 still has the entries, but none is marked as committed. Saving the commit index is unnecessary, because every
        heartbeat carries it.

  - id: raft/recovery/drops-uncommitted
    habit: dropped uncommitted entries in a restart
    correction: The whole log is on disk, including entries that the server does not yet know to be committed.
    lesson: raft/disk
    answers:
      - for: state-after-restart
        items:
          log: join(first(terms, commit), " ")
      - for: raft/server/restart
        items:
          log: join(first(state.log, state.commitIndex), " ")
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 role=leader log=1,1 commit=2 match.S2=2
        given S2 log=1,1 commit=1
        given S3 log=1 commit=1
      panels: [cluster, logs]
      before: >-
        S1 has committed entry 2, but S2 does not know that yet. Both are about to lose power, and S2 will follow your
        rule when it restarts.
      title: A restart loses a committed write
      run: |
        crash S1
        crash S2
        restart S2
        decide S2 length=1
        timeout S3
        deliver request-vote S3->S2
        deliver vote S2->S3
        expect leaders = S3
        expect broken contains leader-completeness
      highlight: [cell/S1/2]
      after: >-
        S2 discards entry 2, so it has no reason to deny S3 its vote. The new leader lacks a write that S1 had
        committed.

  - id: raft/recovery/replays-everything
    habit: replayed entries that the snapshot already covers
    correction: A restarted server loads its snapshot and applies only the entries after it.
    lesson: raft/snapshots
    answers:
      - for: snapshot-recovery
        answer: total
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 role=leader log=1,1,1,1,1 commit=5
        given S2 log=1,1,1,1,1 commit=3
        given S3 log=1,1,1,1,1 commit=5
      setup: |
        snapshot S2
      panels: [logs]
      before: S2 has taken a snapshot at index 3. By your rule, it will apply all five entries after a restart.
      title: S2 resumes at index 3
      run: |
        crash S2
        restart S2
        expect S2.applied = 3
        heartbeat S1
        deliver append S1->S2
        expect S2.applied = 5
      highlight: [cell/S2/4, cell/S2/5]
      after: S2 applies only entries 4 and 5. It could not replay the first three, because the snapshot replaced them.

  - id: raft/recovery/forgets-term
    habit: reset a server's term when it restarted
    correction: A server writes its term and vote to disk, along with its log. All three survive a crash.
    lesson: raft/disk
    answers:
      - for: state-after-restart
        items:
          term: 0
          vote: ("none")
      - for: raft/server/restart
        items:
          term: 0
          voted: ("none")
    refutation:
      scenario: |
        topic raft
        servers 3
      setup: |
        timeout S1
        deliver request-vote S1->S2
        deliver vote S2->S1
        timeout S3
      panels: [cluster]
      before: >-
        S1 has won term 1 with S2's vote, and S3 is a candidate in the same term. S2 follows your rule and is about to
        restart.
      title: S2 enters term 1 twice
      run: |
        crash S2
        restart S2
        decide S2 term=0 voted=none
        deliver request-vote S3->S2
        deliver vote S2->S3
        expect leaders = "S1 S3"
        expect broken contains election-safety
      highlight: [S1, S3]
      after: >-
        S2 comes back in term 0, so S3's request looks like a new election. S2 grants it, and term 1 has two leaders.

  - id: raft/recovery/forgets-log
    habit: emptied a server's log when it restarted
    correction: A server writes each entry to disk before acknowledging it, so the log survives a crash.
    lesson: raft/disk
    answers:
      - for: [state-after-restart, raft/server/restart]
        items:
          log: ("none")
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 role=leader log=1,1 commit=2 match.S2=2
        given S2 log=1,1 commit=2
        given S3 log=1 commit=1
      panels: [logs, cluster]
      before: >-
        Entry 2 is committed and stored on S1 and S2. Both are about to lose power, and S2 will follow your rule when it
        restarts.
      title: The new leader lacks a committed write
      run: |
        crash S1
        crash S2
        restart S2
        decide S2 length=0
        timeout S3
        deliver request-vote S3->S2
        deliver vote S2->S3
        expect leaders = S3
        expect broken contains leader-completeness
      highlight: [cell/S1/2]
      after: >-
        S2 comes back with an empty log and votes for S3. It cannot get entry 2 back from the new leader, which never
        had it.

  - id: raft/clients/executes-retry
    habit: executed a retried command again
    correction: >-
      A retry can appear in the log twice, but the state machine skips a serial number that it has already executed for
      that client.
    lesson: raft/duplicate-request
    answers:
      - for: session-trace
        each: values[item.number]
    refutation:
      scenario: |
        topic raft
        servers 3
        flaw applies-twice
        given S1 role=leader term=1
      setup: |
        request S1 x=1 client=C1 serial=1
        settle
        request S1 x=2 client=C2 serial=1
        settle
      panels: [logs]
      before: >-
        Client C1 wrote `x=1`, and then C2 wrote `x=2`. C1 missed its response and is about to retry. These servers
        follow your rule.
      title: A retry undoes another client's write
      run: |
        request S1 x=1 client=C1 serial=1
        settle
        expect S1.kv.x = 1
        expect broken contains commands-once
      highlight: [cell/S1/3]
      after: Entry 3 sets `x` back to 1. C2's write is lost, although no client issued a new command after it.

  - id: raft/clients/shared-serials
    habit: treated another client's serial number as a duplicate
    correction: >-
      Each client numbers its own commands. A command is a duplicate only if both the client and the serial number
      match.
    lesson: raft/duplicate-request
    answers:
      - for: session-trace
        each: values[position(serials, max(first(serials, item.number)))]
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 role=leader term=1
      setup: |
        request S1 x=1 client=C1 serial=1
        settle
      panels: [logs]
      before: >-
        Client C1 wrote `x=1` with serial number 1. C2 now sends `x=2`, also with serial number 1. By your rule, `x`
        stays 1.
      title: Both commands are executed
      run: |
        request S1 x=2 client=C2 serial=1
        settle
        expect S1.kv.x = 2
      highlight: [cell/S1/2]
      after: >-
        S1 has executed nothing for C2 yet, so it sets `x` to 2. Skipping the command would have lost C2's first write.

  - id: raft/clients/local-read
    habit: let a leader answer a read without a majority
    correction: With ReadIndex, a leader answers a read only after a majority confirms that it is still the leader.
    lesson: raft/reads
    answers:
      - for: partitioned-reads
        when: k < majority
        items:
          old: concat("x=", values[1])
    refutation:
      scenario: |
        topic raft
        servers 3
        flaw reads-alone
        given S1 role=leader log=1:x=1 commit=1
        given S2 log=1:x=1 commit=1
        given S3 log=1:x=1 commit=1
      setup: |
        partition S1 | S2 S3
        timeout S2
        settle
      panels: [logs]
      before: >-
        S1 is cut off and does not know that S2 has won term 2. It follows your rule and answers reads from its own
        state.
      title: A client reads a stale value
      run: |
        request S2 x=2
        deliver append S2->S3
        deliver append-reply S3->S2
        expect S2.commit = 2
        read S1 x
        expect S1.read = x=1
        expect broken contains linearizable-reads
      highlight: [cell/S1/1, cell/S2/2]
      after: >-
        S2 commits `x=2`, but a later read from S1 returns 1. The read misses a completed write, so it is not
        linearizable.

  - id: raft/clients/applies-at-once
    habit: let a write take effect before it reached a majority
    correction: A leader applies a command only after committing it. Until then, no read can return its value.
    lesson: raft/replication
    answers:
      - for: partitioned-reads
        items:
          old: concat("x=", values[2])
      - for: raft/server/accept-command
        items:
          commit: size(state.log) + 1
      - for: partitioned-write
        answer: 1
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 role=leader log=1:x=1 commit=1
        given S2 log=1:x=1 commit=1
        given S3 log=1:x=1 commit=1
      setup: |
        partition S1 | S2 S3
        request S1 x=2
      panels: [logs, cluster]
      before: The isolated leader, S1, has appended `x=2`. By your rule, clients can already read that value.
      title: The write disappears
      run: |
        timeout S2
        deliver request-vote S2->S3
        deliver vote S3->S2
        deliver append S2->S3
        deliver append-reply S3->S2
        request S2 y=5
        deliver append S2->S3
        deliver append-reply S3->S2
        heal
        heartbeat S2
        settle
        expect S1.terms = "1 2"
        expect S1.kv.x = 1
      highlight: [cell/S1/2]
      after: >-
        S2 wins term 2 and overwrites the entry when the partition heals. `x` is still 1, so a client that read 2 would
        have seen a write that never took effect.

  - id: raft/disruptions/pre-vote-raises-term
    habit: raised the term for a pre-vote that failed
    correction: >-
      With pre-vote, a server starts a new term only after a majority of the servers say that they would vote for it.
    lesson: raft/pre-vote
    answers:
      - for: rejoining-follower
        answer: term + timeouts
      - for: partial-partition
        items:
          term: term + 1
    refutation:
      scenario: |
        topic raft
        servers 3
        prevote on
        given S1 role=leader term=1
        given S2 term=1
        given S3 term=1
      setup: |
        partition S1 S2 | S3
      panels: [cluster]
      before: >-
        Pre-vote is on, and S3 is isolated. By your rule, two timeouts take it to term 3, and it deposes S1 when it
        returns.
      title: S3 rejoins in term 1
      run: |
        timeout S3
        timeout S3
        settle
        heal
        heartbeat S1
        deliver append S1->S3
        deliver append-reply S3->S1
        expect count(S*.term = 1) = 3
        expect leaders = S1
      highlight: [S3]
      after: Both pre-votes fail, so S3 never leaves term 1. It accepts the next heartbeat, and S1 remains the leader.

  - id: raft/disruptions/harmless-rejoin
    habit: kept a leader in its term after it saw a higher one
    correction: >-
      Without pre-vote, an isolated server increments its term at every timeout. Even a healthy leader adopts that term
      when it sees it.
    lesson: raft/pre-vote
    answers:
      - for: rejoining-follower
        answer: term
      - for: raft/server/newer-reply
        when: node.role = "leader"
        items:
          term: state.currentTerm
          role: ("leader")
          voted: state.votedFor
    refutation:
      scenario: |
        topic raft
        servers 3
        given S1 role=leader term=1
        given S2 term=1
        given S3 term=1
      setup: |
        partition S1 S2 | S3
      panels: [cluster]
      before: >-
        Pre-vote is off, and S3 is isolated. S1 still has a majority, so by your rule it stays in term 1 when S3
        returns.
      title: One reply deposes the leader
      run: |
        timeout S3
        timeout S3
        settle
        heal
        heartbeat S1
        deliver append S1->S3
        deliver append-reply S3->S1
        expect S1.term = 3
        expect leaders = none
      highlight: [S1]
      after: >-
        S3 times out twice and then rejects S1's heartbeat with term 3. S1 steps down, leaving the cluster without a
        leader.

  - id: raft/disruptions/always-steps-down
    habit: made a leader step down just because it lost followers
    correction: >-
      Losing followers makes a leader step down only if CheckQuorum is on and it cannot reach a majority, counting
      itself.
    lesson: raft/check-quorum
    answers:
      - for: partial-partition
        items:
          leader: ("no")
          role: ("leader")
          term: term + 1
      - for: partitioned-write
        when: not commits
        answer: 3
    refutation:
      scenario: |
        topic raft
        servers 3
        heartbeat 140 ms
        given S1 role=leader term=1
        given S2 term=1
        given S3 term=1
      setup: |
        crash S2
        crash S3
      panels: [cluster]
      before: >-
        CheckQuorum is off, and both followers are down. By your rule, S1 steps down within an election timeout, which
        is at most 300 ms.
      title: S1 remains the leader
      run: |
        run 600 ms
        expect leaders = S1
      highlight: [S1]
      after: >-
        After 600 ms without a reply, S1 is still sending heartbeats. In basic Raft, a leader has no timeout that makes
        it step down.

  - id: raft/disruptions/free-pre-votes
    habit: counted pre-votes from servers that still had a leader
    correction: A server denies pre-votes as long as it is receiving a leader's heartbeats.
    lesson: raft/check-quorum
    answers:
      - for: partial-partition
        items:
          role: ("leader")
          term: term + 1
    refutation:
      scenario: |
        topic raft
        servers 3
        prevote on
        given S1 role=leader term=1
        given S2 term=1
        given S3 term=1
      setup: |
        cut S1-S3
        heartbeat S1
        settle
      panels: [cluster]
      before: >-
        Pre-vote is on. S3 has lost its link to the leader but can still reach S2. By your rule, S2's support lets it
        take over.
      title: S2 denies the pre-vote
      run: |
        timeout S3
        settle
        expect S3.role = precandidate
        expect S3.term = 1
        expect leaders = S1
      highlight: [S3]
      after: >-
        S2 has just heard from S1, so S3 gets no majority and stays in term 1. One broken link does not depose a working
        leader.

  - id: raft/membership/old-until-committed
    habit: counted a majority of the old configuration only
    correction: >-
      A server uses a configuration as soon as the entry is in its log, even before it is committed. A joint
      configuration needs separate majorities of the old and new servers.
    lesson: raft/membership
    answers:
      - for: joint-quorum
        answer: forOld
      - for: joining-server
        answer: descending[oldMajority]
      - for: departing-leader
        items:
          commit: sort(stored)[3]
          role: if(complete >= 2, "follower", "leader")
    refutation:
      scenario: |
        topic raft
        servers 3
        catch-up off
        given S1 role=leader log=1:noop commit=1
        given S2 log=1:noop commit=1
        given S3 log=1:noop commit=1
      panels: [logs]
      before: >-
        S1 is about to add S4 to this three-server cluster. By your rule, S1 and S2 are enough to commit the change.
      title: Two servers are no longer a majority
      run: |
        add S4
        deliver append S1->S2
        deliver append-reply S2->S1
        expect S2.terms = "1 1"
        expect S1.commit = 1
      highlight: [cell/S1/2, cell/S2/2]
      after: >-
        S2 acknowledges entry 2, but the entry stays uncommitted. S1 already counts four members, so it needs three
        replicas.

  - id: raft/membership/learner-counts
    habit: included a non-voting member in the cluster size
    correction: A non-voting member receives the log, but it does not change the size of a majority.
    lesson: raft/changing-traps
    answers:
      - for: joining-server
        answer: descending[oldMajority + 1]
    refutation:
      scenario: |
        topic raft
        servers 3
        catch-up off
        given S1 role=leader log=1:noop commit=1
        given S2 log=1:noop commit=1
        given S3 log=1:noop commit=1
      panels: [logs]
      before: S1 is about to add S4 as a non-voting member. By your rule, the entry needs three of the four servers.
      title: Two servers are still a majority
      run: |
        add S4 learner
        deliver append S1->S2
        deliver append-reply S2->S1
        expect count(S*.terms = "1 1") = 2
        expect S1.commit = 2
      highlight: [cell/S1/2, cell/S2/2]
      after: S1 commits entry 2 as soon as S2 stores it. S4 can take its time catching up without delaying any write.

  - id: raft/membership/leaves-at-once
    habit: made a leader leave before its removal was committed
    correction: A leader that removes itself keeps leading until the new configuration is committed.
    lesson: raft/removed-leader
    answers:
      - for: departing-leader
        items:
          role: ("follower")
    refutation:
      scenario: |
        topic raft
        servers 3
        flaw leaves-at-once
        given S1 role=leader log=1:noop commit=1
        given S2 log=1:noop commit=1
        given S3 log=1:noop commit=1
      panels: [cluster, logs]
      before: >-
        S1 is about to remove itself from the cluster. It follows your rule and steps down as soon as it appends the
        change.
      title: The removal is lost
      run: |
        remove S1
        expect leaders = none
        timeout S2
        deliver request-vote S2->S3
        deliver vote S3->S2
        expect leaders = S2
        expect S2.config contains S1
        expect S2.terms = 1
      highlight: [cell/S1/2]
      after: >-
        S1 steps down before any follower stores entry 2. S2 wins the next election without that entry, so it still
        counts S1 as a member.

  - id: raft/membership/pooled-majority
    # Counting only the new servers gives the same wrong answers.
    habit: counted one majority where two are needed
    correction: >-
      A joint configuration needs two separate majorities: one of the old servers and one of the new servers.
    lesson: raft/membership
    answers:
      - for: joint-quorum
        answer: overall
    refutation:
      scenario: |
        topic raft
        servers 3
        membership joint
        catch-up off
        batch 5
        given S1 role=leader log=1:noop commit=1
        given S2 log=1:noop commit=1
        given S3 log=1:noop commit=1
      setup: |
        cut S1-S2
        cut S1-S3
        add S4 with=S5 without=S2,S3
        deliver append S1->S4
        deliver append-reply S4->S1
        deliver append S1->S5
        deliver append-reply S5->S1
        expect S4.terms = "1 1"
        expect S1.commit = 1
      panels: [logs, cluster]
      before: >-
        Entry 2 is a joint configuration for replacing S2 and S3 with S4 and S5. Three of the five servers store it, and
        S1 follows your rule.
      title: The old servers commit a different entry
      run: |
        decide S1 commit=2
        timeout S2
        deliver request-vote S2->S3
        deliver vote S3->S2
        deliver append S2->S3
        deliver append-reply S3->S2
        request S2 x=9
        deliver append S2->S3
        deliver append-reply S3->S2
        expect S2.commit = 2
        expect broken contains state-machine-safety
      highlight: [cell/S1/2, cell/S2/2]
      after: >-
        S1 commits entry 2, but S2 and S3 have never seen it. As a majority of the old configuration, they elect S2 and
        commit a different entry at index 2.
