rule: DCP-002
reports:
  - case: named by the user
    facts:
      - OrderedProcessor: { generation: Skylake, discontinued: yes, named: yes }
    state: passed
    says: 'can still supply Skylake'
  - case: like the present hosts
    facts:
      - OrderedProcessor: { generation: Skylake, discontinued: yes, named: no }
    state: warning
silent:
  - case: still sold
    facts:
      - OrderedProcessor: { generation: Ice Lake, discontinued: no, named: yes }
