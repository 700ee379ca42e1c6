rule: DTG-002
reports:
  - case: met only synchronously
    facts:
      - DataLossEstimate: { hasTarget: yes, highLatencySeconds: 30 }
    state: question
silent:
  - case: met either way
    facts:
      - DataLossEstimate: { hasTarget: yes, highLatencySeconds: 30, targetSeconds: 30 }
