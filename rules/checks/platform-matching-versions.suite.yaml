rule: DPL-015
reports:
  - case: an older second site
    facts:
      - DesignWindows: { stated: yes, version: 2022, secondSiteVersion: 2019, releasesAhead: -1 }
      - DesignLayout: { stretched: yes }
    state: failed
  - case: newer nodes in one cluster
    facts:
      - DesignWindows: { stated: yes, version: 2022, secondSiteVersion: 2025, releasesAhead: 1 }
      - DesignLayout: { stretched: yes }
    state: failed
  - case: primary site not specified
    facts:
      - DesignWindows: { stated: no, version: 2022, secondSiteVersion: 2022 }
      - DesignLayout: { stretched: yes }
    state: question
silent:
  - case: equal versions
    facts:
      - DesignWindows: { stated: yes, version: 2022, secondSiteVersion: 2022 }
      - DesignLayout: { stretched: yes }
