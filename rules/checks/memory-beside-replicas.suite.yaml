rule: DME-004
reports:
  - case: no destination
    facts:
      - MemoryCapacity: { situation: besideReplicas, unplacedVms: 1 }
    state: failed
silent:
  - case: a destination for each
    facts:
      - MemoryCapacity: { situation: besideReplicas }
