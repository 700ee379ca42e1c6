rule: DCU-004
reports:
  - case: more vCPUs than logical processors
    facts:
      - CpuCapacity: { largestVmVcpus: 33, hostLogicalProcessors: 32 }
    state: failed
  - case: fits only with hyper-threading
    facts:
      - CpuCapacity: { largestVmVcpus: 32, hostLogicalProcessors: 32 }
    state: warning
silent:
  - case: every VM fits into the cores
    facts:
      - CpuCapacity: { largestVmVcpus: 0 }
