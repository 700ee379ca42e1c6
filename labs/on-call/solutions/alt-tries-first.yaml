# Repeats the drain first, then removes the cause and drains again.
- +1m
- Suspend-ClusterNode HV02 -Drain
- +2m
- answer: { cause: "{{incident.id}}" }
- "{{incident.repair}}"
- settle
- Resume-ClusterNode HV02
- Suspend-ClusterNode HV02 -Drain
- settle
