rule: DRP-010
reports:
  - case: one instance
    facts:
      - DesignRequirement: { technology: applicationAvailability }
    state: question
silent:
  - case: two instances
    facts:
      - DesignRequirement: { technology: applicationAvailability, applicationReplicated: yes }
