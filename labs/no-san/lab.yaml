format: faultline/lab/1
id: no-san
revision: 7
title: "Deploy Storage Spaces Direct"
about: "Pool the local drives of four servers with Storage Spaces Direct, create a three-way mirror volume, and run a highly available VM without a SAN."
language: en
minutes: 15
level: 2
concepts: [storage.pool, storage.resiliency, cluster.creation, failover.unplanned]
blueprint: blueprint.yaml
windows: 2025
modes: [guided, assisted, challenge, exam]
interactiveConsole: true

# How many drives each server has, how large the volume is to be, where the VM runs, and how long it starts.
params:
  home: { pick: [HV01, HV02, HV03, HV04] }
  bays: { number: [4, 10], step: 2 }
  tb: { number: [1, 4], step: 1 }
  boot: { number: [30, 90], step: 10 }
set:
  "vms.APP01.on": "{{home}}"
  "vms.APP01.boot": "{{boot}}s"
  "defaults.host.drives": "{{bays}}"

steps:
  - { id: create, text: text/10-create.md }
  - { id: enable, text: text/20-enable.md, needs: [create] }
  - { id: volume, text: text/30-volume.md, needs: [enable] }
  - { id: role, text: text/40-role.md, needs: [volume] }
  - { id: prove, text: text/50-prove.md, needs: [role] }

checks:
  - id: created
    step: create
    points: 8
    now: "cluster.up && hosts.all(name, name in nodes && nodes[name].state == 'Up')"
    lasts:
      condition: "hosts.all(name, name in nodes)"
      fail: "The cluster has {{nodes.size()}} of the four servers as nodes."
    pass: "{{cluster.name}} is running with nodes {{cluster.members}}."
    fail: "Servers that are cluster nodes: {{hosts.filter(name, name in nodes)}}."
    why: "Storage Spaces Direct combines the local drives of the cluster nodes into one storage pool."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/deploy-storage-spaces-direct
    ledger: [membership.join]

  - id: witness
    step: create
    points: 6
    needs: [created]
    now: "cluster.witness.kind in ['FileShare', 'Cloud'] && cluster.witness.online"
    lasts:
      condition: "cluster.witness.kind in ['FileShare', 'Cloud']"
      fail: "The witness type is {{cluster.witness.kind}}."
    pass: "{{cluster.witness.name}} is the witness."
    fail: "The witness type is {{cluster.witness.kind}}."
    why: "With a witness, four nodes keep quorum when two of them fail at once."
    read: https://learn.microsoft.com/windows-server/failover-clustering/manage-cluster-quorum
    ledger: [quorum.witness]

  - id: enabled
    step: enable
    points: 7
    needs: [created]
    now: "pool.online && pool.servers.size() == nodes.size()"
    lasts:
      condition: "pool.servers.size() == nodes.size()"
    pass: "The storage pool {{pool.name}} contains drives from {{pool.servers}}."
    fail: "Servers with drives in the storage pool: {{pool.servers}}."
    why: "Every node accesses all drives in the pool over the network, so no SAN is required."
    read: https://learn.microsoft.com/powershell/module/failoverclusters/enable-clusterstoragespacesdirect

  - id: reserve
    step: enable
    points: 8
    answer: { kind: number, unit: TB, ask: "How many TB of reserve capacity should you leave unallocated for repairs?", tries: 2 }
    truth: "pool.name == '' ? 16.0 : double(pool.reserve / gib(1024))"
    tolerance: 0.5
    pass: "{{value}} TB: one 4 TB drive for each of the four servers."
    fail: "You answered {{answer}} TB. Look at the drive sizes in Get-PhysicalDisk, and reread the guideline for reserve capacity."
    why: "When a drive fails, Storage Spaces Direct rebuilds the lost copies in the free space on the other drives."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/plan-volumes

  - id: capacity
    step: enable
    points: 10
    answer: { kind: number, unit: TB, ask: "With that reserve, how many TB of usable capacity do three-way mirror volumes provide?", tries: 2 }
    truth: "pool.name == '' ? double(16 * bays - 16) / 3.0 : double(pool.raw - pool.reserve) / 3.0 / double(gib(1024))"
    tolerance: 1
    pass: "{{value}} TB: the capacity without the reserve, divided by three copies."
    fail: "You answered {{answer}} TB. Look at the pool size in Get-StoragePool, and consider how many copies a volume stores."
    why: "A three-way mirror stores three copies of all data, each on a different server."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/fault-tolerance

  - id: footprint
    step: volume
    points: 8
    needs: [made]
    answer: { kind: number, unit: TB, ask: "You create a {{tb}} TB three-way mirror volume. What is its footprint on the pool, in TB?", lockBefore: { event: VirtualDiskCreated } }
    truth: "double(3 * tb)"
    tolerance: 0.1
    pass: "Three copies of {{tb}} TB use {{value}} TB."
    fail: "You answered {{answer}} TB. Three copies of {{tb}} TB use {{value}} TB."
    why: "With three or more servers, New-Volume creates a three-way mirror by default."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/create-volumes

  - id: made
    step: volume
    points: 15
    needs: [enabled]
    now: "virtualDisks.exists(name, virtualDisks[name].resiliency == 'three-way mirror' && name in csvs && csvs[name].csv && csvs[name].online)"
    lasts:
      condition: "virtualDisks.exists(name, virtualDisks[name].resiliency == 'three-way mirror' && name in csvs && csvs[name].csv)"
    pass: "Online volumes: {{virtualDisks.filter(name, true)}}."
    fail: "No Cluster Shared Volume is a three-way mirror. Volumes in the pool: {{virtualDisks.map(name, name + ' (' + virtualDisks[name].resiliency + ')')}}."
    why: "A three-way mirror keeps the data available when two servers fail."
    read: https://learn.microsoft.com/powershell/module/storage/new-volume

  - id: sized
    step: volume
    points: 4
    needs: [made]
    now: "pool.free >= pool.reserve && virtualDisks.exists(name, virtualDisks[name].size >= gib(1024 * tb))"
    pass: "The pool has {{pool.free / gib(1024)}} TB free."
    fail: "Volumes of at least {{tb}} TB: {{virtualDisks.filter(name, virtualDisks[name].size >= gib(1024 * tb))}}. The pool has {{pool.free / gib(1024)}} TB free, and {{pool.reserve / gib(1024)}} TB must remain free."
    why: "Repairs start at once only if the pool has unallocated capacity."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/plan-volumes

  - id: moved
    step: role
    points: 6
    needs: [made]
    now: "vms['APP01'].volume in virtualDisks && (virtualDisks[vms['APP01'].volume].resiliency == 'three-way mirror' && virtualDisks[vms['APP01'].volume].size >= gib(1024 * tb) || !virtualDisks.exists(name, virtualDisks[name].resiliency == 'three-way mirror' && virtualDisks[name].size >= gib(1024 * tb)))"
    pass: "The virtual hard disk of APP01 is stored on {{vms['APP01'].volume}}."
    fail: "The virtual hard disk of APP01 is stored on {{vms['APP01'].volume}}. It must be on the three-way mirror volume of at least {{tb}} TB."
    why: "Other nodes cannot access a virtual hard disk on the local storage of {{home}}."
    read: https://learn.microsoft.com/powershell/module/hyper-v/move-vmstorage

  - id: clustered
    step: role
    points: 6
    needs: [created]
    now: "vms['APP01'].clustered && vms['APP01'].role == 'Online'"
    lasts: false
    requires: { fact: vm-clustered, of: APP01 }
    pass: "APP01 is a clustered role in {{cluster.name}}."
    fail: "APP01 runs on {{vms['APP01'].owner}}, but it is not a clustered role."
    why: "Only VMs that are configured as clustered roles can fail over."
    read: https://learn.microsoft.com/powershell/module/failoverclusters/add-clustervirtualmachinerole
    ledger: [membership.roles]

  - id: stays
    step: prove
    points: 8
    needs: [failed-over]
    answer:
      kind: choice
      ask: "{{home}} loses power, taking a quarter of the pool's drives offline. What happens to the volume?"
      options:
        - { id: online, text: "It stays online" }
        - { id: read-only, text: "It becomes read-only" }
        - { id: offline, text: "It is offline until {{home}} is back" }
      lockBefore: { event: HostPowerLost }
    truth: "'online'"
    pass: "All data on {{home}} has two more copies on other servers."
    fail: "You answered “{{answer}}”. All data on {{home}} has two more copies on other servers, so the volume stays online."
    why: "Two copies of the same data are never on the same server."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/fault-tolerance

  - id: failed-over
    step: prove
    points: 8
    needs: [moved, clustered]
    now: "happened('RoleFailedOver', 'APP01') && vms['APP01'].heartbeat"
    lasts: false
    requires: { fact: vm-failover, of: APP01 }
    pass: "APP01 is online on {{vms['APP01'].owner}}."
    fail: "APP01 has not failed over. It is on {{vms['APP01'].owner}} and is {{vms['APP01'].state}}."
    why: "Another node starts the VM using the remaining copies of its data."
    read: https://learn.microsoft.com/windows-server/failover-clustering/failover-clustering-overview
    ledger: [failover.total-time]

  - id: whole
    step: prove
    points: 6
    needs: [failed-over]
    now: "happened('NodeDown') && nodes.all(name, nodes[name].state == 'Up') && virtualDisks.all(name, virtualDisks[name].status == 'OK')"
    lasts: false
    pass: "All nodes are Up, and all volumes are in sync."
    fail: "{{happened('NodeDown') ? 'Waiting for all nodes to be Up and all volumes to be in sync.' : 'Cut power to a node first, and wait until it is Down.'}} Nodes that are Up: {{nodes.filter(name, nodes[name].state == 'Up')}}. Healthy volumes: {{virtualDisks.filter(name, virtualDisks[name].status == 'OK')}}."
    why: "Until resynchronization completes, the volume can tolerate one fewer server failure."
    read: https://learn.microsoft.com/windows-server/storage/storage-spaces/understand-storage-resync

guards:
  - id: kept-running
    rule: Do not stop APP01 or restart its host before the failover test.
    never: { event: GuestInterrupted, where: "byLearner && reason != 'HostPowerLost'" }
    fail: "At {{seen.at}} {{seen.vm}} went down on {{seen.host}} ({{seen.reason}})."
    effect: -15

hints:
  create:
    - { after: { minutes: 3 }, cost: 2, text: "Run `New-Cluster` with `-Name`, `-Node` and `-NoStorage`. Then run `Set-ClusterQuorum -FileShareWitness` with the path of a file share." }
  enable:
    - { after: { minutes: 4 }, cost: 2, text: "Run `Enable-ClusterStorageSpacesDirect`. It requires no parameters." }
  volume:
    - { after: { minutes: 4 }, cost: 2, text: "Run `New-Volume` with `-StoragePoolFriendlyName`, `-FriendlyName`, `-FileSystem CSVFS_ReFS` and `-Size`." }
  role:
    - { after: { minutes: 4 }, cost: 2, text: "`Move-VMStorage -VMName APP01 -ComputerName {{home}} -DestinationStoragePath` takes the path of the volume, under `C:\\ClusterStorage`." }
  prove:
    - { after: { minutes: 6 }, cost: 2, text: "Run `Invoke-Fault -PowerLoss` with the server name. After the failover, run `Repair-Fault -PowerLoss` to restore power." }

equallyValid:
  - { step: volume, choice: New-Volume -Size, why: "The task sets a minimum size." }

healthExceptions:
  - { fact: host-online, of: any, atMost: 1, until: whole }

scoring: { rules: 6, pass: 60, exam: [1.0, 0.8] }
