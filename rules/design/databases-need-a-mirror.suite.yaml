rule: DS-006
reports:
  - case: SQL Server on dual parity
    facts:
      - DesignChoice: { need: noExternalSan, technology: storageSpacesDirect, kind: sqlServer, applicationReplicated: no }
      - PlannedResiliency: { name: dual parity, least: 4, most: 16, hosts: 4 }
  - case: Exchange on single parity
    facts:
      - DesignChoice: { need: noExternalSan, technology: storageSpacesDirect, kind: exchange, applicationReplicated: no }
      - PlannedResiliency: { name: single parity, least: 4, most: 16, hosts: 4 }
silent:
  - case: SQL Server on a mirror
    facts:
      - DesignChoice: { need: noExternalSan, technology: storageSpacesDirect, kind: sqlServer, applicationReplicated: no }
      - PlannedResiliency: { name: three-way mirror, least: 4, most: 16, hosts: 4 }
  - case: a file server on parity
    facts:
      - DesignChoice: { need: noExternalSan, technology: storageSpacesDirect, kind: fileServer, applicationReplicated: no }
      - PlannedResiliency: { name: dual parity, least: 4, most: 16, hosts: 4 }
