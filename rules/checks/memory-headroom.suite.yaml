rule: DME-007
reports:
  - case: at the headroom
    facts:
      - DesignPolicy: { headroomPercent: 20 }
      - MemoryCapacity: { situation: spareHostsDown, hostsSized: yes, vmsSized: yes, freePercent: 20 }
    state: passed
  - case: below the headroom
    facts:
      - DesignPolicy: { headroomPercent: 20 }
      - MemoryCapacity: { situation: spareHostsDown, hostsSized: yes, vmsSized: yes, freePercent: 19.9 }
    state: failed
  - case: a policy without sizes
    facts:
      - DesignPolicy: { headroomPercent: 20 }
      - MemoryCapacity: { situation: spareHostsDown, hostsSized: no, vmsSized: yes }
    state: question
  - case: no sizes
    facts:
      - DesignPolicy: {}
      - MemoryCapacity: { situation: spareHostsDown, hostsSized: no, vmsSized: yes }
    state: not checked
  - case: full
    facts:
      - DesignPolicy: {}
      - MemoryCapacity: { situation: spareHostsDown, hostsSized: yes, vmsSized: yes, freePercent: 0 }
    state: warning
silent:
  - case: at the warning level
    facts:
      - DesignPolicy: {}
      - MemoryCapacity: { situation: spareHostsDown, hostsSized: yes, vmsSized: yes, freePercent: 10 }
  - case: a shortage, which other rules report
    facts:
      - DesignPolicy: {}
      - MemoryCapacity: { situation: spareHostsDown, hostsSized: yes, vmsSized: yes, freePercent: -1 }
