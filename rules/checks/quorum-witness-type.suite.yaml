rule: DQU-001
reports:
  - case: a disk with a pool
    facts:
      - QuorumVotes: { witness: disk witness }
      - DesignLayout: { pooled: yes }
      - DesignWindows: { version: 2016 }
    state: failed
  - case: a disk across sites
    facts:
      - QuorumVotes: { witness: disk witness }
      - DesignLayout: { stretched: yes }
      - DesignWindows: { version: 2016 }
    state: failed
  - case: cloud on 2012 R2
    facts:
      - QuorumVotes: { witness: cloud witness }
      - DesignLayout: {}
      - DesignWindows: { version: 2012R2 }
    state: failed
silent:
  - case: a disk on a SAN
    facts:
      - QuorumVotes: { witness: disk witness }
      - DesignLayout: {}
      - DesignWindows: { version: 2016 }
  - case: cloud on 2016
    facts:
      - QuorumVotes: { witness: cloud witness }
      - DesignLayout: {}
      - DesignWindows: { version: 2016 }
