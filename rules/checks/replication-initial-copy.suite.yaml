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
silent:
  - case: seeded
    facts:
      - InitialReplication: { copySeconds: 400d, windowSeconds: 7d, complete: yes, seeded: yes }
