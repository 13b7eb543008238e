# See core/practice/README.md.
rules:
  - id: raft/compare-logs/longer-log
    habit: chose the longer log
    correction: Raft compares the terms of the last entries first. Length only breaks a tie.
    lesson: raft/leader-crash
    answers:
      - for: up-to-date-log
        header: flaw longest-log-wins
      - for: possible-leaders
        each: running contains item.number and size(where(i, running, lengths[i] <= lengths[item.number])) >= 3
      - for: [raft/server/older-log, raft/server/grant-vote]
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
        given S1 term=2 log=1,2 commit=2 role=down
        given S2 term=2 log=1,2
        given S3 term=2 log=1,1,1
      panels: [logs]
      before: >-
        These servers follow your rule instead. S1 committed entry 2 in term 2, told the client that its write had
        succeeded, and crashed. S3 has the longest log, but it lacks that entry.
      title: A committed write is lost
      run: |
        timeout S3
        settle
        expect leaders = S3
        expect S2.terms = "1 1 1"
      highlight: [cell/S2/2]
      after: >-
        S2 votes for the longer log, so S3 becomes the leader and overwrites entry 2. In real Raft, S2 denies its vote,
        because its own log ends in a later term.
