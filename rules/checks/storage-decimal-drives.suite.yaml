rule: DST-007
reports:
  - case: fits only as binary
    facts:
      - DesignPolicy: {}
      - PoolCapacity: { drivesStated: yes, decimalFreePercent: -9 }
    state: warning
silent:
  - case: fits either way
    facts:
      - DesignPolicy: {}
      - PoolCapacity: { drivesStated: yes, freePercent: 9 }
  - case: fits neither way
    facts:
      - DesignPolicy: {}
      - PoolCapacity: { drivesStated: yes, freePercent: -1, decimalFreePercent: -11 }
