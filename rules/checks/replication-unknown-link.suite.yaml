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
  - case: few writes
    facts:
      - LinkLoad: { complete: yes, requiredBitsPerSecond: 22Mbit/s, plannedMargin: 3 }
    state: passed
    says: 'has at least 22 Mbit/s'
  - case: a few VMs on the host network
    facts:
      - LinkLoad: { plannedBitsPerSecond: 1Gbit/s, plannedMargin: 3 }
    state: passed
    says: 'at least 1 Gbit/s and peak writes'
  - case: only the average
    facts:
      - LinkLoad: { sustainedBitsPerSecond: 20Mbit/s, leastBitsPerSecond: 26Mbit/s, neededBitsPerSecond: 26Mbit/s }
    state: question
    says: '26 Mbit/s; the RPO shown is for that speed'
  - case: a new site and a known average
    facts:
      - LinkLoad: { sustainedBitsPerSecond: 20Mbit/s, leastBitsPerSecond: 26Mbit/s, neededBitsPerSecond: 26Mbit/s, proposed: yes }
    state: question
    says: 'require at least 26 Mbit/s.'
  - case: a new site and only the peak
    facts:
      - LinkLoad: { complete: yes, requiredBitsPerSecond: 110Mbit/s, proposed: yes }
    state: question
    says: '110 Mbit/s is required'
  - case: the average and the peak
    facts:
      - LinkLoad: { sustainedBitsPerSecond: 20Mbit/s, leastBitsPerSecond: 26Mbit/s, complete: yes, writeBitsPerSecond: 126Mbit/s, neededBitsPerSecond: 89Mbit/s, requiredBitsPerSecond: 170Mbit/s }
    state: question
    says: 'At least 89 Mbit/s'
silent:
  - case: specified
    facts:
      - LinkLoad: { linkBitsPerSecond: 1Mbit/s }
