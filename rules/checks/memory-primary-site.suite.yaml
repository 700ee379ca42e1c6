rule: DME-006
reports:
  - case: 1 GB too much
    facts:
      - MemoryCapacity: { situation: secondSiteDown, hostsSized: yes, requiredBytes: 505GB, availableBytes: 504GB }
    state: failed
  - case: one VM too large
    facts:
      - MemoryCapacity: { situation: secondSiteDown, hostsSized: yes, requiredBytes: 504GB, availableBytes: 504GB, unplacedVms: 1 }
    state: failed
silent:
  - case: an exact fit
    facts:
      - MemoryCapacity: { situation: secondSiteDown, hostsSized: yes, requiredBytes: 504GB, availableBytes: 504GB, incompleteInventory: yes }
