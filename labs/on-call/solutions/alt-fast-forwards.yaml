# Resolves the incident after three simulated hours.
- +3h
- "{{incident.repair}}{{incident.symptom == 'HV02 will not drain' ? '; Suspend-ClusterNode HV02 -Drain' : ''}}"
- settle
- answer: { cause: "{{incident.id}}" }
