rule: DWL-001
reports:
  - case: only the share fits
    facts:
      - EstimatedShare: { figures: 4 TiB of disks }
    state: passed
    says: 'the estimate of 4 TiB of disks is not exceeded'
silent:
  - case: no estimate
    facts:
      - EstimatedShare: { figures: '' }
