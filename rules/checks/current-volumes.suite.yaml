rule: DCS-005
reports:
  - case: more disks than volumes
    facts:
      - DesignPolicy: {}
      - VolumeSpace: { freePercent: -1 }
    state: warning
    says: 'can grow to'
  - case: below the policy
    facts:
      - DesignPolicy: { headroomPercent: 20 }
      - VolumeSpace: { freePercent: 19.9 }
    state: failed
    says: 'the policy requires'
  - case: nearly full without a policy
    facts:
      - DesignPolicy: {}
      - VolumeSpace: { freePercent: 9.9 }
    state: warning
    says: 'leave only'
  - case: exactly full without a policy
    facts:
      - DesignPolicy: {}
      - VolumeSpace: { freePercent: 0 }
    state: warning
    says: 'leave only'
  - case: at the policy's headroom
    facts:
      - DesignPolicy: { headroomPercent: 20 }
      - VolumeSpace: { freePercent: 20 }
    state: passed
silent:
  - case: at the warning level
    facts:
      - DesignPolicy: {}
      - VolumeSpace: { freePercent: 10 }
