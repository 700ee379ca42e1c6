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
silent:
  - case: at the limit
    facts:
      - DesignLayout: { stretched: yes, campus: yes }
      - DesignSites: { roundTripMicros: 1000, newSecondSite: yes }
