rule: DPO-012
reports:
  - case: at both limits
    facts:
      - PolicyRequirement: { need: unplannedHostFailure, covered: yes, hasRpo: true, rpoSeconds: 300, dataLossSeconds: 300, hasRto: true, rtoSeconds: 600, downtimeSeconds: 600 }
    state: passed
  - case: no targets
    facts:
      - PolicyRequirement: { need: unplannedHostFailure, covered: yes, dataLossSeconds: 300, downtimeSeconds: 600 }
    state: passed
  - case: above the RPO
    facts:
      - PolicyRequirement: { need: unplannedHostFailure, covered: yes, hasRpo: true, rpoSeconds: 300, dataLossSeconds: 301 }
    state: failed
  - case: above the RTO
    facts:
      - PolicyRequirement: { need: unplannedHostFailure, covered: yes, hasRto: true, rtoSeconds: 600, downtimeSeconds: 601 }
    state: failed
  - case: no technology
    facts:
      - PolicyRequirement: { need: unplannedHostFailure, covered: no }
    state: failed
  - case: a failed check
    facts:
      - PolicyRequirement: { need: unplannedHostFailure, covered: yes, obstacle: Memory is short. }
    state: failed
  - case: a missing figure
    facts:
      - PolicyRequirement: { need: unplannedHostFailure, covered: yes, question: 'How much memory is there?' }
    state: question
