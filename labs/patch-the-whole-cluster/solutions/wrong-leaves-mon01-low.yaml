# Forgets the priority: MON01 leaves by quick migration again, and the next step never opens.
mustFail: [raised, moves-live-now, attempts, how-far, given-up, how-far-now, went-past, explained, all-alike]
script:
  - answer: { first-node: "{{plan.one}}" }
  - answer: { at-once: 1 }
  - answer: { what-low-goes-through: saved }
  - Invoke-CauRun -ClusterName CLU1 -MaxFailedNodes 1 -MaxRetriesPerNode 3 -RequireAllNodesOnline -Force
  - settle
  - Suspend-ClusterNode -Name {{plan.two}} -Drain
  - settle
  - Resume-ClusterNode -Name {{plan.two}} -Failback Immediate
  - settle
  - answer: { attempts: "{{retries + 1}}" }
  - answer: { how-far: "{{limit + 1}}" }
  - +5s Invoke-CauRun -ClusterName CLU1 -MaxFailedNodes 0 -MaxRetriesPerNode {{retries}} -Force
  - settle
  - answer: { how-far-now: 3 }
  - Invoke-CauRun -ClusterName CLU1 -MaxFailedNodes 1 -MaxRetriesPerNode 1 -Force
  - settle
  - Repair-Fault -UpdateFails {{plan.two}}
  - Invoke-CauRun -ClusterName CLU1 -MaxFailedNodes 0 -MaxRetriesPerNode 3 -Force
  - settle
  - answer: { explained: "One node is out of service at a time, and the next one follows only when the roles of the last one have returned. MaxRetriesPerNode sets the repetitions on a node. MaxFailedNodes 0 stops the run at the first node that fails. VMs with Low priority are interrupted, and a failed node keeps its old patch level." }
