rule: DCP-001
reports:
  - case: one generation
    facts:
      - ProcessorMix: { vendors: 1, complete: yes, compatibilityMode: no }
    state: passed
  - case: two vendors
    facts:
      - ProcessorMix: { vendors: 2, complete: yes, compatibilityMode: yes }
    state: failed
  - case: two generations
    facts:
      - ProcessorMix: { vendors: 1, complete: yes, compatibilityMode: no, blockedDirections: 1 }
    state: failed
  - case: two generations with the mode
    facts:
      - ProcessorMix: { vendors: 1, complete: yes, compatibilityMode: yes, blockedDirections: 1 }
    state: passed
  - case: generation not specified
    facts:
      - ProcessorMix: { vendors: 1, complete: yes, compatibilityMode: no, unknownGenerations: 1 }
    state: question
  - case: processors not specified
    facts:
      - ProcessorMix: { vendors: 0, complete: no, compatibilityMode: no }
    state: question
    says: 'do the hosts have'
  - case: two generations among some hosts
    facts:
      - ProcessorMix: { vendors: 1, complete: no, compatibilityMode: no, blockedDirections: 1 }
    state: question
  - case: newer hosts replace the present ones
    facts:
      - ProcessorMix: { vendors: 1, complete: yes, compatibilityMode: no, blockedReturns: 1 }
    state: passed
    says: 'to the replacement hosts'
  - case: the same features in every direction
    facts:
      - ProcessorMix: { vendors: 1, complete: yes, compatibilityMode: no, blockedReturns: 0 }
    state: passed
    says: 'between all hosts'
  - case: only new hosts
    facts:
      - ProcessorMix: { vendors: 1, complete: yes, compatibilityMode: no, allNew: yes }
    state: passed
    says: 'between the new hosts'
