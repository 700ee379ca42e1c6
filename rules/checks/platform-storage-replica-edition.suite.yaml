rule: DPL-014
reports:
  - case: at the limit
    facts:
      - VolumeReplication: { volumes: 1, dataBytes: 2TB }
      - DesignWindows: { version: 2019, datacenter: no }
    state: passed
  - case: a larger volume
    facts:
      - VolumeReplication: { volumes: 1, dataBytes: 2049GB }
      - DesignWindows: { version: 2019, datacenter: no }
    state: failed
  - case: an older version
    facts:
      - VolumeReplication: { volumes: 1, dataBytes: 2TB }
      - DesignWindows: { version: 2016, datacenter: no }
    state: failed
  - case: two volumes and no edition
    facts:
      - VolumeReplication: { volumes: 2, dataBytes: 2TB }
      - DesignWindows: { version: 2019, datacenter: unknown }
    state: question
