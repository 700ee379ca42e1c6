# Changes two settings at once, to be on the safe side.
mustFail: [one-thing]
script:
  - answer: { first-guess: "{{boot + 260}}" }
  - Invoke-Fault -PowerLoss {{victim.host}}
  - settle
  - answer: { silence: 20 }
  - answer: { waited: 240 }
  - answer: { booted: "{{boot + 260}}" }
  - answer: { why-wait: alike }
  - Repair-Fault -PowerLoss {{victim.host}}
  - settle
  - Move-ClusterVirtualMachineRole -Name {{victim.vm}} -Node {{victim.host}} -MigrationType Live
  - settle
  - (Get-Cluster).ResiliencyDefaultPeriod = 10
  - (Get-Cluster).SameSubnetThreshold = 5
  - answer: { second-guess: "{{boot + 15}}" }
  - Invoke-Fault -PowerLoss {{victim.host}}
  - settle
  - answer: { saved: 245 }
  - answer: { short-fault: "{{gap.length < 20 + gap.period ? 'paused' : 'restart'}}" }
  - answer: { when-not: "Not where the cluster network has only one switch. When it restarts, my setting restarts VMs on other nodes, and they lose the content of their memory. First I want a second network with its own switch." }
  - Repair-Fault -PowerLoss {{victim.host}}
  - settle
  - Move-ClusterVirtualMachineRole -Name {{victim.vm}} -Node {{victim.host}} -MigrationType Live
  - settle
