rule: DTG-004
reports:
  - case: met only synchronously
    facts:
      - DowntimeEstimate: { hasTarget: yes, expectedSeconds: 40, highLatencySeconds: 940, targetSeconds: 40 }
    state: question
silent:
  - case: met either way
    facts:
      - DowntimeEstimate: { hasTarget: yes, expectedSeconds: 40, highLatencySeconds: 940, targetSeconds: 940 }
