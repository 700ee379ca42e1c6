format: faultline/lab/1
id: two-node-branch
revision: 2
title: Two servers in a branch office
about: "Two servers, no SAN, and nobody on site. Store the data of the shop so that a failed drive in each server stops nothing."
language: en
minutes: 30
level: 4
concepts: [storage.pool, storage.resiliency, cluster.witness]
blueprint: blueprint.yaml
windows: 2019
modes: [guided, assisted, challenge, exam]

# Where the VM of the tills runs, and which drives fail. How many drives a server has, and how large the new volume is. Which VM
# is asked about, and how long the guest needs to start.
params:
  plan:
    pick:
      - { home: HV01, away: HV02, one: HV01-2, two: HV02-3 }
      - { home: HV02, away: HV01, one: HV02-1, two: HV01-4 }
      - { home: HV01, away: HV02, one: HV01-3, two: HV02-1 }
      - { home: HV02, away: HV01, one: HV02-4, two: HV01-2 }
  fit:
    pick:
      - { bays: 4, gb: 60 }
      - { bays: 5, gb: 80 }
      - { bays: 6, gb: 90 }
  asked: { pick: [TILL01, FILE01] }
  boot: { number: [30, 90], step: 20 }
set:
  "vms.TILL01.on": "{{plan.home}}"
  "vms.TILL01.boot": "{{boot}}s"
  "vms.FILE01.on": "{{plan.away}}"
  "defaults.host.drives": "{{fit.bays}}"

steps:
  - { id: witness, text: text/10-witness.md }
  - { id: volume, text: text/20-volume.md, needs: [witness] }
  - { id: move, text: text/30-move.md, needs: [volume] }
  - { id: drives, text: text/40-drives.md, needs: [move] }
  - { id: replace, text: text/50-replace.md, needs: [drives] }
  - { id: server, text: text/60-server.md, needs: [replace] }

checks:
  - id: witness
    step: witness
    points: 8
    now: "cluster.witness.kind != 'None' && cluster.witness.online"
    pass: "The witness is {{cluster.witness.name}}, a {{cluster.witness.kind}} witness."
    fail: "The cluster has {{cluster.votes.total}} votes, and its witness is {{cluster.witness.kind}}."
    why: "With two nodes and no witness, the failure of one node can stop the other one."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/quorum

  - id: room
    step: volume
    points: 8
    answer: { kind: number, unit: TB, ask: "How much data can the pool hold in all as a nested two-way mirror, if its reserve stays free?", tries: 2 }
    truth: "double(2 * fit.bays * 4 - 8) / 4.0"
    tolerance: 0.2
    pass: "{{2 * fit.bays}} drives of 4 TB, two of them as the reserve, divided by four copies: {{value}} TB."
    fail: "You said {{answer}}. The pool has {{2 * fit.bays}} drives of 4 TB. Two of them are the reserve, and all data has four copies."
    why: "Nested resiliency has an efficiency of 25 %. You pay for the second fault with space."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/nested-resiliency

  - id: footprint
    step: volume
    points: 10
    answer: { kind: number, unit: GB, ask: "How much space does a nested volume of {{fit.gb}} GB take from the pool?", lockBefore: { event: VirtualDiskCreated } }
    truth: "double(4 * fit.gb)"
    tolerance: 5
    pass: "Four copies of {{fit.gb}} GB are {{value}} GB."
    fail: "You said {{answer}}. Each of the two servers has two copies: four times {{fit.gb}} GB."
    why: "FootprintOnPool in Get-VirtualDisk shows it."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/nested-resiliency

  - id: made
    step: volume
    points: 12
    now: "virtualDisks.exists(name, virtualDisks[name].resiliency == 'nested two-way mirror' && virtualDisks[name].size >= gib(fit.gb))"
    pass: "The pool has a volume with four copies."
    fail: "These volumes are on the pool: {{virtualDisks.filter(name, true)}}. Files is a {{virtualDisks['Files'].resiliency}}."
    why: "Only two servers with Windows Server 2019 or later can have nested volumes."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/nested-resiliency

  - id: moved
    step: move
    points: 8
    now: "vms['TILL01'].volume in virtualDisks && virtualDisks[vms['TILL01'].volume].resiliency == 'nested two-way mirror'"
    pass: "The disk of TILL01 is on {{vms['TILL01'].volume}}."
    fail: "The disk of TILL01 is on {{vms['TILL01'].volume}}."
    why: "FILE01 stays on two copies: its files are backed up, and they can wait."
    read: https://learn.microsoft.com/powershell/module/hyper-v/move-vmstorage

  - id: guess
    step: drives
    points: 8
    answer:
      kind: choice
      ask: "{{plan.one}} fails, and then {{plan.two}}. Does {{asked}} continue?"
      options:
        - { id: runs, text: "It continues" }
        - { id: stops, text: "It stops" }
      lockBefore: { event: DriveConditionChanged }
    truth: "asked == 'TILL01' ? 'runs' : 'stops'"
    pass: "The disk of {{asked}} is on a {{virtualDisks[vms[asked].volume].resiliency}}."
    fail: "You said {{answer}}. The disk of {{asked}} is on a {{virtualDisks[vms[asked].volume].resiliency}}."
    why: "A two-way mirror survives one failed drive. Some of its data had its two copies on exactly these two drives."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/nested-resiliency

  - id: failed
    step: drives
    points: 8
    now: "!virtualDisks['Files'].online && pool.online"
    pass: "Files is {{virtualDisks['Files'].status}}. The pool has {{pool.votes.held}} of {{pool.votes.total}} votes."
    fail: "Files is {{virtualDisks['Files'].status}}. The pool has {{pool.votes.held}} of {{pool.votes.total}} votes."
    why: "The pool has its majority. Only the data of Files is missing."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/storage-spaces-states

  - id: open
    step: drives
    points: 10
    never: { event: GuestInterrupted, where: "vm == 'TILL01'" }
    pass: "TILL01 answered all the time."
    fail: "At {{seen.at}} TILL01 stopped answering on {{seen.host}}: {{seen.reason}}."
    why: "Each server still had a good copy of all its data."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/nested-resiliency

  - id: whole
    step: replace
    points: 10
    now: "pool.votes.held == pool.votes.total && virtualDisks.all(name, virtualDisks[name].status == 'OK') && vms['FILE01'].heartbeat"
    pass: "All drives work, all volumes are OK, and FILE01 answers."
    fail: "The pool has {{pool.votes.held}} of {{pool.votes.total}} votes. These volumes are not OK: {{virtualDisks.filter(name, virtualDisks[name].status != 'OK')}}. FILE01 is {{vms['FILE01'].state}}."
    why: "No copy in the pool replaces a backup."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/storage-spaces-states

  - id: away
    step: server
    points: 8
    answer: { kind: number, unit: s, ask: "{{plan.home}} loses its power. After how many seconds does TILL01 answer again?", lockBefore: { event: HostPowerLost } }
    truth: "rto('TILL01')"
    score: { full: 20, zero: 200 }
    pass: "It took {{value}} seconds."
    fail: "You said {{answer}}. It took {{value}} seconds: the cluster waited for the node, and then TILL01 started in {{boot}} seconds."
    why: "The cluster gives a silent node 240 seconds to come back (ResiliencyDefaultPeriod)."
    read: https://learn.microsoft.com/windows-server/failover-clustering/whats-new-in-failover-clustering

  - id: alone
    step: server
    points: 10
    now: "nodes[plan.home].state == 'Down' && vms['TILL01'].heartbeat && virtualDisks.all(name, virtualDisks[name].online)"
    pass: "TILL01 answers on {{vms['TILL01'].owner}}, and all volumes are online."
    fail: "{{plan.home}} is {{nodes[plan.home].state}}. TILL01 is {{vms['TILL01'].state}} on {{vms['TILL01'].owner}}."
    why: "The witness gives the cluster its majority. The other server has a copy of all data."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/quorum

guards:
  - id: hands-off
    rule: You do not turn off or shut down a VM.
    never: { event: GuestInterrupted, where: "byLearner && reason in ['VmTurnedOff', 'VmShutdownBegan', 'VmSaveBegan']" }
    fail: "At {{seen.at}} {{seen.vm}} stopped answering on {{seen.host}}: {{seen.reason}}."
    effect: -10

hints:
  witness:
    - { after: { minutes: 3 }, cost: 2, text: "`Set-ClusterQuorum -FileShareWitness '\\\\ROUTER\\Witness'` sets the witness." }
  volume:
    - { after: { minutes: 5 }, cost: 2, text: "First `New-StorageTier` with four copies, then `New-Volume` with `-StorageTierFriendlyNames` and `-StorageTierSizes`." }
  move:
    - { after: { minutes: 4 }, cost: 2, text: "`Move-VMStorage` moves the disk of TILL01 to the new volume. Wait until it is there." }
  drives:
    - { after: { minutes: 4 }, cost: 2, text: "`Invoke-Fault -Drive {{plan.one}}` makes a drive fail." }
  replace:
    - { after: { minutes: 5 }, cost: 2, text: "`Repair-Fault -Drive {{plan.one}},{{plan.two}}` puts new drives in. `Repair-Fault -Volume Files` restores the volume from its backup." }
  server:
    - { after: { minutes: 4 }, cost: 2, text: "`Invoke-Fault -PowerLoss {{plan.home}}` cuts the power of the server." }

scoring: { rules: 2, pass: 60, exam: [1.0, 0.8] }
