rule: DRP-005
reports:
  - case: at the limit
    facts:
      - DesignSites: { roundTripMicros: 5000 }
      - DesignRequirement: { need: plannedSiteMove, technology: liveMigration }
    state: failed
silent:
  - case: below it
    facts:
      - DesignSites: { roundTripMicros: 4999 }
      - DesignRequirement: { need: plannedSiteMove, technology: liveMigration }
