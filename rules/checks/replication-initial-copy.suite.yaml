rule: DRP-011
reports:
  - case: at the limit
    facts:
      - InitialReplication: { copySeconds: 7d, windowSeconds: 7d, complete: yes }
    state: passed
  - case: an hour longer
    facts:
      - InitialReplication: { copySeconds: 169h, windowSeconds: 7d, complete: yes }
    state: failed
  - case: figures missing
    facts:
      - InitialReplication: { copySeconds: 7d, windowSeconds: 7d, complete: no }
    state: not checked
  - case: beyond an assumed window
    facts:
      - InitialReplication: { copySeconds: 9h, windowSeconds: 8h, windowAssumed: yes }
    state: warning
  - case: at an assumed window
    facts:
      - InitialReplication: { copySeconds: 8h, windowSeconds: 8h, windowAssumed: yes, complete: yes }
    state: passed
  - case: usual sizes fit
    facts:
      - InitialReplication: { windowBytes: 2TB, plannedLoad: 1 }
    state: not checked
    says: '2 TiB'
  - case: usual sizes do not fit
    facts:
      - InitialReplication: { windowBytes: 2TB, plannedLoad: 1.1 }
    state: question
    says: '2 TiB'
  - case: a usual speed suffices
    facts:
      - InitialReplication: { windowBitsPerSecond: 50Mbit/s, plannedLoad: 1 }
    state: not checked
    says: '50 Mbit/s'
  - case: a usual speed does not suffice
    facts:
      - InitialReplication: { windowBitsPerSecond: 20Gbit/s, plannedLoad: 2 }
    state: question
    says: '20 Gbit/s'
  - case: the largest disk takes too long
    facts:
      - InitialReplication: { leastSeconds: 9h, windowSeconds: 8h }
    state: failed
  - case: no write rate
    facts:
      - InitialReplication: { copySeconds: 1h, windowSeconds: 8h }
    state: not checked
    says: 'at least 1 h'
silent:
  - case: seeded
    facts:
      - InitialReplication: { copySeconds: 400d, windowSeconds: 7d, complete: yes, seeded: yes }
