rule: DLM-005
reports:
  - case: at the limit
    facts:
      - HostDrain: { drainSeconds: 8h, windowSeconds: 8h, complete: yes }
    state: passed
  - case: a lower bound above it
    facts:
      - HostDrain: { drainSeconds: 481m, windowSeconds: 8h }
    state: failed
  - case: a lower bound within it
    facts:
      - HostDrain: { drainSeconds: 8h, windowSeconds: 8h }
    state: not checked
  - case: beyond an assumed window
    facts:
      - HostDrain: { drainSeconds: 9h, windowSeconds: 8h, windowAssumed: yes }
    state: warning
  - case: at an assumed window
    facts:
      - HostDrain: { drainSeconds: 8h, windowSeconds: 8h, windowAssumed: yes, complete: yes }
    state: passed
  - case: usual sizes fit
    facts:
      - HostDrain: { windowBytes: 2TB, plannedLoad: 1 }
    state: not checked
    says: '2 TiB'
  - case: usual sizes do not fit
    facts:
      - HostDrain: { windowBytes: 2TB, plannedLoad: 1.1 }
    state: question
    says: '2 TiB'
  - case: a usual speed suffices
    facts:
      - HostDrain: { windowBitsPerSecond: 50Mbit/s, plannedLoad: 1 }
    state: not checked
    says: '50 Mbit/s'
  - case: a usual speed does not suffice
    facts:
      - HostDrain: { windowBitsPerSecond: 20Gbit/s, plannedLoad: 2 }
    state: question
    says: '20 Gbit/s'
