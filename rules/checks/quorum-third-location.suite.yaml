rule: DQU-003
reports:
  - case: no witness
    facts:
      - DesignLayout: { stretched: yes }
      - QuorumVotes: { hasWitness: no, witnessApart: yes }
    state: failed
  - case: at one of the sites
    facts:
      - DesignLayout: { stretched: yes }
      - QuorumVotes: { hasWitness: yes, witnessApart: no }
    state: failed
  - case: location not specified
    facts:
      - DesignLayout: { stretched: yes }
      - QuorumVotes: { hasWitness: yes, witnessApart: unknown }
    state: question
silent:
  - case: a third location
    facts:
      - DesignLayout: { stretched: yes }
      - QuorumVotes: { hasWitness: yes, witnessApart: yes }
