# Puts the share on the file server that runs on the cluster.
mustFail: [where, outside, witness-moved]
script:
  - answer: { total: 1 }
  - answer: { chance: "{{many / 2}}" }
  - answer: { worst: "{{nodes['HV01'].vote == 1 ? 'hv01-stop' : 'hv02-stop'}}" }
  - "Invoke-Fault -PowerLoss {{nodes['HV01'].vote == 1 ? 'HV01' : 'HV02'}}"
  - settle
  - "Repair-Fault -PowerLoss {{hosts['HV01'].power == 'NoPower' ? 'HV01' : 'HV02'}}"
  - settle
  - answer: { event: quorum }
  - answer: { where: vm }
  - Set-ClusterQuorum -FileShareWitness '\\FILE01\Witness'
  - skip: outside
  - answer: { who-may-fail: either }
  - Invoke-Fault -PowerLoss HV01
  - settle
  - Repair-Fault -PowerLoss HV01
  - settle
  - Invoke-Fault -PowerLoss HV02
  - settle
  - Repair-Fault -PowerLoss HV02
  - settle
  - Set-ClusterQuorum -FileShareWitness '\\WEB01\Quorum' -Cluster CLU1
  - skip: witness-moved
