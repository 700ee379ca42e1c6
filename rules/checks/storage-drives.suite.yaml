rule: DST-003
reports:
  - case: three drives
    facts:
      - PoolLayout: { capacityDrives: 3 }
    state: failed
  - case: one cache drive
    facts:
      - PoolLayout: { capacityDrives: 4, cacheDrives: 1 }
    state: failed
  - case: hard disks alone
    facts:
      - PoolLayout: { capacityDrives: 4, hardDisks: yes }
    state: failed
silent:
  - case: all-flash
    facts:
      - PoolLayout: { capacityDrives: 4 }
  - case: hard disks with a cache
    facts:
      - PoolLayout: { capacityDrives: 4, hardDisks: yes, cacheDrives: 2 }
