# Terms that labs and the advisor explain. "also" lists other forms that are recognized, besides a plural with "s".
# "exact" is for a term that is also an ordinary word: it is marked only with this capitalization.
# Definitions give no default values, because labs ask for them.
- term: Anti-affinity
  definition: A setting that keeps clustered roles on different nodes, so that one node failure does not stop all of them.
- term: Azure Site Recovery
  definition: An Azure service that replicates VMs to Azure and runs recovery plans to fail them over.
- term: Blackout
  definition: The last phase of a live migration, in which the VM is paused while its remaining memory and its state are copied.
- term: Campus cluster
  definition: A failover cluster in two nearby rooms or buildings that are connected with LAN latency.
- term: Cluster Shared Volume
  also: [CSV]
  definition: A cluster disk that all nodes can read and write at the same time, under C:\ClusterStorage.
- term: Cluster-Aware Updating
  also: [CAU]
  definition: A feature that drains, updates, restarts and resumes the nodes of a cluster one at a time.
- term: Constrained delegation
  definition: An Active Directory setting that lets a host use an administrator's Kerberos identity for named services on another host.
- term: Coordinator node
  also: [coordinator]
  definition: The node that owns a Cluster Shared Volume and handles its metadata changes and redirected I/O.
- term: CredSSP
  definition: Credential Security Support Provider. It authenticates a live migration with the credentials of a user who is signed in on the source host.
- term: Drain
  also: [draining, drained]
  definition: To pause a cluster node and move its roles to other nodes before maintenance.
- term: DRS
  also: [Distributed Resource Scheduler]
  definition: VMware's automatic placement of VMs. The closest in Hyper-V are VM load balancing in a failover cluster, and Dynamic Optimization in Virtual Machine Manager.
- term: Dynamic quorum
  definition: The cluster removes and restores the votes of nodes as they leave and join, so that it can survive sequential failures.
- term: Dynamic witness
  definition: The cluster gives the witness a vote only when that makes the total number of votes odd.
- term: EVC
  also: [Enhanced vMotion Compatibility]
  definition: VMware's setting that gives all hosts of a cluster the same processor features. Hyper-V has processor compatibility mode, which is set for each VM.
- term: Failback
  also: [fail back]
  definition: Moving a role or a replicated VM back to its original node or site.
- term: Failover
  also: [fail over]
  definition: Starting a workload on another node or site. After a host failure the VM restarts, so the content of its memory is lost.
- term: Failover cluster
  also: [Failover Clustering]
  definition: A group of servers that monitor each other and restart clustered roles, such as VMs, when one of them fails.
- term: Fault domain
  definition: A set of hardware that can fail together, such as a drive, server, chassis, rack or site.
- term: Guest cluster
  definition: A failover cluster whose nodes are VMs.
- term: Guest OS
  also: [guest operating system]
  definition: The operating system that runs inside a VM, also called the guest.
- term: Heartbeat
  definition: A periodic message by which cluster nodes check that they can reach each other. A VM's heartbeat shows that its guest operating system responds.
- term: Hyper-V Replica
  definition: Asynchronous replication of a VM to another host or cluster for disaster recovery. Failover is manual.
- term: Initial replication
  definition: The first complete copy of a VM's virtual disks to the Replica server.
- term: Isolated
  exact: yes
  also: [isolated node, isolated host]
  definition: The state of a node that has stopped sending heartbeats, while the cluster waits for it to return.
- term: Live migration
  also: [live migrate]
  definition: Moving a running VM to another host without downtime that users notice. Both hosts must be running.
- term: N+1
  definition: Capacity planning in which the remaining hosts can run all VMs after one host has failed.
- term: Nested resiliency
  definition: A two-node Storage Spaces Direct layout that keeps redundancy within each server as well as between the servers.
- term: Parity
  definition: A resiliency type that stores data with error-correction information. It uses less capacity than a mirror and writes more slowly.
- term: Partitioned
  exact: yes
  definition: The state of a cluster network over which some active nodes can communicate and others cannot. A node that is Down does not count.
- term: Planned failover
  definition: A Hyper-V Replica failover that starts from the shut-down primary VM and sends its remaining changes first.
- term: Pool quorum
  definition: The majority of drives that a Storage Spaces Direct pool needs to stay online. It is separate from cluster quorum.
- term: Processor compatibility mode
  also: [compatibility mode]
  definition: A VM setting that hides newer processor features, so that the VM can live migrate between processor generations.
- term: Quarantine
  also: [quarantined]
  definition: The cluster keeps a node out for a time after it has left the cluster ungracefully too often.
- term: Quick migration
  definition: Moving a clustered VM by saving it and restoring it on another node. The VM is offline meanwhile.
- term: Quorum
  definition: The majority of votes that a cluster needs to keep running. Nodes and a witness can vote.
- term: RDMA
  definition: Remote direct memory access. Network adapters transfer data between hosts with little CPU load; SMB Direct uses it.
- term: Recovery point
  definition: A point in time to which a replica VM can be failed over.
- term: Redirected access
  also: [redirected I/O]
  definition: A Cluster Shared Volume mode in which a node sends its I/O over the cluster network to the coordinator node.
- term: Replica Broker
  definition: The clustered role through which a failover cluster takes part in Hyper-V Replica.
- term: Replication frequency
  definition: How often Hyper-V Replica sends the changes of a VM to its replica.
- term: Resiliency period
  definition: How long the cluster waits for an isolated node to return before it restarts that node's VMs elsewhere.
- term: Resynchronization
  definition: Comparing the disks of the primary and the replica VM and sending the differences, after change tracking was lost. In Storage Spaces Direct, updating drives that were offline.
- term: Reverse replication
  definition: After a failover, replicating the VM from the former Replica server back to the original host.
- term: RPO
  also: [recovery point objective]
  definition: Recovery point objective. The most data that you can afford to lose, measured as time before the failure.
- term: RTO
  also: [recovery time objective]
  definition: Recovery time objective. The longest acceptable time from a failure until the service is available again.
- term: Shared-nothing live migration
  definition: A live migration that also moves the VM's storage, between hosts that share none.
- term: Split-brain
  definition: Two sides that cannot reach each other both run the same workload, so that their data diverges.
- term: SRM
  also: [Site Recovery Manager]
  definition: VMware's orchestration of a failover to another site. For Hyper-V, Hyper-V Replica copies the VMs and a runbook orders the failover; Azure Site Recovery has recovery plans.
- term: Storage migration
  also: [Storage Live Migration]
  definition: Moving the virtual disks of a running VM to another volume.
- term: Storage pool
  definition: The set of physical drives from which Storage Spaces Direct creates its volumes.
- term: Storage Replica
  definition: Block-level replication of volumes between servers or clusters, synchronous or asynchronous.
- term: Storage Spaces Direct
  also: [S2D]
  definition: Software-defined storage that combines the local drives of cluster nodes into shared, fault-tolerant volumes without a SAN.
- term: Storage vMotion
  definition: VMware's move of the disks of a running VM. In Hyper-V, this is storage migration.
- term: Stretch cluster
  definition: One failover cluster with nodes in two sites and storage that is replicated between them.
- term: Test failover
  definition: Starting a temporary copy of a replica VM to verify recovery. Replication and the primary VM continue.
- term: Three-way mirror
  definition: A resiliency type that keeps three copies of all data in different fault domains.
- term: Two-way mirror
  definition: A resiliency type that keeps two copies of all data in different fault domains.
- term: Unmonitored
  exact: yes
  definition: The state of a clustered VM whose node is isolated. The VM may still be running.
- term: vMotion
  definition: VMware's move of a running VM to another host. In Hyper-V, this is live migration.
- term: vSAN
  definition: VMware's shared storage on the local drives of the hosts. In Windows Server, this is Storage Spaces Direct.
- term: vSphere HA
  definition: VMware's restart of VMs on other hosts after a host failure. In Windows Server, this is Failover Clustering, which also needs quorum.
- term: Witness
  also: [witnesses]
  definition: A disk, file share or Azure storage account that provides an additional quorum vote.
