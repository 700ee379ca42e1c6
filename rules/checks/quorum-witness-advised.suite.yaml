rule: DQU-006
reports:
  - case: known to have none
    facts:
      - ClusterWitness: { witnessed: no }
    state: warning
    says: 'The cluster has no quorum witness'
  - case: not specified
    facts:
      - ClusterWitness: { witnessed: unknown }
    state: warning
    says: 'if there is none'
  - case: a recovery cluster without one
    facts:
      - ClusterWitness: { recoveryCluster: yes, witnessed: no }
    state: warning
    says: 'to the recovery cluster, outside'
  - case: a recovery cluster that may have one
    facts:
      - ClusterWitness: { recoveryCluster: yes, witnessed: unknown }
    state: warning
    says: 'to the recovery cluster if it has none'
silent:
  - case: with a witness
    facts:
      - ClusterWitness: { witnessed: yes }
