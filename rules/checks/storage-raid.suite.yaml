rule: DST-021
reports:
  - case: more than a mirror holds
    facts:
      - StandaloneDrives: { hostBytes: 4097GB, rawBytes: 8TB, mirroredBytes: 4TB }
    state: passed
    says: 'usable after RAID'
silent:
  - case: a mirror suffices
    facts:
      - StandaloneDrives: { hostBytes: 4TB, rawBytes: 8TB, mirroredBytes: 4TB }
