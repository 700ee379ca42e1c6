rule: DQU-005
reports:
  - case: four nodes and a witness
    facts:
      - DesignPolicy: { spareHosts: 2 }
      - QuorumVotes: { voters: 4, simultaneousFailures: 2, successiveFailures: 2, witness: witness }
    state: passed
  - case: four nodes alone
    facts:
      - DesignPolicy: { spareHosts: 2 }
      - QuorumVotes: { voters: 4, simultaneousFailures: 1, successiveFailures: 2 }
    state: failed
  - case: three nodes and a witness
    facts:
      - DesignPolicy: { spareHosts: 2 }
      - QuorumVotes: { voters: 3, simultaneousFailures: 1, successiveFailures: 2, witness: witness }
    state: warning
silent:
  - case: N+1
    facts:
      - DesignPolicy: { spareHosts: 1 }
      - QuorumVotes: { voters: 4, simultaneousFailures: 1, successiveFailures: 2 }
  - case: too few nodes, which another rule reports
    facts:
      - DesignPolicy: { spareHosts: 2 }
      - QuorumVotes: { voters: 2, simultaneousFailures: 1, successiveFailures: 2 }
