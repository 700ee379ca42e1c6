# If one dies the other takes over: counts both nodes, and expects the cluster to go on.
mustFail: [total, chance, worst]
script:
  - answer: { total: 2 }
  - answer: { total: 2 }
  - answer: { total: 4 }
  - answer: { chance: "{{many}}" }
  - answer: { chance: "{{many - 10}}" }
  - answer: { worst: "{{nodes['HV01'].vote == 1 ? 'hv01-run' : 'hv02-run'}}" }
  - "Invoke-Fault -PowerLoss {{nodes['HV01'].vote == 1 ? 'HV01' : 'HV02'}}"
  - settle
  - "Repair-Fault -PowerLoss {{hosts['HV01'].power == 'NoPower' ? 'HV01' : 'HV02'}}"
  - settle
  - answer: { event: quorum }
  - answer: { where: third }
  - Set-ClusterQuorum -FileShareWitness '\\{{third.server}}\Witness'
  - answer: { who-may-fail: either }
  - Invoke-Fault -PowerLoss HV01
  - settle
  - Repair-Fault -PowerLoss HV01
  - settle
  - Invoke-Fault -PowerLoss HV02
  - settle
  - Repair-Fault -PowerLoss HV02
  - settle
  - Set-ClusterQuorum -FileShareWitness '\\VAULT1\Quorum' -Cluster CLU1
