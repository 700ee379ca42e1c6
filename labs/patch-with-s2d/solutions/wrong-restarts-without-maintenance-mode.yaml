# Drains the node and restarts it, with its drives in use.
mustFail: [drives-idle, maintenance]
script:
  - answer: { weak: "{{vol.weak == 'Volume1' ? 'volume1' : 'volume2'}}" }
  - "Suspend-ClusterNode -Name {{plan.one}} -Drain -Wait"
  - skip: drives-idle
  - "Install-HostUpdate {{plan.one}}"
  - +11m
  - "Resume-ClusterNode -Name {{plan.one}} -Failback Immediate"
  - settle
  - "Install-HostUpdate {{plan.two}}"
  - +605s
  - answer: { refused: refuses }
  - answer: { guess: "{{asked == vol.weak ? 'back' : 'online'}}" }
  - "Install-HostUpdate {{plan.three}}"
  - settle
  - Invoke-CauRun -ClusterName CLU1 -Force
  - settle
