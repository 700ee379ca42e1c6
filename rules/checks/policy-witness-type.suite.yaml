rule: DPO-003
reports:
  - case: no cloud
    facts:
      - DesignPolicy: { allowCloudServices: no }
      - QuorumVotes: { witness: cloud witness }
    state: failed
  - case: another type
    facts:
      - DesignPolicy: { allowCloudServices: yes, witnessTypes: [disk witness] }
      - QuorumVotes: { witness: cloud witness }
    state: failed
  - case: an allowed type
    facts:
      - DesignPolicy: { allowCloudServices: yes, witnessTypes: [cloud witness] }
      - QuorumVotes: { witness: cloud witness }
    state: passed
  - case: type not specified
    facts:
      - DesignPolicy: { allowCloudServices: no }
      - QuorumVotes: { witness: witness }
    state: question
  - case: not known whether there is one
    facts:
      - DesignPolicy: { allowCloudServices: yes, witnessTypes: [disk witness] }
      - QuorumVotes: { hasWitness: unknown }
    state: not checked
  - case: no witness
    facts:
      - DesignPolicy: { allowCloudServices: yes, witnessTypes: [disk witness] }
      - QuorumVotes: { hasWitness: no }
    state: passed
silent:
  - case: no policy
    facts:
      - DesignPolicy: { allowCloudServices: yes }
      - QuorumVotes: { witness: cloud witness }
