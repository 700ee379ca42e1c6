rule: DST-020
reports:
  - case: a host lacks storage
    facts:
      - ReplicaHostShortage: { shortHosts: DR01, replicaSize: 14 TiB, shortageSize: 2 TiB, shareBytes: 12TB, shortageBytes: 2TB }
    state: passed
    says: 'DR01 can store 14 TiB'
silent:
  - case: an exact fit
    facts:
      - ReplicaHostShortage: { shareBytes: 12TB, shortageBytes: 0 }
