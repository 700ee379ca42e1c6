rule: DST-002
reports:
  - case: unequal rooms
    facts:
      - DesignLayout: { stretched: yes, campus: yes }
      - PoolLayout: { primaryNodes: 2, secondaryNodes: 1, servers: 3 }
      - DesignWindows: { version: 2025 }
    state: failed
  - case: a pool of one server
    facts:
      - DesignLayout: { stretched: yes, campus: no }
      - PoolLayout: { primaryNodes: 1, secondaryNodes: 1, servers: 1 }
      - DesignWindows: { version: 2025 }
    state: failed
  - case: an older version
    facts:
      - DesignLayout: { stretched: yes, campus: yes }
      - PoolLayout: { primaryNodes: 1, secondaryNodes: 1, servers: 2 }
      - DesignWindows: { version: 2022 }
    state: failed
  - case: hard disks
    facts:
      - DesignLayout: { stretched: yes, campus: yes }
      - PoolLayout: { primaryNodes: 1, secondaryNodes: 1, servers: 2, hardDisks: yes }
      - DesignWindows: { version: 2025 }
    state: failed
silent:
  - case: the smallest campus
    facts:
      - DesignLayout: { stretched: yes, campus: yes }
      - PoolLayout: { primaryNodes: 1, secondaryNodes: 1, servers: 2 }
      - DesignWindows: { version: 2025 }
