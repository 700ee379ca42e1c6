# Repeats the failure without changing the design.
mustFail: [without-witness, with-witness, witness-added, survived, other-site, location]
script:
  - answer: { turin-votes: 1 }
  - answer: { without-witness: stop }
  - answer: { detection: 20 }
  - answer: { with-witness: "{{260 + bootSeconds}}" }
  - Invoke-Fault -Site Lyon
  - settle
  - answer: { other-site: runs }
  - answer: { location: third }
