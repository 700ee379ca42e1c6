rule: DPL-004
reports:
  - case: Hyper-V Replica
    facts:
      - DesignSites: { joined: yes }
      - DesignRequirement: { technology: hyperVReplica }
    state: failed
  - case: Storage Replica
    facts:
      - DesignSites: { joined: yes }
      - DesignRequirement: { technology: storageReplica }
    state: failed
silent:
  - case: separate sites
    facts:
      - DesignSites: { joined: no }
      - DesignRequirement: { technology: hyperVReplica }
