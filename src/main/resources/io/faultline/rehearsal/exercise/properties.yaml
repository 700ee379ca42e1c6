# The properties for which the recorder proposes checks, by the collection of the lab view that has their objects.
# A check is proposed if it holds at the end of the recording, and never while a learner only waits.
#
# One of these keys says when a row applies:
#   setting       the property has changed
#   state         one of the properties has changed, or the object is new
#   gains, loses  for each @item that was added to a list, or removed from it
#   entries       for each key (@item) of a map whose value has changed
#   removed       the object no longer exists
# The other keys:
#   if            a further condition, at the end of the recording
#   select        whether the check is preselected (default: true)
#   value         an expression that replaces the property's value as @value
#   check         the condition (default: the property has its @value, or has or lacks the @item)
#   task, fail    the task and its feedback, with expressions in {…}; `label` gives a default for both
#   service       true if a learner may take the object out of service for the change, so the task includes its return
#
# $ is the object. ObjectChange lists the @ placeholders. Saved forms identify a check by its task, so keep the wording.

clusters:
  - { state: up, check: $.up, task: $ is a running cluster., fail: $ is not running. }
  - { state: up, check: "!$.up", select: false, task: $ is stopped., fail: $ is still running. }
  - { setting: windows, label: functional level }
  - { setting: preferredSite, label: preferred site }
  - { setting: migrationOrder, label: live migration network order }
  - { setting: coreGroupOwner, label: core group owner, if: "!@new", select: false }
  - { entries: settings, label: "@item property" }
  - entries: config.networkRoles
    task: The role of @item in $ is @value.
    fail: "The role of @item is {$.config.networkRoles[@item]}."
  - { gains: config.migrationExcluded, task: $ excludes @item from live migration., fail: $ still allows live migration on @item. }
  - { loses: config.migrationExcluded, task: $ allows live migration on @item., fail: $ excludes @item from live migration. }
  - { loses: config.faultyAccounts, task: The computer account of @item works., fail: The computer account of @item cannot sign in. }
  - { loses: config.offlineResources, task: The @item resource of $ is online., fail: The @item resource of $ is offline. }
  - gains: config.affinityRules
    task: $ has an enabled affinity rule of the type @item.
    fail: $ has no enabled affinity rule of the type @item.
  - loses: config.affinityRules
    task: $ has no enabled affinity rule of the type @item.
    fail: $ still has an enabled affinity rule of the type @item.
  - state: witness.online
    check: $.witness.online
    task: $ has a witness that is online.
    fail: "$ has {$.witness.kind == 'None' ? 'no witness' : 'a witness, but it is not online'}."
  # Any witness solves a missing or failed one. The type matters if it replaces one that worked.
  - setting: witness.kind
    select: "@value == 'None' || (!@new && @old(witness.online))"
    task: "$ has {@value == 'Disk' ? 'a disk' : @value == 'FileShare' ? 'a file share' : @value == 'Cloud' ? 'a cloud' : 'no'} witness."
    fail: "$ has {$.witness.kind == 'None' ? 'no' : @value == 'None' ? 'a' : 'another type of'} witness."
  - { setting: witness.name, label: witness, if: "!@changed(witness.kind)", select: "@old(witness.online)" }
  - state: pool.online
    check: $.pool.online
    task: $ has a Storage Spaces Direct pool that is online.
    fail: "$ has {$.pool.name == '' ? 'no storage pool' : 'a storage pool, but it is not online'}."
  - gains: pool.servers
    if: "@old(pool.name) != ''"
    task: The pool of $ uses the drives of @item.
    fail: The pool has no drives of @item.
  - { gains: pool.maintenance, task: "@item is in storage maintenance mode.", fail: "@item is not in storage maintenance mode." }
  - { loses: pool.maintenance, task: "@item is not in storage maintenance mode.", fail: "@item is in storage maintenance mode." }
  - { loses: pool.drives, if: "!@changed(pool.servers)", task: Drive @item is removed from the pool., fail: Drive @item is still in the pool. }
  - { gains: pool.drives, if: "!@changed(pool.servers)", select: false, task: Drive @item is in the pool., fail: Drive @item is not in the pool. }
  - { gains: pool.retired, if: "!@changed(pool.servers)", select: false, task: Drive @item is retired., fail: Drive @item is not retired. }
  - { removed: name, task: $ no longer exists., fail: $ still exists. }

nodes:
  - state: cluster state
    check: $.state == 'Up' && $.cluster == @value
    task: $ is up as a node of @value.
    fail: "$ is {$.state} in the cluster {$.cluster}."
  - state: paused roles
    check: $.paused && $.roles == 0
    task: $ is paused and has no roles.
    fail: "$ is {$.state} and owns {$.roles} {$.roles == 1 ? 'role' : 'roles'}."
  - { state: paused, if: $.roles > 0, check: $.paused, task: $ is paused., fail: "$ is {$.state}." }
  - { state: state, check: $.state == 'Down', select: false, task: $ is down., fail: "$ is {$.state}." }
  - { setting: weight, label: node weight }
  - { removed: name, task: $ is not a cluster node., fail: $ is still a cluster node. }

virtualDisks:
  - { state: status, check: $.status == 'OK', task: $ is a healthy virtual disk., fail: "The status of $ is {$.status}." }
  - { state: size, check: $.size >= @value, select: "!@new", task: $ has a size of at least @size., fail: "$ has {$.size / 1073741824} GB." }
  - { state: resiliency, label: resiliency, select: false }

csvs:
  - state: csv online
    check: $.online && $.csv == @value
    select: "!($.name in virtualDisks)"
    task: "$ is online as a {$.csv ? 'Cluster Shared Volume' : 'cluster disk'}."
    fail: "$ is {!$.online ? 'not online' : $.csv ? 'a Cluster Shared Volume' : 'not a Cluster Shared Volume'}."
  - setting: access
    if: "!@new"
    check: "$.csv && $.access.all(node, $.access[node] == 'Direct')"
    select: "@ranAny(RedirectCsv)"
    task: All nodes have direct access to $.
    fail: Not all nodes have direct access to $.
  - { setting: coordinator, label: owner node, if: "!@new", select: false }
  - { removed: name, task: $ is removed from cluster storage., fail: $ is still in cluster storage. }

hosts:
  - { state: running, check: $.running, task: $ is running., fail: $ is not running. }
  - { state: power, check: "$.power in ['Off', 'NoPower']", select: "@ran(StopHost)", task: $ is turned off., fail: $ is not turned off. }
  - { state: vms, check: $.vms == 0, select: false, task: $ has no VMs., fail: "$ has {$.vms} {$.vms == 1 ? 'VM' : 'VMs'}." }
  - setting: updates
    service: true
    check: $.updates >= @value
    task: "$ has installed {@value - @old == 1 ? 'a new update' : string(@value - @old) + ' new updates'}."
    fail: "$ {$.updates >= @value ? 'is up to date' : 'is missing an update'}."
  - { setting: windows, label: Windows Server version, service: true }
  - gains: windowsFeatures
    service: true
    task: $ has the feature @item.
    fail: "@item is {@item in $.windowsFeatures ? 'installed' : 'not installed'} on $."
  - loses: windowsFeatures
    service: true
    task: $ does not have the feature @item.
    fail: "@item is {@item in $.windowsFeatures ? 'installed' : 'not installed'} on $."
  - { gains: networks, task: $ is connected to @item., fail: $ is not connected to @item. }
  - { loses: networks, select: false, task: $ is disconnected from @item., fail: $ is still connected to @item. }
  - { gains: adaptersUp, if: "!(@item in $.networks)", task: $ has a link on the adapter @item., fail: The adapter @item of $ has no link. }
  - { loses: health.faultyNetworks, task: "@item works normally.", fail: "@item is down, slow or losing packets." }
  - { setting: health.partitioned, if: "!@value", task: The network partition is repaired., fail: Some nodes cannot reach each other. }
  - entries: uplinks
    check: "@item in $.uplinks && @value.all(adapter, adapter in $.uplinks[@item])"
    task: "$ has the virtual switch @item{size(@value) > 0 ? ' on ' + @names : ''}."
    fail: "The virtual switch @item of $ {@item in $.uplinks ? 'lacks a required adapter' : 'does not exist'}."
  - { loses: health.lostVolumes, task: $ can access @item., fail: $ cannot access @item. }
  - { loses: health.fullVolumes, task: "@item has free space.", fail: "@item is full." }
  - { loses: health.faultyDrives, task: Drive @item is repaired or replaced., fail: Drive @item is faulty. }
  - setting: health.witnessBlocked
    check: "!$.health.witnessBlocked && $.name in nodes && clusters[nodes[$.name].cluster].witness.online"
    task: $ can reach the witness.
    fail: $ cannot reach a witness.
  - { setting: health.updatesFail, if: "!@value", task: $ can install updates., fail: Updates fail on $. }
  - setting: health.logonRight
    if: "@value"
    task: $ grants VMs the right to log on as a service.
    fail: VMs on $ lack the right to log on as a service.
  # If a VM was moved, that is the goal, and other migration settings may achieve it too.
  - setting: health.migrationPortOpen
    if: "@value"
    select: "!@ranAny(MoveVm)"
    task: The firewall of $ allows live migration.
    fail: The firewall of $ blocks live migration.
  - { setting: migrationEnabled, label: live migration setting, select: "!@ranAny(MoveVm)", fail: Live migration is @actual on $. }
  - { setting: authentication, label: live migration authentication, select: "!@ranAny(MoveVm)" }
  - { setting: migrationPerformance, label: live migration performance option, select: "!@ranAny(MoveVm)" }
  - { setting: maximumMigrations, label: simultaneous live migration limit, select: "!@ranAny(MoveVm)" }
  - { setting: maximumStorageMigrations, label: simultaneous storage migration limit }
  - { setting: anyProtocol, label: protocol transition setting, select: "!@ranAny(MoveVm)" }
  - gains: delegatesTo
    select: "!@ranAny(MoveVm)"
    task: $ is trusted for delegation to @item.
    fail: $ is not trusted for delegation to @item.
  - loses: delegatesTo
    select: "!@ranAny(MoveVm)"
    task: $ is not trusted for delegation to @item.
    fail: $ is still trusted for delegation to @item.
  - { gains: scheduledTasks, task: The scheduled task @item is registered., fail: The scheduled task @item does not exist. }
  - { loses: scheduledTasks, task: The scheduled task @item is removed., fail: The scheduled task @item still exists. }
  # Several server configurations can make a new replication work.
  - setting: replicaServer.broker
    check: $.replicaServer.broker != ''
    select: "!@newReplication"
    task: The cluster of $ has a Replica Broker that is online.
    fail: No Replica Broker is online in the cluster.
  - { setting: replicaServer.enabled, label: Replica server setting, select: "!@newReplication", fail: $ is @actual as a Replica server. }
  - { setting: replicaServer.httpOpen, label: Replica HTTP firewall rule, select: "!@newReplication" }
  - { setting: replicaServer.httpsOpen, label: Replica HTTPS firewall rule, select: "!@newReplication" }
  - { setting: replicaServer.kerberos, label: Replica Kerberos authentication, select: false }
  - { setting: replicaServer.anyServer, label: “any authenticated server” setting, select: false }
  - gains: replicaServer.entries
    select: "!@newReplication"
    task: $ authorizes replication from @item.
    fail: $ has no authorization entry for @item.
  - setting: health.certificate
    if: "@value == 'Valid'"
    select: "!@newReplication"
    task: $ has a valid replication certificate.
    fail: $ has no valid replication certificate.
  - { setting: health.httpsInspected, if: "!@value", select: "!@newReplication", task: HTTPS inspection is turned off., fail: HTTPS inspection is on. }
  - setting: health.brokerDenied
    if: "!@value"
    select: "!@newReplication"
    task: The cluster of $ can create the computer account of a Replica Broker.
    fail: The cluster cannot create the computer account of a Replica Broker.

siteLines:
  - entries: ""
    if: "@name < @item"
    check: "$[@item].healthy"
    task: The WAN link between $ and @item works normally.
    fail: "The WAN link between $ and @item is {$[@item].up ? 'slow or losing packets' : 'down'}."

vms:
  - { state: online, check: $.online, task: $ is online., fail: "$ is {$.running ? 'running, but its guest does not respond' : $.state}." }
  - { state: name, if: "!$.online", check: $.state != '', task: $ exists as a VM., fail: $ was not found. }
  - setting: state
    if: "!@new && !$.running"
    select: "@ran(StopVm) && !($.name in replications)"
    task: $ is in the state @value.
    fail: $ is @actual.
  # The destination matters only if the instructor chose it, and not just to empty a node.
  - { state: owner, select: "@destinationChosen && !@drained && @changed(owner)", task: $ is on @value., fail: $ is on @actual. }
  - setting: owner
    if: "@ran(MoveVm) || @ran(MoveVirtualMachineRole)"
    check: $.owner != @old
    select: "!@destinationChosen && !@drained"
    task: $ is on a host other than @old.
    fail: $ is on @actual.
  - { state: volume, select: "@ran(MoveVmStorage)", task: $ is stored on @value., fail: $ is stored on @actual. }
  - state: config.startupMemory
    service: true
    select: "@value != @old"
    task: $ has @size of startup memory.
    fail: "$ has {$.config.startupMemory / 1048576} MB of startup memory."
  - { setting: config.dynamicMemory, label: Dynamic Memory setting, service: true, fail: Dynamic Memory is @actual for $. }
  - { setting: config.processors, label: virtual processor count, service: true }
  # A setting that can block a migration is only a means to an end if the VM has moved.
  - { setting: compatibility, label: processor compatibility mode, service: true, select: "!@changed(owner)" }
  - { state: config.switchName, if: "@value != '' || @value != @old", select: "@value != @old", label: virtual switch, service: true }
  - { setting: config.vlan, label: VLAN ID, service: true }
  - { setting: protectedNetwork, label: protected network setting, service: true }
  - { setting: config.dvdPath, label: DVD image, service: true, select: "!@changed(owner)" }
  - { setting: config.startAction, label: automatic start action, service: true }
  - { setting: config.stopAction, label: automatic stop action, service: true }
  - setting: config.dataDisks
    service: true
    check: $.config.dataDisks @bound
    select: "@ran(AddHardDrive) || @ran(RemoveHardDrive)"
    task: $ has @count(data disk).
    label: number of data disks
  - { setting: config.checkpoints, service: true, check: $.config.checkpoints @bound, task: $ has @count(checkpoint)., label: number of checkpoints }
  - state: config.diskSize
    if: "@value > 0 || @value != @old"
    service: true
    check: $.config.diskSize >= @value
    select: "@value != @old && !@changed(config.dataDisks)"
    task: $ has at least @size of virtual hard disks.
    fail: "$ has {$.config.diskSize / 1073741824} GB of virtual hard disks."
  - { state: clustered, check: $.clustered, task: $ is highly available., fail: $ is not a clustered role. }
  - { setting: clustered, check: "!$.clustered", task: $ is not a clustered role., fail: $ is still a clustered role. }
  - { setting: priority, if: $.clustered, task: The priority of $ is @priority., label: priority }
  - { setting: config.preferredOwners, if: $.clustered, label: preferred owner list }
  - gains: config.antiAffinityPeers
    if: "@name < @item"
    task: $ shares an anti-affinity class with @item.
    fail: $ and @item have no anti-affinity class in common.
  - loses: config.antiAffinityPeers
    if: "@name < @item && @item in vms"
    task: $ shares no anti-affinity class with @item.
    fail: $ and @item have an anti-affinity class in common.
  - { setting: config.antiAffinity, if: $.clustered, label: anti-affinity class, select: "!@changed(config.antiAffinityPeers)" }
  - { setting: config.failback, if: $.clustered, label: failback setting }
  - { entries: config.roleProperties, if: "$.clustered && @item != 'AutoFailbackType'", label: "@item property" }
  # The list also changes when nodes join or leave.
  - { setting: config.possibleOwners, if: "$.clustered && @ran(SetPossibleOwners)", label: possible owner list, select: "!@changed(owner)" }
  - setting: config.changeRate
    check: $.config.changeRate <= @value
    task: $ writes at most @size/s to disk.
    fail: "$ writes {$.config.changeRate / 1024} KB/s to disk."
  - setting: config.dirtyRate
    check: $.config.dirtyRate <= @value
    task: $ writes at most @size/s to memory.
    fail: "$ writes {$.config.dirtyRate / 1024} KB/s to memory."
  - { removed: name, task: $ is deleted., fail: $ still exists. }

replications:
  - state: to state failedOver
    check: $.state == 'Replicating' && !$.failedOver && $.to in @hosts
    task: $ replicates to @location.
    fail: "The replication of $ to {$.to} is in the state {$.failedOver ? $.replicaState : $.state}."
  - state: to
    if: "@new && !$.failedOver && $.state != 'Replicating'"
    check: $.to in @hosts
    task: $ is enabled for replication to @location.
    fail: The Replica server of $ is @actual.
  - { setting: state, if: "!@new && !$.failedOver && $.state != 'Replicating'", label: replication state, select: false }
  - setting: testVm
    if: "!$.failedOver"
    task: "$ has {$.testVm ? 'a' : 'no'} test failover VM."
    fail: "$ has {$.testVm ? 'a' : 'no'} test failover VM."
  # Enabling replication sets defaults, which the instructor may not care about.
  - state: interval
    if: "!$.failedOver"
    service: true
    select: "@ran(SetReplication) && @value != @old"
    task: The replication frequency of $ is @duration.
    fail: The replication frequency of $ is @actual seconds.
  - state: recoveryHistory
    if: "!$.failedOver && (!@new || @value > 0)"
    service: true
    select: "@ran(SetReplication) && @value != @old"
    label: number of additional recovery points
  # A failover counts whether or not the learner goes on to reverse the replication.
  - state: from failedOver replicaOnline
    value: "$.failedOver ? $.to : $.from"
    if: "$.failedOver || !(@old in @hosts)"
    check: "($.failedOver ? $.replicaOnline && $.to in @hosts : $.primaryOnline && $.from in @hosts)"
    task: $ is online on @location.
    fail: $ is not online on @location.
  - state: from failedOver
    value: "$.failedOver ? $.to : $.from"
    if: "$.failedOver ? !$.replicaOnline : !$.primaryOnline && !(@old in @hosts)"
    check: "($.failedOver ? $.to : $.from) in @hosts"
    task: $ has failed over to @location.
    fail: $ has not failed over to @location.
  - state: to replicaState
    if: $.replicaState == 'FailedOver'
    check: ($.replicaState == 'FailedOver' || $.from in @hosts)
    task: The failover of $ is completed.
    fail: "The replica of $ is in the state {$.replicaState}."
  # Without a reset, health depends on how many cycles were missed, and so on the learner's speed.
  - { state: health, if: "@value == 'Normal' && @ranAny(ResetReplicationStatistics)", label: replication health }
  - { removed: state, task: $ is not replicated., fail: Replication is still enabled for $. }

recoveryPlans:
  - { state: order, task: $ is a recovery plan that starts @order., label: start order }
  - { setting: test.state, label: test failover state }
  - { setting: failover.state, label: failover state }
  - { removed: order, task: The recovery plan $ is deleted., fail: The recovery plan $ still exists. }
