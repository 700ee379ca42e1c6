rule: DTG-001
reports:
  - case: at the target
    facts:
      - DataLossEstimate: { hasTarget: yes, expectedSeconds: 51, frequencySeconds: 30, targetSeconds: 51 }
    state: passed
  - case: one second more
    facts:
      - DataLossEstimate: { hasTarget: yes, expectedSeconds: 51, frequencySeconds: 30, targetSeconds: 50, linkKnown: yes }
    state: failed
  - case: it depends on the link
    facts:
      - DataLossEstimate: { hasTarget: yes, expectedSeconds: 51, frequencySeconds: 30, targetSeconds: 31 }
    state: question
  - case: no link is fast enough
    facts:
      - DataLossEstimate: { hasTarget: yes, expectedSeconds: 51, frequencySeconds: 30, targetSeconds: 30 }
    state: failed
  - case: no target
    facts:
      - DataLossEstimate: { hasTarget: no, expectedSeconds: 51, frequencySeconds: 30 }
    state: passed
  - case: it depends on the duration of the peak
    facts:
      - DataLossEstimate: { hasTarget: yes, expectedSeconds: 193, frequencySeconds: 30, linkKnown: yes, withoutBacklogSeconds: 60, targetSeconds: 60 }
    state: question
    says: 'How long'
  - case: no peak is short enough
    facts:
      - DataLossEstimate: { hasTarget: yes, expectedSeconds: 193, frequencySeconds: 30, linkKnown: yes, withoutBacklogSeconds: 60, targetSeconds: 59 }
    state: failed
