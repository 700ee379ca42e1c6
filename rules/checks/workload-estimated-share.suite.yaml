rule: DWL-001
reports:
  - case: only the share fits
    facts:
      - EstimatedShare: { figures: 4 TiB of disks }
    state: passed
    says: 'their share of the totals: 4 TiB of disks'
silent:
  - case: no estimate
    facts:
      - EstimatedShare: { figures: '' }
