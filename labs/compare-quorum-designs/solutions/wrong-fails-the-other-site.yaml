# Tests the site whose loss the cluster survives anyway.
mustFail: [without-witness, with-witness, survived, other-site, location]
script:
  - answer: { turin-votes: 1 }
  - answer: { without-witness: stop }
  - answer: { detection: 20 }
  - answer: { with-witness: "{{260 + bootSeconds}}" }
  - Invoke-Fault -Site Lyon
  - +2m
  - Repair-Fault -PowerLoss HV01, HV02
  - settle
  - Set-ClusterQuorum -CloudWitness -AccountName clu1witness -AccessKey 'example-key'
  - Invoke-Fault -Site Turin
  - settle
  - answer: { other-site: runs }
  - answer: { location: third }
