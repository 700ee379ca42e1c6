rule: DME-002
reports:
  - case: an exact fit
    facts:
      - DesignPolicy: {}
      - MemoryCapacity: { situation: spareHostsDown, hostsSized: yes, vmsSized: yes, requiredBytes: 1512GB, availableBytes: 1512GB, statedSufficient: unknown, incompleteInventory: yes }
    state: passed
  - case: a stretch cluster whose second site is not sized
    facts:
      - DesignPolicy: {}
      - MemoryCapacity: { situation: spareHostsDown, primaryHostsSized: yes, vmsSized: yes, statedSufficient: unknown }
    state: question
    says: 'at the second site'
  - case: 1 GB too much
    facts:
      - DesignPolicy: {}
      - MemoryCapacity: { situation: spareHostsDown, hostsSized: yes, vmsSized: yes, requiredBytes: 1513GB, availableBytes: 1512GB, statedSufficient: unknown }
    state: failed
  - case: scattered free memory
    facts:
      - DesignPolicy: {}
      - MemoryCapacity: { situation: spareHostsDown, hostsSized: yes, vmsSized: yes, requiredBytes: 1512GB, availableBytes: 1512GB, statedSufficient: unknown, unplacedVms: 1 }
    state: failed
  - case: assumed sizes
    facts:
      - DesignPolicy: {}
      - MemoryCapacity: { situation: spareHostsDown, hostsSized: yes, vmsSized: yes, requiredBytes: 1512GB, availableBytes: 1512GB, statedSufficient: unknown, unplacedVms: 1, incompleteInventory: yes }
    state: question
  - case: contradicted
    facts:
      - DesignPolicy: {}
      - MemoryCapacity: { situation: spareHostsDown, hostsSized: yes, vmsSized: yes, requiredBytes: 1512GB, availableBytes: 1512GB, statedSufficient: no }
    state: question
  - case: stated to be short
    facts:
      - DesignPolicy: {}
      - MemoryCapacity: { situation: spareHostsDown, hostsSized: no, vmsSized: yes, requiredBytes: 1512GB, availableBytes: 1512GB, statedSufficient: no }
    state: failed
  - case: stated for N+1
    facts:
      - DesignPolicy: { spareHosts: 1 }
      - MemoryCapacity: { situation: spareHostsDown, hostsSized: no, vmsSized: yes, requiredBytes: 1512GB, availableBytes: 1512GB, statedSufficient: yes }
    state: passed
  - case: stated for N+1 only
    facts:
      - DesignPolicy: { spareHosts: 2 }
      - MemoryCapacity: { situation: spareHostsDown, hostsSized: no, vmsSized: yes, requiredBytes: 1512GB, availableBytes: 1512GB, statedSufficient: yes }
    state: question
  - case: a few VMs of unknown size
    facts:
      - DesignPolicy: {}
      - MemoryCapacity: { situation: spareHostsDown, statedSufficient: unknown, hostsSized: yes, availableBytes: 120GB, plannedMargin: 3 }
    state: passed
    says: 'stays below 120 GB'
  - case: little memory on hosts of unknown size
    facts:
      - DesignPolicy: {}
      - MemoryCapacity: { situation: spareHostsDown, statedSufficient: unknown, vmsSized: yes, perHostBytes: 56GB, plannedMargin: 3 }
    state: passed
    says: 'at least 56 GB'
  - case: a smaller margin
    facts:
      - DesignPolicy: {}
      - MemoryCapacity: { situation: spareHostsDown, statedSufficient: unknown, hostsSized: yes, plannedMargin: 2.9 }
    state: question
