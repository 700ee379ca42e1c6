# Expects that the VMs of an isolated host run on.
mustFail: [short-fault]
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
  - answer: { second-guess: "{{boot + 30}}" }
  - Invoke-Fault -PowerLoss {{victim.host}}
  - settle
  - answer: { saved: 230 }
  - answer: { short-fault: run-on }
  - answer: { when-not: "Not where the cluster network has only one switch. When it restarts, my setting restarts VMs on other nodes, and they lose the content of their memory. First I want a second network with its own switch." }
  - Repair-Fault -PowerLoss {{victim.host}}
  - settle
  - Move-ClusterVirtualMachineRole -Name {{victim.vm}} -Node {{victim.host}} -MigrationType Live
  - settle
