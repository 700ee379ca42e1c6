# Cuts power to the node without the vote, skips that task and goes on.
mustFail: [hit]
script:
  - answer: { total: 1 }
  - answer: { chance: "{{many / 2}}" }
  - answer: { voter: "{{nodes['HV01'].vote == 1 ? 'hv01' : 'hv02'}}" }
  - answer: { worst: "{{nodes[pair.host].vote == 1 ? 'stop' : 'run'}}" }
  - "Invoke-Fault -PowerLoss {{nodes['HV01'].vote == 1 ? 'HV02' : 'HV01'}}"
  - settle
  - "Repair-Fault -PowerLoss {{hosts['HV01'].power == 'NoPower' ? 'HV01' : 'HV02'}}"
  - settle
  - skip: hit
  - answer: { calm: handed }
  - "Stop-ClusterNode {{nodes['HV01'].vote == 1 ? 'HV01' : 'HV02'}}"
  - settle
  - "Start-ClusterNode {{nodes['HV01'].state == 'Down' ? 'HV01' : 'HV02'}}"
  - settle
  - answer: { where: third }
  - answer: { three: 3 }
  - Set-ClusterQuorum -FileShareWitness '\\{{third.server}}\Witness'
  - answer: { which-kind: "A file share on a server at another place. A disk witness is on the same SAN as the VMs and fails with it. A cloud witness needs the internet connection, which is less reliable here. The share must not run on the cluster itself and must not fail with a node." }
  - answer: { who-may-fail: either }
  - "Invoke-Fault -PowerLoss {{vms['SQL01'].owner}}"
  - settle
  - "Repair-Fault -PowerLoss {{hosts['HV01'].power == 'NoPower' ? 'HV01' : 'HV02'}}"
  - settle
  - "Invoke-Fault -PowerLoss {{vms['SQL01'].owner}}"
  - settle
  - "Repair-Fault -PowerLoss {{hosts['HV01'].power == 'NoPower' ? 'HV01' : 'HV02'}}"
  - settle
