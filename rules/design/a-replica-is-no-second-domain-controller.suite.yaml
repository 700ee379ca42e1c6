rule: DS-003
reports:
  - case: the only protection is a replica
    facts:
      - DesignChoice: { need: siteDisaster, technology: hyperVReplica, kind: domainController, applicationReplicated: no }
silent:
  - case: a planned move
    facts:
      - DesignChoice: { need: plannedSiteMove, technology: hyperVReplica, kind: domainController, applicationReplicated: no }
  - case: another workload
    facts:
      - DesignChoice: { need: siteDisaster, technology: hyperVReplica, kind: other, applicationReplicated: no }
  - case: a second domain controller
    facts:
      - DesignChoice: { need: siteDisaster, technology: applicationAvailability, kind: domainController, applicationReplicated: no }
