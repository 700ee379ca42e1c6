rule: DPL-007
reports:
  - case: standalone hosts
    facts:
      - DesignLayout: { oneCluster: no }
    state: failed
  - case: an inventory without a cluster
    facts:
      - DesignLayout: { oneCluster: unknown, fromInventory: yes }
    state: question
silent:
  - case: a cluster
    facts:
      - DesignLayout: { oneCluster: yes, fromInventory: yes }
