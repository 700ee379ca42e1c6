rule: DME-005
reports:
  - case: an exact fit
    facts:
      - DesignSites: {}
      - MemoryCapacity: { situation: primarySiteDown, hostsSized: yes, vmsSized: yes, requiredBytes: 504GB, availableBytes: 504GB, statedSufficient: unknown, incompleteInventory: yes }
    state: passed
  - case: a site without stated hardware
    facts:
      - DesignSites: { emptySecondSite: yes }
      - MemoryCapacity: { situation: primarySiteDown, vmsSized: yes, requiredBytes: 504GB, statedSufficient: unknown }
    state: question
    says: 'Does the second site have hosts?'
  - case: 1 GB too much
    facts:
      - DesignSites: {}
      - MemoryCapacity: { situation: primarySiteDown, hostsSized: yes, vmsSized: yes, requiredBytes: 505GB, availableBytes: 504GB, statedSufficient: unknown }
    state: failed
  - case: one VM too large
    facts:
      - DesignSites: {}
      - MemoryCapacity: { situation: primarySiteDown, hostsSized: yes, vmsSized: yes, requiredBytes: 504GB, availableBytes: 504GB, statedSufficient: unknown, unplacedVms: 1 }
    state: failed
  - case: contradicted
    facts:
      - DesignSites: {}
      - MemoryCapacity: { situation: primarySiteDown, hostsSized: yes, vmsSized: yes, requiredBytes: 504GB, availableBytes: 504GB, statedSufficient: no }
    state: question
  - case: stated to be short
    facts:
      - DesignSites: {}
      - MemoryCapacity: { situation: primarySiteDown, hostsSized: no, vmsSized: yes, requiredBytes: 504GB, availableBytes: 504GB, statedSufficient: no }
    state: failed
  - case: stated to suffice
    facts:
      - DesignSites: { newSecondSite: yes }
      - MemoryCapacity: { situation: primarySiteDown, hostsSized: no, vmsSized: yes, requiredBytes: 504GB, availableBytes: 504GB, statedSufficient: yes }
    state: passed
  - case: not specified
    facts:
      - DesignSites: {}
      - MemoryCapacity: { situation: primarySiteDown, hostsSized: no, vmsSized: yes, requiredBytes: 504GB, availableBytes: 504GB, statedSufficient: unknown }
    state: question
  - case: a few VMs of unknown size
    facts:
      - DesignSites: {}
      - MemoryCapacity: { situation: primarySiteDown, statedSufficient: unknown, hostsSized: yes, availableBytes: 120GB, plannedMargin: 3 }
    state: passed
    says: 'stays below 120 GB'
  - case: little memory on hosts of unknown size
    facts:
      - DesignSites: {}
      - MemoryCapacity: { situation: primarySiteDown, statedSufficient: unknown, vmsSized: yes, perHostBytes: 56GB, plannedMargin: 3 }
    state: passed
    says: 'at least 56 GB'
  - case: a smaller margin
    facts:
      - DesignSites: {}
      - MemoryCapacity: { situation: primarySiteDown, statedSufficient: unknown, hostsSized: yes, plannedMargin: 2.9 }
    state: question
  - case: counted hosts of unknown size
    facts:
      - DesignSites: { secondSiteHosts: 1 }
      - MemoryCapacity: { situation: primarySiteDown, statedSufficient: unknown, vmsSized: yes }
    state: question
    says: 'does each host'
  - case: hosts not counted
    facts:
      - DesignSites: { secondSiteHosts: 0 }
      - MemoryCapacity: { situation: primarySiteDown, statedSufficient: unknown, vmsSized: yes }
    state: question
    says: 'How many hosts'
  - case: counted hosts for VMs of unknown size
    facts:
      - DesignSites: { secondSiteHosts: 1 }
      - MemoryCapacity: { situation: primarySiteDown, statedSufficient: unknown, vmsSized: no }
    state: question
    says: 'do the protected VMs have'
