format: faultline/lab/1
id: patch-with-s2d
revision: 3
title: Patch servers that hold the data
about: "Update the servers of a storage pool one by one, and see what happens to a volume if you do not wait."
language: en
minutes: 30
level: 3
concepts: [storage.maintenance, storage.repair, cluster.updating]
blueprint: blueprint.yaml
windows: 2019
modes: [guided, assisted, challenge, exam]

# In which order the servers are updated, and where APP01 runs meanwhile. Which volume has two copies and which has three.
# Which of them is asked about when a server restarts too early.
params:
  plan:
    pick:
      - { one: HV01, two: HV02, three: HV03, calm: HV04 }
      - { one: HV02, two: HV04, three: HV01, calm: HV03 }
      - { one: HV03, two: HV01, three: HV04, calm: HV02 }
      - { one: HV04, two: HV03, three: HV02, calm: HV01 }
  vol:
    pick:
      - { weak: Volume1, strong: Volume2 }
      - { weak: Volume2, strong: Volume1 }
  asked: { pick: [Volume1, Volume2] }
set:
  "vms.SQL01.on": "{{plan.one}}"
  "vms.SQL01.volume": "{{vol.strong}}"
  "vms.APP01.on": "{{plan.calm}}"
  "vms.APP01.volume": "{{vol.weak}}"
  "cluster.storageSpacesDirect.volumes.{{vol.weak}}.resiliency": two-way mirror

steps:
  - { id: look, text: text/10-look.md }
  - { id: patch, text: text/20-patch.md, needs: [look] }
  - { id: return, text: text/30-return.md, needs: [patch] }
  - { id: haste, text: text/40-haste.md, needs: [return] }
  - { id: heal, text: text/50-heal.md, needs: [haste] }
  - { id: rest, text: text/60-rest.md, needs: [heal] }

checks:
  - id: weak
    step: look
    points: 8
    answer:
      kind: choice
      ask: "While one server restarts, a drive in another one fails. Which volume can go offline?"
      options:
        - { id: volume1, text: Volume1 }
        - { id: volume2, text: Volume2 }
        - { id: neither, text: Neither }
      tries: 2
    truth: "vol.weak == 'Volume1' ? 'volume1' : 'volume2'"
    pass: "{{vol.weak}} takes twice its size from the pool: it has two copies."
    fail: "You said {{answer}}. Divide FootprintOnPool by Size in Get-VirtualDisk to get the number of copies of each volume."
    why: "A server that restarts takes one copy of all its data away for ten minutes."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/fault-tolerance

  - id: paused
    step: patch
    points: 6
    before:
      - { event: NodePaused, where: "node == plan.one" }
      - { event: NodeRestarted, where: "node == plan.one" }
    pass: "{{plan.one}} was paused before it restarted at {{seen.at}}."
    fail: "{{plan.one}} is {{nodes[plan.one].state}}. Pause and drain it before it restarts."
    why: "The drain moves the VMs by live migration. The cluster places no new ones on the node."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/maintain-servers
    ledger: [drain.pause]

  - id: maintenance
    step: patch
    points: 12
    before:
      - { event: StorageMaintenanceSet, where: "host == plan.one && on" }
      - { event: NodeRestarted, where: "node == plan.one" }
    pass: "The pool had stopped using the drives of {{plan.one}} before the restart at {{seen.at}}."
    fail: "Servers in storage maintenance mode: {{pool.maintenance}}. {{plan.one}} must be one of them before it restarts."
    why: "No write is cut short, and the pool checks first that no data loses its last good copy."
    read: https://learn.microsoft.com/powershell/module/storage/enable-storagemaintenancemode

  - id: updated
    step: patch
    points: 6
    happened: { event: HostUpdated, where: "host == plan.one" }
    pass: "{{plan.one}} was updated at {{seen.at}}."
    fail: "{{plan.one}} has {{hosts[plan.one].updates}} new updates. Its power is {{hosts[plan.one].power}}."
    why: "The update takes effect when the server has restarted."
    read: https://learn.microsoft.com/windows-server/failover-clustering/cluster-aware-updating

  - id: in-service
    step: return
    points: 8
    now: "hosts[plan.one].updates > 0 && nodes[plan.one].state == 'Up' && !(plan.one in pool.maintenance)"
    pass: "{{plan.one}} is Up, and the pool uses its drives again."
    fail: "{{plan.one}} is {{nodes[plan.one].state}}. Servers in storage maintenance mode: {{pool.maintenance}}."
    why: "On Windows Server 2019, Resume-ClusterNode does not end the maintenance of the drives. They have a cmdlet of their own."
    read: https://learn.microsoft.com/powershell/module/storage/disable-storagemaintenancemode

  - id: synchronised
    step: return
    points: 10
    now: "hosts[plan.one].updates > 0 && pool.maintenance.size() == 0 && virtualDisks.all(name, virtualDisks[name].status == 'OK')"
    pass: "All copies are up to date."
    fail: "These volumes lack good copies: {{virtualDisks.filter(name, virtualDisks[name].status != 'OK')}}. Storage jobs that are running: {{pool.jobs}}."
    why: "{{plan.one}} has missed all writes of ten minutes. Until they are copied, its data is old."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/understand-storage-resync

  - id: refused
    step: haste
    points: 8
    answer:
      kind: choice
      ask: "While the jobs are running, you enable storage maintenance mode for {{plan.three}}. What does the pool do?"
      options:
        - { id: accepts, text: "It accepts it" }
        - { id: refuses, text: "It refuses it" }
        - { id: moves, text: "It first copies the data to other servers" }
      lockBefore: [{ event: CommandRefused }, { event: NodeRestarted, where: "node == plan.three" }]
    truth: "'refuses'"
    pass: "Some data would have no good copy left."
    fail: "You said {{answer}}. The pool refuses it, because some data would have no good copy left."
    why: "The refusal protects you. The restart alone does not ask the pool."
    read: https://learn.microsoft.com/powershell/module/storage/enable-storagemaintenancemode

  - id: guess
    step: haste
    points: 8
    answer:
      kind: choice
      ask: "{{plan.three}} restarts all the same, while {{plan.two}} is being synchronised. What happens to {{asked}}?"
      options:
        - { id: online, text: "It stays online" }
        - { id: back, text: "It goes offline, and is back when {{plan.three}} is" }
        - { id: lost, text: "It goes offline, and its data is lost" }
      lockBefore: { event: NodeRestarted, where: "node == plan.three" }
    truth: "asked == vol.weak ? 'back' : 'online'"
    pass: "{{asked}} is a {{virtualDisks[asked].resiliency}}."
    fail: "You said {{answer}}. {{asked}} is a {{virtualDisks[asked].resiliency}}. One copy was old, and another one was away."
    why: "The copies on {{plan.two}} are there, but they are old. The pool never reads an old copy."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/storage-spaces-states

  - id: lost
    step: haste
    points: 6
    happened: { event: VirtualDiskDetached, where: "disk == vol.weak" }
    pass: "{{vol.weak}} went offline at {{seen.at}}."
    fail: "{{vol.weak}} is {{virtualDisks[vol.weak].status}}. {{plan.two}} has {{hosts[plan.two].updates}} new updates. {{plan.three}} is {{nodes[plan.three].state}}."
    why: "APP01 is paused until its disk is back. For its users this is an outage."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/maintain-servers

  - id: healed
    step: heal
    points: 8
    now: "nodes.all(name, nodes[name].state == 'Up') && virtualDisks.all(name, virtualDisks[name].status == 'OK') && vms['APP01'].heartbeat"
    pass: "All volumes are OK, and APP01 answers."
    fail: "These nodes are not Up: {{nodes.filter(name, nodes[name].state != 'Up')}}. These volumes lack good copies: {{virtualDisks.filter(name, virtualDisks[name].status != 'OK')}}. APP01 is {{vms['APP01'].state}}."
    why: "The pool repairs itself. It only needs the servers and some minutes."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/understand-storage-resync

  - id: run
    step: rest
    points: 12
    now: "updating.state == 'Succeeded' && hosts.all(name, hosts[name].updates > 0)"
    pass: "The run updated {{updating.updated}}."
    fail: "The updating run is {{updating.state}}. These servers have no update: {{hosts.filter(name, hosts[name].updates == 0)}}."
    why: "Cluster-Aware Updating waits for the storage jobs before it takes the next node."
    read: https://learn.microsoft.com/windows-server/failover-clustering/cluster-aware-updating

  - id: quiet
    step: rest
    points: 8
    never: { event: GuestInterrupted }
    pass: "No VM was interrupted during the run."
    fail: "At {{seen.at}} {{seen.vm}} stopped answering on {{seen.host}}: {{seen.reason}}."
    why: "One node after the other, and a full synchronisation between them: the volumes stay online."
    read: https://learn.microsoft.com/windows-server/failover-clustering/cluster-aware-updating

guards:
  - id: sql-runs
    rule: SQL01 is never interrupted.
    never: { event: GuestInterrupted, where: "vm == 'SQL01'" }
    fail: "At {{seen.at}} SQL01 stopped answering on {{seen.host}}: {{seen.reason}}."
    effect: -10

hints:
  patch:
    - { after: { minutes: 4 }, cost: 2, text: "`Suspend-ClusterNode -Name {{plan.one}} -Drain` comes first. Then pipe the server to `Enable-StorageMaintenanceMode`." }
    - { after: { minutes: 6 }, cost: 2, text: "`Install-HostUpdate {{plan.one}}` installs the update and restarts the server." }
  return:
    - { after: { minutes: 5 }, cost: 2, text: "`Disable-StorageMaintenanceMode` first, then `Resume-ClusterNode`. `Get-StorageJob` shows what is still being copied." }
  haste:
    - { after: { minutes: 8 }, cost: 2, text: "Update {{plan.two}}. As soon as it is Up again, try `Enable-StorageMaintenanceMode` for {{plan.three}}, then update {{plan.three}}." }
  rest:
    - { after: { minutes: 6 }, cost: 2, text: "`Invoke-CauRun -ClusterName CLU1 -Force` updates all nodes, one after the other." }

scoring: { rules: 2, pass: 60, exam: [1.0, 0.8] }
