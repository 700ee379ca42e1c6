# Tests only the design with a witness.
mustFail: [without-witness, with-witness, lost-quorum, other-site, location]
script:
  - answer: { turin-votes: 1 }
  - answer: { without-witness: stop }
  - answer: { detection: 20 }
  - answer: { with-witness: "{{260 + bootSeconds}}" }
  - Set-ClusterQuorum -CloudWitness -AccountName clu1witness -AccessKey 'example-key'
  - Invoke-Fault -Site Lyon
  - settle
  - answer: { other-site: runs }
  - answer: { location: third }
