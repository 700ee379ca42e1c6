rule: DST-022
reports:
  - case: a volume becomes too small
    facts:
      - VolumeGrowth: { outgrownVolumes: 1, lackingBytes: 200GB }
    state: passed
    says: 'will lack 200 GiB'
silent:
  - case: nothing is lacking
    facts:
      - VolumeGrowth: { lackingBytes: 0 }
