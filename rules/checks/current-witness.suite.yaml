rule: DCS-002
reports:
  - case: no witness
    facts:
      - HostFailover: { hosts: 4 }
      - QuorumVotes: { hasWitness: no }
    state: warning
silent:
  - case: a witness
    facts:
      - HostFailover: { hosts: 4 }
      - QuorumVotes: { hasWitness: yes }
  - case: not known
    facts:
      - HostFailover: { hosts: 4 }
      - QuorumVotes: { hasWitness: unknown }
  - case: a proposed design
    facts:
      - QuorumVotes: { hasWitness: no }
