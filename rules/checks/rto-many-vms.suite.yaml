rule: DTG-005
reports:
  - case: not specified
    facts:
      - DowntimeEstimate: { restartsVms: yes }
    state: not checked
silent:
  - case: specified
    facts:
      - DowntimeEstimate: { restartsVms: yes, vmsPerHost: 100 }
