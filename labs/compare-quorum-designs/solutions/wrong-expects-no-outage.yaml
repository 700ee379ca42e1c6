# Expects healthy hosts to keep running, and a witness to prevent downtime.
mustFail: [without-witness, with-witness]
script:
  - answer: { turin-votes: 1 }
  - answer: { without-witness: run }
  - answer: { detection: 20 }
  - answer: { with-witness: 0 }
  - Invoke-Fault -Site Lyon
  - +2m
  - Repair-Fault -PowerLoss HV01, HV02
  - settle
  - Set-ClusterQuorum -CloudWitness -AccountName clu1witness -AccessKey 'example-key'
  - Invoke-Fault -Site Lyon
  - settle
  - answer: { other-site: runs }
  - answer: { location: third }
