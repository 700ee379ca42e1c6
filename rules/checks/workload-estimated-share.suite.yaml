rule: DWL-001
reports:
  - case: only the share fits
    facts:
      - EstimatedShare: { figures: 4 TiB of disks }
    state: passed
    says: 'at most 4 TiB of disks (estimated'
silent:
  - case: no estimate
    facts:
      - EstimatedShare: { figures: '' }
