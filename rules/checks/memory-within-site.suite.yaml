rule: DME-003
reports:
  - case: too little
    facts:
      - DesignSites: { roundTripMicros: 5000 }
      - MemoryCapacity: { situation: withinPrimarySite, hostsSized: yes, requiredBytes: 505GB, availableBytes: 504GB }
    state: failed
  - case: too little at the second site
    facts:
      - DesignSites: { roundTripMicros: 5000 }
      - MemoryCapacity: { situation: withinSecondSite, hostsSized: yes, requiredBytes: 505GB, availableBytes: 504GB }
    state: failed
silent:
  - case: an exact fit
    facts:
      - DesignSites: { roundTripMicros: 5000 }
      - MemoryCapacity: { situation: withinPrimarySite, hostsSized: yes, requiredBytes: 504GB, availableBytes: 504GB }
  - case: synchronous
    facts:
      - DesignSites: { roundTripMicros: 4999 }
      - MemoryCapacity: { situation: withinPrimarySite, hostsSized: yes, requiredBytes: 505GB, availableBytes: 504GB }
