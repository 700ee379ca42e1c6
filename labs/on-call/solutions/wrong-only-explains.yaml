# Identifies the cause, but does not resolve the incident.
mustFail: [cured, no-harm]
script:
  - +3m
  - answer: { cause: "{{incident.id}}" }
