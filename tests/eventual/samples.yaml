# Runs that the tests of all topics use. tests/support/samples.h has the format.
flaws:
  - flaw: sums-counters
    harmless: servers A B; increment A; sync A B; settle
    trigger: sync A B; settle
    event: eventual.merged
  - flaw: plain-remove
    harmless: servers A B; type set; add A x; sync A B; settle
    trigger: remove A x; sync B A; settle
    event: eventual.merged
  - flaw: latest-clock
    harmless: servers A B; type register
    trigger: write A x; sync A B; settle; write B y
    event: eventual.lost_at_once
  - flaw: last-arrival
    harmless: servers A B; type register; write A x; sync A B; settle; write B y
    trigger: sync A B; settle
    event: eventual.merged
  - flaw: mixes-words
    harmless: servers A B; type list; insert A 0 one
    trigger: insert A 1 two three
    event: eventual.updated
predictions:
  - header: servers 5; type set; spread gossip; gossip 1 s
    actions: add S1 milk
workloads:
  - name: counter
    setup: spread gossip; gossip 100 ms
    round: increment S1; increment S2; run 300 ms
  - name: register
    setup: spread gossip; gossip 100 ms; type register
    round: write S1 a$; write S2 b$; run 300 ms
  - name: set
    setup: spread gossip; gossip 100 ms; type set
    round: add S1 a$; add S2 b$; add S3 c; run 300 ms; remove S1 c; remove S2 a$
    hasGrowingList: true
  - name: flooded-set
    setup: spread flood; type set
    round: add S1 a$; add S2 b$; add S3 c; run 300 ms; remove S1 c; remove S2 a$
    hasGrowingList: true
