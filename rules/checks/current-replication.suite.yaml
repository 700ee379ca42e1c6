rule: DCS-003
reports:
  - case: replicated volumes
    facts:
      - ReplicaCoverage: { volumesReplicated: yes }
    state: passed
    says: 'copy of the volumes'
  - case: one VM has a replica and one has none
    facts:
      - ReplicaCoverage: { replicated: 1, unreplicated: 1, volumesReplicated: unknown, secondSite: unknown }
    state: warning
  - case: a replica of unknown health
    facts:
      - ReplicaCoverage: { replicated: 1, unconfirmed: 1, volumesReplicated: unknown, secondSite: unknown }
    state: warning
    says: 'current replica'
  - case: a healthy replica
    facts:
      - ReplicaCoverage: { replicated: 1, volumesReplicated: unknown, secondSite: unknown }
    state: passed
    says: 'normal health'
  - case: no replica although a site failure is a requirement
    facts:
      - ReplicaCoverage: { unreplicated: 1, replicasListed: yes, siteRequired: yes, volumesReplicated: unknown, secondSite: unknown }
    state: failed
  - case: no replica
    facts:
      - ReplicaCoverage: { unreplicated: 1, replicasListed: yes, volumesReplicated: unknown, secondSite: unknown }
    state: warning
  - case: no second site although a site failure is a requirement
    facts:
      - ReplicaCoverage: { volumesReplicated: no, secondSite: no, siteRequired: yes }
    state: failed
    says: 'all VMs stop'
  - case: no second site
    facts:
      - ReplicaCoverage: { volumesReplicated: no, secondSite: no }
    state: warning
    says: 'all VMs stop'
  - case: a second site without a copy
    facts:
      - ReplicaCoverage: { volumesReplicated: no, secondSite: yes, siteRequired: yes }
    state: warning
    says: 'backups'
  - case: nothing is known
    facts:
      - ReplicaCoverage: { unreplicated: 1, volumesReplicated: unknown, secondSite: unknown }
    state: question
silent:
  - case: a proposed design
    facts:
      - DesignLayout: { nodes: 2 }
