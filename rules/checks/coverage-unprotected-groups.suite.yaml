rule: DCV-004
reports:
  - case: a group is left out
    facts:
      - UnprotectedGroups: { groupNames: Test }
    state: warning
    says: 'asks for it: Test.'
silent:
  - case: every group is protected
    facts:
      - DesignSites: { secondSite: yes }
