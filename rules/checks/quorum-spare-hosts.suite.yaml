rule: DQU-005
reports:
  - case: with a witness
    facts:
      - DesignPolicy: { spareHosts: 2 }
      - QuorumVotes: { voters: 3, successiveFailures: 2 }
    state: passed
  - case: without
    facts:
      - DesignPolicy: { spareHosts: 2 }
      - QuorumVotes: { voters: 3, successiveFailures: 1 }
    state: failed
silent:
  - case: N+1
    facts:
      - DesignPolicy: { spareHosts: 1 }
      - QuorumVotes: { voters: 3, successiveFailures: 2 }
  - case: too few nodes, which another rule reports
    facts:
      - DesignPolicy: { spareHosts: 2 }
      - QuorumVotes: { voters: 2, successiveFailures: 2 }
