rule: DS-005
reports:
  - case: a guest cluster goes to Azure
    facts:
      - DesignChoice: { need: siteDisaster, technology: azureSiteRecovery, kind: guestCluster, applicationReplicated: no }
      - Given: { condition: guestClusters, told: yes }
silent:
  - case: no guest cluster
    facts:
      - DesignChoice: { need: siteDisaster, technology: azureSiteRecovery, kind: other, applicationReplicated: no }
      - Given: { condition: guestClusters, told: no }
  - case: a second site
    facts:
      - DesignChoice: { need: siteDisaster, technology: hyperVReplica, kind: guestCluster, applicationReplicated: no }
      - Given: { condition: guestClusters, told: yes }
