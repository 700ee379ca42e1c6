rule: DME-001
reports:
  - case: too much in total
    facts:
      - MemoryCapacity: { situation: allHostsUp, hostsSized: yes, requiredBytes: 241GB, availableBytes: 240GB }
    state: failed
  - case: one VM too large
    facts:
      - MemoryCapacity: { situation: allHostsUp, hostsSized: yes, requiredBytes: 240GB, availableBytes: 240GB, unplacedVms: 1 }
    state: failed
  - case: assumed sizes
    facts:
      - MemoryCapacity: { situation: allHostsUp, hostsSized: yes, requiredBytes: 240GB, availableBytes: 240GB, unplacedVms: 1, incompleteInventory: yes }
    state: question
silent:
  - case: an exact fit
    facts:
      - MemoryCapacity: { situation: allHostsUp, hostsSized: yes, requiredBytes: 240GB, availableBytes: 240GB, incompleteInventory: yes }
