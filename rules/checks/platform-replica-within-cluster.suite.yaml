rule: DPL-006
reports:
  - case: a cluster
    facts:
      - DesignLayout: { nodes: 2 }
      - DesignRequirement: { technology: hyperVReplica, need: unplannedHostFailure }
    state: failed
silent:
  - case: standalone hosts
    facts:
      - DesignLayout: {}
      - DesignRequirement: { technology: hyperVReplica, need: unplannedHostFailure }
