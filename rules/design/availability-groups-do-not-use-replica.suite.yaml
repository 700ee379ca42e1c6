rule: DS-004
reports:
  - case: an availability group is replicated
    facts:
      - DesignChoice: { need: siteDisaster, technology: hyperVReplica, kind: sqlServer, applicationReplicated: yes }
silent:
  - case: a standalone instance
    facts:
      - DesignChoice: { need: siteDisaster, technology: hyperVReplica, kind: sqlServer, applicationReplicated: no }
  - case: web servers
    facts:
      - DesignChoice: { need: siteDisaster, technology: hyperVReplica, kind: web, applicationReplicated: yes }
  - case: the group replicates itself
    facts:
      - DesignChoice: { need: siteDisaster, technology: applicationAvailability, kind: sqlServer, applicationReplicated: yes }
