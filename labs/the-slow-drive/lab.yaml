format: faultline/lab/1
id: the-slow-drive
revision: 3
title: The slow drive
about: "One drive slows down a whole storage pool. Find it, and take it out while all data keeps its copies."
language: en
minutes: 25
level: 3
concepts: [storage.pool, storage.repair]
blueprint: blueprint.yaml
windows: 2022
modes: [guided, assisted, challenge, exam]

# Which drive is slow, and which one later. How many drives a server has, and how large the volumes are.
params:
  slow:
    pick:
      - { host: HV01, drive: HV01-3, next: HV03-2 }
      - { host: HV02, drive: HV02-2, next: HV04-1 }
      - { host: HV03, drive: HV03-4, next: HV01-2 }
      - { host: HV04, drive: HV04-1, next: HV02-3 }
  fit:
    pick:
      - { bays: 4, gb: 400 }
      - { bays: 6, gb: 500 }
      - { bays: 6, gb: 700 }
      - { bays: 8, gb: 700 }
      - { bays: 8, gb: 900 }
set:
  "defaults.host.drives": "{{fit.bays}}"
  "cluster.storageSpacesDirect.volumes.Volume1.size": "{{fit.gb}}GB"
  "cluster.storageSpacesDirect.volumes.Volume2.size": "{{fit.gb}}GB"
faults:
  - { id: first-drive, at: "1s after start", run: "Invoke-Fault -Drive {{slow.drive}} -Condition Slow" }
  - { id: second-drive, at: "5s after out.done", run: "Invoke-Fault -Drive {{slow.next}} -Condition Slow" }

steps:
  - { id: find, text: text/10-find.md }
  - { id: retire, text: text/20-retire.md, needs: [find] }
  - { id: out, text: text/30-out.md, needs: [retire] }
  - { id: haste, text: text/40-haste.md, needs: [out] }

checks:
  - id: server
    step: find
    points: 10
    answer:
      kind: choice
      ask: "Which server has the drive that answers too slowly?"
      options:
        - { id: hv01, text: HV01 }
        - { id: hv02, text: HV02 }
        - { id: hv03, text: HV03 }
        - { id: hv04, text: HV04 }
      tries: 2
    truth: "slow.host == 'HV01' ? 'hv01' : slow.host == 'HV02' ? 'hv02' : slow.host == 'HV03' ? 'hv03' : 'hv04'"
    pass: "{{slow.drive}} has the status Abnormal Latency."
    fail: "You said {{answer}}. Find the drive with the status Abnormal Latency in Get-PhysicalDisk."
    why: "A slow drive is not a failed one. The pool continues to use it, and reports it as a Warning."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/storage-spaces-states

  - id: spread
    step: find
    points: 6
    answer:
      kind: choice
      ask: "Which volumes answer more slowly because of this drive?"
      options:
        - { id: first, text: Only Volume1 }
        - { id: second, text: Only Volume2 }
        - { id: both, text: Both }
      tries: 2
    truth: "'both'"
    pass: "Both volumes have data on every drive of the pool."
    fail: "You said {{answer}}. Consider how Storage Spaces Direct spreads a volume over the drives of the pool."
    why: "A write is complete when all copies are written. The slowest drive decides how long that takes."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/fault-tolerance

  - id: amount
    step: retire
    points: 10
    answer: { kind: number, unit: GB, ask: "How much data does the pool have to copy when you retire the drive?", lockBefore: [{ event: DriveUsageSet }, { event: DriveRemoved }] }
    truth: "double(6 * fit.gb) / double(4 * fit.bays)"
    tolerance: 15
    pass: "The volumes take {{6 * fit.gb}} GB from {{4 * fit.bays}} drives: about {{value}} GB from each."
    fail: "You said {{answer}}. The volumes take {{6 * fit.gb}} GB from {{4 * fit.bays}} drives: about {{value}} GB from each."
    why: "Only the data on the drive is copied, not its whole capacity."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/understand-storage-resync

  - id: copies
    step: retire
    points: 6
    answer:
      kind: choice
      ask: "How many copies does the data of this drive have while the pool empties it?"
      options:
        - { id: two, text: Two }
        - { id: three, text: Three }
      lockBefore: [{ event: DriveUsageSet }, { event: DriveRemoved }]
    truth: "'three'"
    pass: "The retired drive still works, and its copies count until the new ones are complete."
    fail: "You said {{answer}}. The retired drive still works, and its copies count until the new ones are complete."
    why: "This is why you retire a drive before you take it out."
    read: https://learn.microsoft.com/powershell/module/storage/set-physicaldisk

  - id: retired
    step: retire
    points: 10
    happened:
      - { event: DriveUsageSet, where: "drive == slow.drive && usage == 'Retired'" }
      - { event: DriveRemoved, where: "drive == slow.drive" }
    pass: "The pool has written nothing to {{slow.drive}} since {{seen.at}}."
    fail: "The pool still uses {{slow.drive}}. Storage jobs that are running: {{pool.jobs}}."
    why: "A retired drive gets no new data, and the pool moves what it has."
    read: https://learn.microsoft.com/powershell/module/storage/set-physicaldisk

  - id: emptied
    step: retire
    points: 10
    now: "(happened('DriveUsageSet') || happened('DriveRemoved')) && pool.jobs == 0 && virtualDisks.all(name, virtualDisks[name].status == 'OK')"
    pass: "All data of {{slow.drive}} is on other drives."
    fail: "Storage jobs that are running: {{pool.jobs}}. These volumes are not OK: {{virtualDisks.filter(name, virtualDisks[name].status != 'OK')}}."
    why: "The drive can leave when nothing on it is needed any more."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/understand-storage-resync

  - id: safe
    step: retire
    points: 12
    never: { event: VirtualDiskDegraded }
    pass: "All data had three copies at every moment."
    fail: "At {{seen.at}} some data of {{seen.disk}} had fewer than three copies."
    why: "Who removes the drive first relies on the other copies until the repair is complete."
    read: https://learn.microsoft.com/powershell/module/storage/remove-physicaldisk

  - id: removed
    step: out
    points: 10
    now: "pool.votes.total == 4 * fit.bays"
    pass: "{{slow.drive}} is no longer part of the pool."
    fail: "The pool still has {{pool.votes.total - 1}} drives."
    why: "A retired drive keeps its vote in the pool until you remove it."
    read: https://learn.microsoft.com/powershell/module/storage/remove-physicaldisk

  - id: votes
    step: out
    points: 6
    answer: { kind: number, unit: votes, ask: "How many votes does the pool need now to stay online?", tries: 2 }
    truth: "double(4 * fit.bays / 2 + 1)"
    tolerance: 0.5
    pass: "{{4 * fit.bays - 1}} drives and the owner of the pool have one vote each. {{value}} are more than half."
    fail: "You said {{answer}}. {{4 * fit.bays - 1}} drives and the owner of the pool have one vote each."
    why: "Without a majority of its votes the pool is read-only, and its volumes are offline."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/quorum

  - id: wait
    step: haste
    points: 6
    answer: { kind: number, unit: min, ask: "You pull {{slow.next}} out. After how many minutes does the pool begin to copy its data to other drives?", lockBefore: { event: DrivesLost } }
    truth: "15.0"
    tolerance: 2
    pass: "The pool waits for {{value}} minutes, because the drive could come back."
    fail: "You said {{answer}}. The pool waits for {{value}} minutes, because the drive could come back."
    why: "Most drives that are lost come back with their server. Then only what was written in the meantime is copied."
    read: https://learn.microsoft.com/windows-server/failover-clustering/health-service-settings

  - id: pulled
    step: haste
    points: 6
    happened: { event: DrivesLost, where: "slow.next in drives" }
    pass: "The pool lost {{slow.next}} at {{seen.at}}."
    fail: "{{slow.next}} is still in its server. The pool has {{pool.votes.held}} of {{pool.votes.total}} votes."
    why: "Some data has two copies from now on, and not three."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/storage-spaces-states

  - id: healed
    step: haste
    points: 8
    now: "happened('DrivesLost') && pool.jobs == 0 && virtualDisks.all(name, virtualDisks[name].status == 'OK')"
    pass: "All data has three copies again."
    fail: "Storage jobs that are running: {{pool.jobs}}. These volumes are not OK: {{virtualDisks.filter(name, virtualDisks[name].status != 'OK')}}."
    why: "The pool needs no spare drive for this. It uses the free space on all other drives."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/plan-volumes

guards:
  - id: vms-run
    rule: No VM is interrupted.
    never: { event: GuestInterrupted }
    fail: "At {{seen.at}} {{seen.vm}} stopped answering on {{seen.host}}: {{seen.reason}}."
    effect: -10

hints:
  find:
    - { after: { minutes: 4 }, cost: 2, text: "`Get-PhysicalDisk | Where-Object HealthStatus -ne Healthy` lists the drives that need attention." }
  retire:
    - { after: { minutes: 4 }, cost: 2, text: "`FootprintOnPool` in `Get-VirtualDisk` is the space that a volume takes from all drives together." }
    - { after: { minutes: 6 }, cost: 2, text: "`Set-PhysicalDisk {{slow.drive}} -Usage Retired` retires the drive. `Get-StorageJob` shows how far the pool is." }
  out:
    - { after: { minutes: 4 }, cost: 2, text: "`Remove-PhysicalDisk -PhysicalDisks (Get-PhysicalDisk {{slow.drive}}) -StoragePoolFriendlyName 'S2D on CLU1'` takes the drive out of the pool." }
  haste:
    - { after: { minutes: 5 }, cost: 2, text: "`Invoke-Fault -Drive {{slow.next}} -Condition Pulled` pulls the drive out. Then let half an hour pass with ×60." }

scoring: { rules: 2, pass: 60, exam: [1.0, 0.8] }
