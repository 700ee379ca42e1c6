rule: DST-004
reports:
  - case: nested on two servers
    facts:
      - PoolLayout: { servers: 2, minimumServers: 2, maximumServers: 2, nested: yes, resiliency: nested two-way mirror }
      - DesignLayout: {}
      - DesignWindows: { version: 2019 }
    state: passed
  - case: nested on three
    facts:
      - PoolLayout: { servers: 3, minimumServers: 2, maximumServers: 2, nested: yes, resiliency: nested two-way mirror }
      - DesignLayout: {}
      - DesignWindows: { version: 2019 }
    state: failed
  - case: nested on 2016
    facts:
      - PoolLayout: { servers: 2, minimumServers: 2, maximumServers: 2, nested: yes, resiliency: nested two-way mirror }
      - DesignLayout: {}
      - DesignWindows: { version: 2016 }
    state: failed
  - case: three copies on two servers
    facts:
      - PoolLayout: { servers: 2, minimumServers: 3, maximumServers: 2, nested: no, resiliency: three-way mirror }
      - DesignLayout: {}
      - DesignWindows: { version: 2019 }
    state: failed
  - case: parity across rooms
    facts:
      - PoolLayout: { servers: 2, minimumServers: 2, maximumServers: 2, nested: yes, resiliency: nested mirror-accelerated parity }
      - DesignLayout: { campus: yes }
      - DesignWindows: { version: 2019 }
    state: failed
  - case: four copies in one room
    facts:
      - PoolLayout: { servers: 4, minimumServers: 2, maximumServers: 2, nested: no, resiliency: four-copy mirror }
      - DesignLayout: {}
      - DesignWindows: { version: 2019 }
    state: failed
silent:
  - case: no pool yet
    facts:
      - PoolLayout: { servers: 1, minimumServers: 2, maximumServers: 2, nested: yes, resiliency: nested two-way mirror }
      - DesignLayout: {}
      - DesignWindows: { version: 2019 }
