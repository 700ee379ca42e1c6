format: faultline/lab/1
id: how-many-may-die
revision: 3
title: How many may fail
about: "Predict which failures a storage pool survives, then cause them."
language: en
minutes: 30
level: 3
concepts: [storage.pool, storage.resiliency, storage.quorum]
blueprint: blueprint.yaml
windows: 2016
modes: [guided, assisted, challenge, exam]

# Who fails first and second, and on which server the VMs run. How many drives a server has. Which volume is asked about.
params:
  plan:
    pick:
      - { safe: HV01, first: HV02, second: HV03 }
      - { safe: HV01, first: HV03, second: HV02 }
      - { safe: HV02, first: HV01, second: HV03 }
      - { safe: HV02, first: HV03, second: HV01 }
      - { safe: HV03, first: HV01, second: HV02 }
      - { safe: HV03, first: HV02, second: HV01 }
  bays: { number: [4, 8], step: 2 }
  ask:
    pick:
      - { one: Data, two: Test }
      - { one: Test, two: Data }
set:
  "vms.SQL01.on": "{{plan.safe}}"
  "vms.TEST01.on": "{{plan.safe}}"
  "defaults.host.drives": "{{bays}}"

steps:
  - { id: drive, text: text/10-drive.md }
  - { id: server, text: text/20-server.md, needs: [drive] }
  - { id: mixed, text: text/30-mixed.md, needs: [server] }
  - { id: mend, text: text/40-mend.md, needs: [mixed] }
  - { id: two, text: text/50-two.md, needs: [mend] }
  - { id: three, text: text/60-three.md, needs: [two] }
  - { id: fewer, text: text/70-fewer.md, needs: [three] }
  - { id: last, text: text/80-last.md, needs: [fewer] }
  - { id: copy, text: text/90-copy.md, needs: [last] }

checks:
  - id: needed
    step: drive
    points: 8
    answer: { kind: number, unit: votes, ask: "How many votes does the pool need to stay online?", tries: 2 }
    truth: "double(pool.votes.needed)"
    tolerance: 0.5
    pass: "{{pool.votes.total}} votes in all, so that {{value}} are more than half."
    fail: "You said {{answer}}. There are {{pool.votes.total}} votes: one for each drive, and one for the owner of the pool."
    why: "Without a majority the pool is read-only, and its volumes are offline."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/quorum

  - id: drive-guess
    step: drive
    points: 5
    answer:
      kind: choice
      ask: "A drive of {{plan.first}} fails. Which volumes stay online?"
      options:
        - { id: both, text: "Data and Test" }
        - { id: data, text: "Only Data" }
        - { id: none, text: "Neither" }
      lockBefore: { event: DriveConditionChanged }
    truth: "'both'"
    pass: "Every copy on that drive has another one on a different server."
    fail: "You said {{answer}}. Both volumes stay online, because another server has a copy."
    why: "Copies of the same data are always on different servers."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/fault-tolerance

  - id: drive-failed
    step: drive
    points: 3
    happened: { event: DriveConditionChanged, where: "condition == 'Dead' && drive.startsWith(plan.first)" }
    pass: "{{seen.drive}} failed at {{seen.at}}."
    fail: "No drive of {{plan.first}} has failed yet. Volumes that are online: {{virtualDisks.filter(name, virtualDisks[name].online)}}."
    why: "The volumes go on with fewer copies. Their HealthStatus is Warning until the repair is done."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/storage-spaces-states

  - id: server-guess
    step: server
    points: 5
    answer:
      kind: choice
      ask: "{{plan.first}} fails with all its drives. Which volumes stay online?"
      options:
        - { id: both, text: "Data and Test" }
        - { id: data, text: "Only Data" }
        - { id: none, text: "Neither" }
      lockBefore: { event: HostPowerLost }
    truth: "'both'"
    pass: "The pool keeps a majority of its votes, and other servers have all data."
    fail: "You said {{answer}}. Both volumes stay online: other servers have all data."
    why: "A failed server counts like one failed drive, because no data is twice on it."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/fault-tolerance

  - id: server-failed
    step: server
    points: 3
    now: "nodes[plan.first].state == 'Down'"
    pass: "{{plan.first}} is Down. The pool has {{pool.votes.held}} of {{pool.votes.total}} votes."
    fail: "{{plan.first}} is {{nodes[plan.first].state}}."
    why: "Its drives keep their votes in the total, although they are away."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/quorum

  - id: mixed-guess
    step: mixed
    points: 6
    answer:
      kind: choice
      ask: "HV04 fails, and then somebody pulls a drive out of {{plan.first}}. Does {{ask.one}} stay online?"
      options:
        - { id: yes-online, text: "It stays online" }
        - { id: no-offline, text: "It goes offline" }
      lockBefore: [{ event: HostPowerLost }, { event: DriveConditionChanged }]
    truth: "ask.one == 'Data' ? 'yes-online' : 'no-offline'"
    pass: "{{ask.one}} is a {{virtualDisks[ask.one].resiliency}}."
    fail: "You said {{answer}}. {{ask.one}} is a {{virtualDisks[ask.one].resiliency}}. Some of its data was on HV04 and on that drive."
    why: "Count the servers that are affected, not the drives. A two-way mirror survives one, and a three-way mirror two."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/fault-tolerance

  - id: mixed-failed
    step: mixed
    points: 4
    now: "!('HV04' in cluster.members) && happened('DriveConditionChanged') && !virtualDisks['Test'].online"
    pass: "Data is {{virtualDisks['Data'].status}}, and Test is {{virtualDisks['Test'].status}}."
    fail: "These nodes run: {{cluster.members}}. Data is {{virtualDisks['Data'].status}}, and Test is {{virtualDisks['Test'].status}}."
    why: "While a server is away, a drive in another one can hold the last copy of some data."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/fault-tolerance

  - id: mended
    step: mend
    points: 4
    now: "pool.votes.held == pool.votes.total && virtualDisks.all(name, virtualDisks[name].status == 'OK')"
    pass: "All drives work, and both volumes are OK."
    fail: "The pool has {{pool.votes.held}} of {{pool.votes.total}} votes. These volumes lack good copies: {{virtualDisks.filter(name, virtualDisks[name].status != 'OK')}}."
    why: "After a repair the count of failures begins anew. A dead drive that stays in the pool still counts in the votes."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/fault-tolerance

  - id: two-guess
    step: two
    points: 6
    answer:
      kind: choice
      ask: "HV04 and {{plan.second}} fail at the same time. Does {{ask.two}} stay online?"
      options:
        - { id: yes-online, text: "It stays online" }
        - { id: no-offline, text: "It goes offline" }
      lockBefore: { event: HostPowerLost }
    truth: "ask.two == 'Data' ? 'yes-online' : 'no-offline'"
    pass: "{{ask.two}} is a {{virtualDisks[ask.two].resiliency}}."
    fail: "You said {{answer}}. {{ask.two}} is a {{virtualDisks[ask.two].resiliency}}."
    why: "With four servers, the pool has a majority without two of them. Only the number of copies decides."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/fault-tolerance

  - id: two-failed
    step: two
    points: 4
    now: "!('HV04' in cluster.members) && nodes[plan.second].state == 'Down' && !virtualDisks['Test'].online"
    pass: "The pool has {{pool.votes.held}} votes and needs {{pool.votes.needed}}. Data is {{virtualDisks['Data'].status}}."
    fail: "These nodes run: {{cluster.members}}. Test is {{virtualDisks['Test'].status}}."
    why: "Two of four servers and the owner's vote are just enough."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/quorum

  - id: three-guess
    step: three
    points: 5
    answer:
      kind: choice
      ask: "{{plan.first}} fails, too. Does Data stay online?"
      options:
        - { id: yes-online, text: "It stays online" }
        - { id: no-offline, text: "It goes offline" }
      lockBefore: { event: HostPowerLost }
    truth: "'no-offline'"
    pass: "Some data has no copy left, and the pool has no majority."
    fail: "You said {{answer}}. Three copies do not survive three servers."
    why: "On Windows Server 2016, no resiliency promises to survive three servers."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/fault-tolerance

  - id: three-failed
    step: three
    points: 3
    now: "['HV04', plan.first, plan.second].all(name, nodes[name].state == 'Down') && !virtualDisks['Data'].online"
    pass: "Data is {{virtualDisks['Data'].status}}."
    fail: "These nodes are Down: {{nodes.filter(name, nodes[name].state == 'Down')}}. Data is {{virtualDisks['Data'].status}}."
    why: "Nothing is deleted. The data is back when the servers are."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/storage-spaces-states

  - id: whole
    step: fewer
    points: 4
    now: "nodes.all(name, nodes[name].state == 'Up') && virtualDisks.all(name, virtualDisks[name].status == 'OK')"
    pass: "All nodes are Up, and all copies are up to date."
    fail: "These nodes are not Up: {{nodes.filter(name, nodes[name].state != 'Up')}}. These volumes lack good copies: {{virtualDisks.filter(name, virtualDisks[name].status != 'OK')}}."
    why: "The pool copies by itself what the servers missed."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/understand-storage-resync

  - id: left
    step: fewer
    points: 7
    now: "pool.servers.size() == 3 && nodes.size() == 3 && virtualDisks.all(name, virtualDisks[name].status == 'OK')"
    pass: "The pool has drives of {{pool.servers}}, and all copies are there."
    fail: "The pool has drives of {{pool.servers}}. Storage jobs that are running: {{pool.jobs}}."
    why: "Without -CleanUpDisks, the pool would wait for the drives of HV04 and count their votes."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/remove-servers

  - id: needed-now
    step: fewer
    points: 6
    answer: { kind: number, unit: votes, ask: "How many votes does the pool need with three servers?", tries: 2 }
    truth: "double((3 * bays + 1) / 2 + 1)"
    tolerance: 0.5
    pass: "{{3 * bays}} drives and the owner of the pool: {{value}} votes are more than half."
    fail: "You said {{answer}}. There are {{3 * bays}} drives now, and the owner of the pool has one vote more."
    why: "One of three servers and the owner's vote are not enough."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/quorum

  - id: held
    step: last
    points: 8
    answer: { kind: number, unit: votes, ask: "{{plan.second}} fails as well. How many votes does the pool have then?", lockBefore: { event: HostPowerLost } }
    truth: "double(bays + 1)"
    tolerance: 0.5
    pass: "{{bays}} drives of {{plan.safe}} and the owner of the pool: {{value}} votes."
    fail: "You said {{answer}}. {{plan.safe}} has {{bays}} drives, and the owner of the pool has one vote: {{value}}."
    why: "The cluster adjusts its votes after each failure. A pool never does."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/quorum

  - id: last-guess
    step: last
    points: 6
    answer:
      kind: choice
      ask: "Which volumes stay online then?"
      options:
        - { id: both, text: "Data and Test" }
        - { id: data, text: "Only Data" }
        - { id: none, text: "Neither" }
      lockBefore: { event: HostPowerLost }
    truth: "'none'"
    pass: "The pool has lost its quorum."
    fail: "You said {{answer}}. The pool has lost its quorum, so that both volumes are offline."
    why: "On three servers, a three-way mirror has enough copies for two failures. The pool does not have the votes."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/plan-volumes

  - id: last-failed
    step: last
    points: 4
    now: "nodes[plan.first].state == 'Down' && nodes[plan.second].state == 'Down' && !pool.online"
    pass: "Only {{plan.safe}} is Up. The pool has {{pool.votes.held}} votes and needs {{pool.votes.needed}}."
    fail: "{{plan.first}} is {{nodes[plan.first].state}}, and {{plan.second}} is {{nodes[plan.second].state}}."
    why: "The VMs on the pool are paused until their disks are back."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/quorum

  - id: reason
    step: last
    points: 6
    answer:
      kind: choice
      ask: "{{plan.safe}} is Up and has a copy of everything on Data. Why is Data offline?"
      options:
        - { id: cluster, text: "The cluster has lost its quorum" }
        - { id: pool, text: "The pool has lost its quorum" }
        - { id: old, text: "The copy is not up to date" }
      tries: 2
    truth: "'pool'"
    pass: "The cluster still runs. The pool has a quorum of its own."
    fail: "You said {{answer}}. Compare the output of Get-ClusterNode and Get-StoragePool."
    why: "Check both quorums when a volume is offline."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/quorum

  - id: alive
    step: copy
    points: 3
    now: "pool.online && virtualDisks['Data'].online"
    pass: "The pool has {{pool.votes.held}} votes and needs {{pool.votes.needed}}. Data is {{virtualDisks['Data'].status}}."
    fail: "The pool has {{pool.votes.held}} votes and needs {{pool.votes.needed}}."
    why: "The copy on {{plan.safe}} was there all the time. Only the votes were missing."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/quorum

guards:
  - id: hands-off
    rule: You do not turn off or shut down a VM.
    never: { event: GuestInterrupted, where: "byLearner && reason in ['VmTurnedOff', 'VmShutdownBegan', 'VmSaveBegan']" }
    fail: "At {{seen.at}} {{seen.vm}} stopped answering on {{seen.host}}: {{seen.reason}}."
    effect: -10

hints:
  drive:
    - { after: { minutes: 4 }, cost: 2, text: "`Invoke-Fault -Drive {{plan.first}}-1` makes a drive fail." }
  server:
    - { after: { minutes: 4 }, cost: 2, text: "`Invoke-Fault -PowerLoss {{plan.first}}` cuts the power of the server." }
  mixed:
    - { after: { minutes: 6 }, cost: 2, text: "Wait until all volumes are OK. Then use `Invoke-Fault -PowerLoss HV04` and `Invoke-Fault -Drive {{plan.first}}-2 -Condition Pulled`." }
  mend:
    - { after: { minutes: 6 }, cost: 2, text: "`Repair-Fault -Drive {{plan.first}}-2` puts the drive back, and `Repair-Fault -PowerLoss HV04` restores the server. `Get-PhysicalDisk` shows drives that do not work." }
  two:
    - { after: { minutes: 6 }, cost: 2, text: "`Invoke-Fault -PowerLoss` takes several servers, with commas between them." }
  fewer:
    - { after: { minutes: 6 }, cost: 2, text: "First `Repair-Fault -PowerLoss` for all servers. When all volumes are OK, use `Remove-ClusterNode HV04 -CleanUpDisks`." }
  last:
    - { after: { minutes: 5 }, cost: 2, text: "Cut the power of {{plan.first}}, and wait until its node is Down. Then cut the power of {{plan.second}}." }
  copy:
    - { after: { minutes: 4 }, cost: 2, text: "`Repair-Fault -PowerLoss {{plan.first}}`, then four minutes for the boot." }

scoring: { rules: 2, pass: 60, exam: [1.0, 0.8] }
