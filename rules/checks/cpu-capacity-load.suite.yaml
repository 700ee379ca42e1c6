rule: DCU-002
reports:
  - case: at both limits
    facts:
      - DesignPolicy: { headroomPercent: 10 }
      - CpuCapacity: { loadPercent: 90, freePercent: 10 }
    state: passed
  - case: overloaded
    facts:
      - DesignPolicy: {}
      - CpuCapacity: { loadPercent: 91, freePercent: 9 }
    state: failed
    says: 'the peak CPU load'
  - case: too little headroom
    facts:
      - DesignPolicy: { headroomPercent: 11 }
      - CpuCapacity: { loadPercent: 90, freePercent: 10 }
    state: failed
  - case: a share at the limit
    facts:
      - DesignPolicy: {}
      - CpuCapacity: { loadPercent: 90, freePercent: 10, estimatedLoadPercent: 90 }
    state: passed
  - case: a share above the limit
    facts:
      - DesignPolicy: {}
      - CpuCapacity: { loadPercent: 91, freePercent: 9, estimatedLoadPercent: 91 }
    state: failed
    says: 'estimated peak CPU load'
  - case: usual hosts suffice
    facts:
      - DesignPolicy: {}
      - CpuCapacity: { coresForLoad: 32, plannedHostCores: 32 }
    state: not checked
    says: 'needs 32 per host'
  - case: usual hosts do not suffice
    facts:
      - DesignPolicy: {}
      - CpuCapacity: { coresForLoad: 33, plannedHostCores: 32 }
    state: question
  - case: only the cores
    facts:
      - DesignPolicy: {}
      - CpuCapacity: { cores: 10, busyCoreLimit: 9 }
    state: not checked
    says: 'up to 9 of 10'
