rule: DPL-016
reports:
  - case: a larger VM
    facts:
      - DesignWindows: { stated: yes, version: 2012R2, largestVmBytes: 1025GB, largestHostBytes: 4TB }
    state: failed
  - case: a larger host
    facts:
      - DesignWindows: { stated: yes, version: 2012R2, largestVmBytes: 1TB, largestHostBytes: 4097GB }
    state: failed
silent:
  - case: at the limits
    facts:
      - DesignWindows: { stated: yes, version: 2012R2, largestVmBytes: 1TB, largestHostBytes: 4TB }
  - case: a later version
    facts:
      - DesignWindows: { stated: yes, version: 2016, largestVmBytes: 2TB, largestHostBytes: 4TB }
