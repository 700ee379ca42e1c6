rule: DST-023
reports:
  - case: some VMs, on owned storage
    facts:
      - ReplicatedVolumes: { partial: yes, secondSiteBytes: 30TB }
    state: passed
    says: 'of their own, of at most 30 TiB'
  - case: some VMs, on new storage
    facts:
      - ReplicatedVolumes: { partial: yes }
    state: passed
    says: 'of their own; Storage Replica'
  - case: larger volumes than the second site has
    facts:
      - ReplicatedVolumes: { volumeBytes: 31TB, secondSiteBytes: 30TB }
    state: passed
    says: 'instead of the planned 31 TiB'
silent:
  - case: equal volumes fit
    facts:
      - ReplicatedVolumes: { volumeBytes: 30TB, secondSiteBytes: 30TB }
  - case: the storage of the second site is not stated
    facts:
      - ReplicatedVolumes: { volumeBytes: 30TB }
