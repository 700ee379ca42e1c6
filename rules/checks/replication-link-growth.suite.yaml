rule: DRP-020
reports:
  - case: the link becomes too slow
    facts:
      - LinkGrowth: { linkName: WAN link, ownedBitsPerSecond: 200Mbit/s, grownBitsPerSecond: 210Mbit/s }
    state: passed
    says: 'will need 210 Mbit/s'
silent:
  - case: an exact fit
    facts:
      - LinkGrowth: { ownedBitsPerSecond: 200Mbit/s, grownBitsPerSecond: 200Mbit/s }
