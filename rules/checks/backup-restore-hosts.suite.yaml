rule: DBK-001
reports:
  - case: an exact fit
    facts:
      - RestoreHosts: { availableBytes: 504GB, requiredBytes: 504GB, largestVmBytes: 252GB, hostBytes: 252GB }
    state: passed
  - case: too much in total
    facts:
      - RestoreHosts: { availableBytes: 504GB, requiredBytes: 505GB, largestVmBytes: 252GB, hostBytes: 252GB }
    state: failed
  - case: one VM too large
    facts:
      - RestoreHosts: { availableBytes: 504GB, requiredBytes: 504GB, largestVmBytes: 253GB, hostBytes: 252GB }
    state: failed
  - case: arranged elsewhere
    facts:
      - RestoreHosts: { availableBytes: 0, requiredBytes: 504GB, largestVmBytes: 252GB, hostBytes: 252GB, arranged: yes }
    state: passed
