rule: DST-008
reports:
  - case: too many
    facts:
      - PoolCapacity: { volumes: 65, maximumVolumes: 64, largestVolumeBytes: 64TB, maximumVolumeBytes: 64TB }
    state: failed
  - case: too large
    facts:
      - PoolCapacity: { volumes: 64, maximumVolumes: 64, largestVolumeBytes: 65TB, maximumVolumeBytes: 64TB }
    state: failed
silent:
  - case: at the limits
    facts:
      - PoolCapacity: { volumes: 64, maximumVolumes: 64, largestVolumeBytes: 64TB, maximumVolumeBytes: 64TB }
