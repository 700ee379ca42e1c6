rule: DST-006
reports:
  - case: an exact fit
    facts:
      - DesignPolicy: {}
      - PoolLayout: {}
      - PoolCapacity: { drivesStated: yes, requiredBytes: 16TB, usableBytes: 16TB }
    state: passed
  - case: 1 GB too much
    facts:
      - DesignPolicy: {}
      - PoolLayout: {}
      - PoolCapacity: { drivesStated: yes, requiredBytes: 16385GB, usableBytes: 16TB }
    state: failed
  - case: no headroom
    facts:
      - DesignPolicy: { headroomPercent: 1 }
      - PoolLayout: {}
      - PoolCapacity: { drivesStated: yes, requiredBytes: 16TB, usableBytes: 16TB }
    state: failed
  - case: no drives
    facts:
      - DesignPolicy: {}
      - PoolLayout: {}
      - PoolCapacity: { drivesStated: no, requiredBytes: 16TB, usableBytes: 16TB }
    state: question
  - case: no size
    facts:
      - DesignPolicy: {}
      - PoolLayout: {}
      - PoolCapacity: { drivesStated: yes, requiredBytes: 0, usableBytes: 16TB }
    state: not checked
  - case: usual disks fit
    facts:
      - DesignPolicy: {}
      - PoolLayout: {}
      - PoolCapacity: { drivesStated: yes, totalMissing: yes, usableBytes: 4TB, plannedLoad: 1 }
    state: not checked
    says: 'up to 4 TiB'
  - case: usual disks do not fit
    facts:
      - DesignPolicy: {}
      - PoolLayout: {}
      - PoolCapacity: { drivesStated: yes, totalMissing: yes, usableBytes: 4TB, plannedLoad: 1.1 }
    state: question
  - case: no host count
    facts:
      - DesignPolicy: {}
      - PoolLayout: {}
      - PoolCapacity: { hostsMissing: yes, requiredBytes: 100TB }
    state: question
    says: 'How many hosts'
