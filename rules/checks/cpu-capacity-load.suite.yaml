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
  - case: too little headroom
    facts:
      - DesignPolicy: { headroomPercent: 11 }
      - CpuCapacity: { loadPercent: 90, freePercent: 10 }
    state: failed
  - case: not specified
    facts:
      - DesignPolicy: {}
      - CpuCapacity: { loadPercent: 0, freePercent: 10 }
    state: not checked
