rule: DPO-011
reports:
  - case: at both limits
    facts:
      - PolicyRequirement: { need: plannedHostMaintenance, covered: yes, hasRpo: true, rpoSeconds: 300, dataLossSeconds: 300, hasRto: true, rtoSeconds: 600, downtimeSeconds: 600 }
    state: passed
  - case: no targets
    facts:
      - PolicyRequirement: { need: plannedHostMaintenance, covered: yes, dataLossSeconds: 300, downtimeSeconds: 600 }
    state: passed
  - case: above the RPO
    facts:
      - PolicyRequirement: { need: plannedHostMaintenance, covered: yes, hasRpo: true, rpoSeconds: 300, dataLossSeconds: 301 }
    state: failed
  - case: above the RTO
    facts:
      - PolicyRequirement: { need: plannedHostMaintenance, covered: yes, hasRto: true, rtoSeconds: 600, downtimeSeconds: 601 }
    state: failed
  - case: no technology
    facts:
      - PolicyRequirement: { need: plannedHostMaintenance, covered: no }
    state: failed
  - case: a failed check
    facts:
      - PolicyRequirement: { need: plannedHostMaintenance, covered: yes, obstacle: Memory is short. }
    state: failed
  - case: a missing figure
    facts:
      - PolicyRequirement: { need: plannedHostMaintenance, covered: yes, question: 'How much memory is there?' }
    state: question
