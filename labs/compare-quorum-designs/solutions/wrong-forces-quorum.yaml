# Forces quorum in Turin during the first failure.
mustFail: [no-forced-quorum]
script:
  - answer: { turin-votes: 1 }
  - answer: { without-witness: stop }
  - answer: { detection: 20 }
  - answer: { with-witness: "{{260 + bootSeconds}}" }
  - Invoke-Fault -Site Lyon
  - +1m
  - Start-ClusterNode HV03 -ForceQuorum
  - settle
  - Repair-Fault -PowerLoss HV01, HV02
  - settle
  - Set-ClusterQuorum -CloudWitness -AccountName clu1witness -AccessKey 'example-key'
  - Invoke-Fault -Site Lyon
  - settle
  - answer: { other-site: runs }
  - answer: { location: third }
