rule: DPO-006
reports:
  - case: the last day
    facts:
      - DesignPolicy: { requireSupportedWindows: yes }
      - WindowsSupport: { version: 2016, assessmentDate: 2027-01-12 }
    state: passed
  - case: the day after
    facts:
      - DesignPolicy: { requireSupportedWindows: yes }
      - WindowsSupport: { version: 2016, assessmentDate: 2027-01-13, daysLeft: -1 }
    state: failed
  - case: no version
    facts:
      - DesignPolicy: { requireSupportedWindows: yes }
      - WindowsSupport: { version: '', assessmentDate: 2027-01-12 }
    state: question
silent:
  - case: no policy
    facts:
      - DesignPolicy: { requireSupportedWindows: no }
      - WindowsSupport: { version: 2016, assessmentDate: 2027-01-12 }
