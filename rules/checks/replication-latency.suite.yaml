rule: DRP-004
reports:
  - case: above it
    facts:
      - DesignLayout: { stretched: yes, campus: yes }
      - DesignSites: { roundTripMicros: 1001 }
    state: failed
  - case: not specified
    facts:
      - DesignLayout: { stretched: yes, campus: yes }
      - DesignSites: {}
    state: question
  - case: an existing room at the limit
    facts:
      - DesignLayout: { stretched: yes, campus: yes }
      - DesignSites: { roundTripMicros: 1000 }
    state: passed
    says: 'leaves no margin'
  - case: an existing room below the limit
    facts:
      - DesignLayout: { stretched: yes, campus: yes }
      - DesignSites: { roundTripMicros: 700 }
    state: passed
    says: 'a margin of 0.3 ms'
silent:
  - case: a stretch cluster
    facts:
      - DesignLayout: { stretched: yes, campus: no }
      - DesignSites: { roundTripMicros: 1000 }
  - case: at the limit
    facts:
      - DesignLayout: { stretched: yes, campus: yes }
      - DesignSites: { roundTripMicros: 1000, newSecondSite: yes }
