rule: DLC-001
reports:
  - case: ended
    facts:
      - WindowsSupport: { version: 2016, assessmentDate: 2026-01-12, daysLeft: -1 }
    state: warning
    says: 'ended'
  - case: the last day
    facts:
      - WindowsSupport: { version: 2016, assessmentDate: 2026-01-12 }
    state: warning
    says: 'ends soon'
  - case: a year left
    facts:
      - WindowsSupport: { version: 2016, assessmentDate: 2026-01-12, daysLeft: 365 }
    state: warning
  - case: a day more
    facts:
      - WindowsSupport: { version: 2016, assessmentDate: 2026-01-12, daysLeft: 366 }
    state: passed
  - case: no version
    facts:
      - WindowsSupport: { version: '', assessmentDate: 2026-01-12 }
    state: not checked
