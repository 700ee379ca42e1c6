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
