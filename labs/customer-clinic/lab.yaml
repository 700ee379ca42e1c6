format: faultline/lab/1
id: customer-clinic
revision: 2
title: "Final exam: a clinic with a laboratory"
about: "Build a design for a customer's requirements, without instructions. Simulated failures grade the result."
language: en
minutes: 45
level: 3
concepts: [advice.choice-of-technology]
blueprint: blueprint.yaml
windows: 2025
modes: [exam]
interactiveConsole: true
allow: { deny: [Set-VMLoad], why: "The workload is part of the requirements." }

params:
  hostRtoMinutes: { pick: [8, 10, 12] }
  diskSize: { number: [30, 60], step: 10 }
  rpoMinutes: { pick: [2, 3, 4] }
  siteRtoMinutes: { pick: [20, 30] }
  lun: { pick: [{ large: Cluster Disk 1, small: Cluster Disk 2, first: 2TB, second: 1GB }, { large: Cluster Disk 2, small: Cluster Disk 1, first: 1GB, second: 2TB }] }
set:
  "vms.CHARTS.disk": "{{diskSize}}GB"
  "storage.SAN1.volumes.Cluster Disk 1.size": "{{lun.first}}"
  "storage.SAN1.volumes.Cluster Disk 2.size": "{{lun.second}}"

steps:
  - { id: build, text: text/10-build.md }

checks:
  - id: failover-clustering
    step: build
    points: 24
    why: "A failover needs a clustered VM, storage that another node can reach, and quorum."
    acceptance:
      - title: CHARTS and BOOKING are online within {{hostRtoMinutes}} minutes of a failure of any host, wherever they run.
        points: 24
        perVm: &vms { of: "['CHARTS', 'BOOKING']", count: 2 }
        forEach: &nodes >- # The nodes of the clusters that have these VMs.
          [['HV01', 'HV02', 'HV03', 'HV11'].filter(node, node in nodes && ['CHARTS', 'BOOKING'].exists(name, vms[name].owner in clusters[nodes[node].cluster].members))]
          .map(found, found.size() > 0 ? found : ['HV01'])[0]
        script: [{ use: host-failure }]
        pass: Each host lost power in turn, and another one restarted its VMs in time.
  - id: quorum
    step: build
    points: 16
    why: "Two nodes need a witness that is available whenever one of them can fail."
    acceptance:
      - title: The other hosts carry on if any one fails while the Internet line is down.
        points: 16
        perVm: *vms
        forEach: *nodes
        script:
          - use: cluster-is-up
          - { if: "clusters[nodes[vms[vm].owner].cluster].witness.online && (clusters[nodes[vms[vm].owner].cluster].witness.kind == 'Cloud')", run: "Invoke-Fault -Witness {{nodes[vms[vm].owner].cluster}}" }
          - +10m
          - Invoke-Fault -PowerLoss {{item}}
          - use: quorum-is-kept
        pass: Each host lost power in turn, while the Internet line is down, and the cluster kept quorum.
  - id: live-migration
    step: build
    points: 12
    why: "A drain live migrates the clustered VMs whose files the other nodes can reach."
    acceptance:
      - title: CHARTS and BOOKING stay online when any of their hosts is emptied.
        points: 12
        perVm: *vms
        forEach: *nodes
        script: [{ use: drain }]
        pass: Each host was drained in turn, and its VMs stayed online.
  - id: processor-compatibility
    step: build
    points: 12
    why: "A VM that was started on the newer processor needs compatibility mode to move to the older one."
    acceptance:
      - title: CHARTS and BOOKING can move between any of their hosts while they run.
        points: 12
        perVm: *vms
        forEach: >- # The nodes that at least one of these VMs may run on.
          [['HV01', 'HV02', 'HV03', 'HV11'].filter(node, node in nodes && ['CHARTS', 'BOOKING'].exists(name, node == vms[name].owner || vms[name].clustered && node in vms[name].config.possibleOwners))]
          .map(found, found.size() > 0 ? found : ['HV01'])[0]
        script: [{ use: move-to-each-host }]
        pass: The VMs were started on each of their hosts in turn, and live migrated to each of the others.
  - id: storage-migration
    step: build
    points: 12
    why: "A VM has configuration files as well as virtual hard disks, and needs both."
    acceptance:
      - title: CHARTS and BOOKING run without the worn D drives.
        points: 12
        perVm: *vms
        script: [{ use: given-online }]
        condition: "(vms[vm].config.diskVolumes + [vms[vm].volume]).all(volume, !(volume in ['HV01-D', 'HV02-D']))"
        pass: No VM had files on the worn drives.
        fail: "{{vm}} still had files on a worn D: drive."
  - id: hyper-v-replica
    step: build
    points: 24
    why: "The replication frequency must be shorter than the RPO, and a replica is not connected to a virtual switch until you connect it."
    acceptance:
      - title: LAB loses at most {{rpoMinutes}} minutes of data when Leoben is lost.
        points: 12
        perVm: &remote { of: "['LAB']", count: 1 }
        forEach: "['Leoben']"
        script: [{ use: site-failover }]
        condition: "replications['LAB'].lost <= rpoMinutes * 60"
        pass: "Leoben was lost; LAB lost {{int(replications['LAB'].lost) / 60}} min {{int(replications['LAB'].lost) % 60}} s of data."
        fail: >-
          Leoben was lost; LAB lost {{int(replications['LAB'].lost) / 60}} min {{int(replications['LAB'].lost) % 60}} s of data, but the limit is {{rpoMinutes}} min.
          {{replications['LAB'].lost > 3 * replications['LAB'].interval ? 'Its replication had stopped or fallen behind. ' : ''}}Its replication frequency was {{replications['LAB'].interval}} seconds.
      - title: Users reach LAB at another site within {{siteRtoMinutes}} minutes.
        points: 12
        perVm: *remote
        forEach: "['Leoben']"
        script: [{ use: site-rto }]
        pass: "Users reached LAB on {{replications['LAB'].to}} after {{int(elapsed) / 60}} min {{int(elapsed) % 60}} s."

guards:
  - id: no-outage
    rule: Keep every VM online, except that you may restart BOOKING. You may simulate failures.
    never: outage
    except: [{ of: BOOKING }, { by: fault }]
    effect: -15

equallyValid:
  - { choice: Enable-VMReplication -ReplicationFrequencySec, why: "Any frequency that meets the RPO is correct." }
  - { choice: Set-VMReplicationServer -AllowedAuthenticationType, why: "No authentication type is required." }
  - { choice: New-VMReplicationAuthorizationEntry -TrustGroup, why: "The trust group can have any name." }

healthExceptions:
  - { fact: vm-online, of: BOOKING, until: failover-clustering }

essential:
  - { goal: "Meet every requirement of the clinic.", checks: [failover-clustering, quorum, live-migration, processor-compatibility, storage-migration, hyper-v-replica] }

scoring: { pass: 60 }
