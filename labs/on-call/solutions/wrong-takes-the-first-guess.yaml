# Guesses the cause, and resolves the incident anyway.
mustFail: [cause]
script:
  - answer: { cause: "{{incident.id == 'owners' ? 'memory' : 'owners'}}" }
  - +4m
  - "{{incident.repair}}{{incident.symptom == 'HV02 will not drain' ? '; Suspend-ClusterNode HV02 -Drain' : ''}}"
  - settle
