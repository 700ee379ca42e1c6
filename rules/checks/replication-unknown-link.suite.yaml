rule: DRP-002
reports:
  - case: only the writes
    facts:
      - LinkLoad: { complete: yes, requiredBitsPerSecond: 110Mbit/s }
    state: question
    says: '110 Mbit/s is required'
  - case: neither figure
    facts:
      - LinkLoad: {}
    state: question
    says: 'peak write rate'
silent:
  - case: specified
    facts:
      - LinkLoad: { linkBitsPerSecond: 1Mbit/s }
