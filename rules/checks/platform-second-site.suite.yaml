rule: DPL-002
reports:
  - case: no site
    facts:
      - DesignSites: { secondSite: no }
    state: failed
  - case: not specified
    facts:
      - DesignSites: { secondSite: unknown }
    state: question
  - case: implied by its hosts
    facts:
      - DesignSites: { secondSite: unknown, secondSiteHosts: 2 }
    state: passed
