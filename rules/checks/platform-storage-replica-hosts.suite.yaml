rule: DPL-013
reports:
  - case: the version before
    facts:
      - VolumeReplication: {}
      - DesignWindows: { domain: yes, stated: yes, version: 2012R2 }
    state: failed
  - case: a workgroup
    facts:
      - VolumeReplication: {}
      - DesignWindows: { domain: no, stated: yes, version: 2016 }
    state: failed
  - case: no version
    facts:
      - VolumeReplication: {}
      - DesignWindows: { domain: yes, stated: no, version: 2016 }
    state: question
silent:
  - case: the first version
    facts:
      - VolumeReplication: {}
      - DesignWindows: { domain: yes, stated: yes, version: 2016 }
