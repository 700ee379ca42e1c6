rule: DPO-009
reports:
  - case: at the limit
    facts:
      - DesignPolicy: { maximumRoundTripMicros: 2000 }
      - DesignLayout: { stretched: true }
      - DesignSites: { roundTripMicros: 2000 }
    state: passed
  - case: above the limit
    facts:
      - DesignPolicy: { maximumRoundTripMicros: 2000 }
      - DesignLayout: { stretched: true }
      - DesignSites: { roundTripMicros: 2001 }
    state: failed
  - case: not specified
    facts:
      - DesignPolicy: { maximumRoundTripMicros: 2000 }
      - DesignLayout: { stretched: true }
      - DesignSites: {}
    state: question
