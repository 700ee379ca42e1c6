rule: DST-005
reports:
  - case: four servers
    facts:
      - DesignPolicy: { spareHosts: 2 }
      - PoolLayout: { servers: 4, toleratedServers: 2 }
    state: passed
  - case: three servers
    facts:
      - DesignPolicy: { spareHosts: 2 }
      - PoolLayout: { servers: 3, toleratedServers: 2 }
    state: failed
  - case: two-way mirror
    facts:
      - DesignPolicy: { spareHosts: 2 }
      - PoolLayout: { servers: 4, toleratedServers: 1 }
    state: failed
  - case: N+3
    facts:
      - DesignPolicy: { spareHosts: 3 }
      - PoolLayout: { servers: 4, toleratedServers: 3 }
    state: failed
silent:
  - case: N+1
    facts:
      - DesignPolicy: { spareHosts: 1 }
      - PoolLayout: { servers: 4, toleratedServers: 2 }
