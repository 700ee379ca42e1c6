rule: DST-009
reports:
  - case: at the limit
    facts:
      - PoolTraffic: { networkBitsPerSecond: 10Gbit/s, requiredBitsPerSecond: 10Gbit/s, complete: yes }
    state: passed
  - case: above the limit
    facts:
      - PoolTraffic: { networkBitsPerSecond: 10Gbit/s, requiredBitsPerSecond: 10001Mbit/s, complete: yes }
    state: failed
  - case: no network
    facts:
      - PoolTraffic: { networkBitsPerSecond: 0, requiredBitsPerSecond: 10Gbit/s, complete: yes }
    state: not checked
