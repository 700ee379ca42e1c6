rule: DAR-003
reports:
  - case: at every limit
    facts:
      - ArchitectureOption: { replicaVms: 12, hostRpoSeconds: 300, hostRtoSeconds: 3600 }
    state: passed
  - case: a shorter RPO
    facts:
      - ArchitectureOption: { replicaVms: 12, hostRpoSeconds: 299, hostRtoSeconds: 3600 }
    state: failed
    says: 'needs a stated RPO'
  - case: neither an RPO nor an RTO
    facts:
      - ArchitectureOption: { replicaVms: 12, hostRpoSeconds: 0, hostRtoSeconds: 0 }
    state: failed
    says: 'needs a stated RPO'
  - case: a short RTO without an RPO
    facts:
      - ArchitectureOption: { replicaVms: 12, hostRpoSeconds: 0, hostRtoSeconds: 120 }
    state: failed
    says: 'RTO of 2 min'
  - case: a shorter RTO
    facts:
      - ArchitectureOption: { replicaVms: 12, hostRpoSeconds: 300, hostRtoSeconds: 3599 }
    state: failed
    says: 'needs a stated RTO'
  - case: more VMs
    facts:
      - ArchitectureOption: { replicaVms: 13, hostRpoSeconds: 300, hostRtoSeconds: 3600 }
    state: failed
  - case: more VMs on an owned pair
    facts:
      - ArchitectureOption: { replicaVms: 13, hostRpoSeconds: 300, hostRtoSeconds: 3600, ownedPair: yes }
    state: passed
  - case: patching without downtime
    facts:
      - ArchitectureOption: { replicaVms: 12, hostRpoSeconds: 300, hostRtoSeconds: 3600, livePatching: yes }
    state: failed
silent:
  - case: a cluster
    facts:
      - ArchitectureOption: { replicaVms: 0 }
