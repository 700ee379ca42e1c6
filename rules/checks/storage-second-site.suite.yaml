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
