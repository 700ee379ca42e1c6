rule: DS-002
reports:
  - case: Exchange is replicated
    facts:
      - DesignChoice: { need: siteDisaster, technology: hyperVReplica, kind: exchange, applicationReplicated: no }
silent:
  - case: another workload is replicated
    facts:
      - DesignChoice: { need: siteDisaster, technology: hyperVReplica, kind: other, applicationReplicated: no }
  - case: Exchange replicates itself
    facts:
      - DesignChoice: { need: siteDisaster, technology: applicationAvailability, kind: exchange, applicationReplicated: no }
