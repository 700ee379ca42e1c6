# Picks the events about the failed node.
mustFail: [event]
script:
  - answer: { total: 1 }
  - answer: { chance: "{{many / 2}}" }
  - answer: { worst: "{{nodes['HV01'].vote == 1 ? 'hv01-stop' : 'hv02-stop'}}" }
  - "Invoke-Fault -PowerLoss {{nodes['HV01'].vote == 1 ? 'HV01' : 'HV02'}}"
  - settle
  - "Repair-Fault -PowerLoss {{hosts['HV01'].power == 'NoPower' ? 'HV01' : 'HV02'}}"
  - settle
  - answer: { event: removed }
  - answer: { event: power }
  - answer: { where: third }
  - Set-ClusterQuorum -FileShareWitness '\\{{third.server}}\Witness'
  - answer: { who-may-fail: either }
  - "Invoke-Fault -PowerLoss {{vms['SQL01'].owner}}"
  - settle
  - "Repair-Fault -PowerLoss {{hosts['HV01'].power == 'NoPower' ? 'HV01' : 'HV02'}}"
  - settle
  - "Invoke-Fault -PowerLoss {{vms['SQL01'].owner}}"
  - settle
  - "Repair-Fault -PowerLoss {{hosts['HV01'].power == 'NoPower' ? 'HV01' : 'HV02'}}"
  - settle
  - Set-ClusterQuorum -FileShareWitness '\\VAULT1\Quorum' -Cluster CLU1
