rule: DPL-020
reports:
  - case: the host stays alone
    facts:
      - DesignLayout: { singleNodePool: yes, nodes: 0 }
    state: question
    says: 'at least two nodes'
  - case: a cluster of one node
    facts:
      - DesignLayout: { singleNodePool: yes, nodes: 1 }
    state: question
silent:
  - case: the design adds a node
    facts:
      - DesignLayout: { singleNodePool: yes, nodes: 2 }
  - case: a standalone host
    facts:
      - DesignLayout: { singleNodePool: no, nodes: 0 }
