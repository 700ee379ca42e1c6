rule: DS-001
reports:
  - case: both on the same VMs
    facts:
      - DesignChoice: { need: unplannedHostFailure, technology: hyperVReplica, kind: other, applicationReplicated: no }
      - DesignChoice: { need: siteDisaster, technology: azureSiteRecovery, kind: other, applicationReplicated: no }
silent:
  - case: a cluster and Site Recovery
    facts:
      - DesignChoice: { need: unplannedHostFailure, technology: failoverClustering, kind: other, applicationReplicated: no }
      - DesignChoice: { need: siteDisaster, technology: azureSiteRecovery, kind: other, applicationReplicated: no }
  - case: Hyper-V Replica alone
    facts:
      - DesignChoice: { need: unplannedHostFailure, technology: hyperVReplica, kind: other, applicationReplicated: no }
      - DesignChoice: { need: siteDisaster, technology: hyperVReplica, kind: other, applicationReplicated: no }
