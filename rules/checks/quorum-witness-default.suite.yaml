rule: DQU-007
reports:
  - case: Azure not specified
    facts:
      - WitnessChoice: { azure: unknown, cloudPossible: yes, fileSharePossible: yes }
    state: passed
    says: 'A cloud witness is the default'
  - case: Azure not permitted
    facts:
      - WitnessChoice: { azure: no, cloudPossible: yes, fileSharePossible: yes }
    state: passed
    says: 'A file share witness is the default'
  - case: an old version
    facts:
      - WitnessChoice: { azure: yes, cloudPossible: no, fileSharePossible: yes }
    state: passed
    says: 'A file share witness is the default'
silent:
  - case: the policy allows only a disk
    facts:
      - WitnessChoice: { azure: yes, cloudPossible: no, fileSharePossible: no }
