rule: DST-010
reports:
  - case: an exact fit
    facts:
      - DesignPolicy: {}
      - SecondSiteStorage: { requiredBytes: 2100GB, availableBytes: 2100GB }
    state: passed
  - case: 1 GB too little
    facts:
      - DesignPolicy: {}
      - SecondSiteStorage: { requiredBytes: 2100GB, availableBytes: 2099GB }
    state: failed
    says: 'storage, and 2'
  - case: a share that fits
    facts:
      - DesignPolicy: {}
      - SecondSiteStorage: { requiredBytes: 2100GB, availableBytes: 2100GB, estimatedBytes: 2100GB }
    state: passed
  - case: a share that does not fit
    facts:
      - DesignPolicy: {}
      - SecondSiteStorage: { requiredBytes: 2101GB, availableBytes: 2100GB, estimatedBytes: 2101GB }
    state: failed
    says: 'an estimated'
  - case: a share and no storage figure
    facts:
      - DesignPolicy: {}
      - SecondSiteStorage: { requiredBytes: 0, availableBytes: 0, estimatedBytes: 1GB }
    state: not checked
  - case: no headroom
    facts:
      - DesignPolicy: { headroomPercent: 1 }
      - SecondSiteStorage: { requiredBytes: 2100GB, availableBytes: 2100GB }
    state: failed
  - case: not specified
    facts:
      - DesignPolicy: {}
      - SecondSiteStorage: { requiredBytes: 2100GB, availableBytes: 0 }
    state: not checked
  - case: one disk is too large
    facts:
      - DesignPolicy: {}
      - SecondSiteStorage: { leastBytes: 40TB, availableBytes: 20TB }
    state: failed
  - case: one disk just fits
    facts:
      - DesignPolicy: {}
      - SecondSiteStorage: { leastBytes: 20TB, availableBytes: 20TB, plannedLoad: 1 }
    state: not checked
    says: 'up to 20 TiB'
  - case: usual disks do not fit
    facts:
      - DesignPolicy: {}
      - SecondSiteStorage: { availableBytes: 1TB, plannedLoad: 1.1 }
    state: question
  - case: neither figure
    facts:
      - DesignPolicy: {}
      - SecondSiteStorage: { leastBytes: 1TB }
    state: not checked
    says: 'is not known.'
