rule: DPO-002
reports:
  - case: Site Recovery
    facts:
      - DesignPolicy: { allowCloudServices: no }
      - DesignRequirement: { technology: azureSiteRecovery }
    state: failed
  - case: Hyper-V Replica
    facts:
      - DesignPolicy: { allowCloudServices: no }
      - DesignRequirement: { technology: hyperVReplica }
    state: passed
silent:
  - case: no policy
    facts:
      - DesignPolicy: { allowCloudServices: yes }
      - DesignRequirement: { technology: azureSiteRecovery }
