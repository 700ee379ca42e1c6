rule: DST-020
reports:
  - case: a host lacks storage
    facts:
      - ReplicaHostShortage: { shortHosts: DR01, replicaSize: 14 TB, shortageSize: 2 TB, shareBytes: 12TB, shortageBytes: 2TB }
    state: passed
    says: 'DR01 can store 14 TB'
silent:
  - case: an exact fit
    facts:
      - ReplicaHostShortage: { shareBytes: 12TB, shortageBytes: 0 }
