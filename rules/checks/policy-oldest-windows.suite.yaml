rule: DPO-005
reports:
  - case: the oldest allowed
    facts:
      - DesignPolicy: { oldestWindows: 2022 }
      - WindowsSupport: { version: 2022 }
    state: passed
  - case: the version before
    facts:
      - DesignPolicy: { oldestWindows: 2022 }
      - WindowsSupport: { version: 2019 }
    state: failed
  - case: not specified
    facts:
      - DesignPolicy: { oldestWindows: 2022 }
      - WindowsSupport: {}
    state: question
