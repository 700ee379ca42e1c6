format: faultline/lab/1
id: customer-law-firm
revision: 2
title: "Final exam: a law firm with a branch office"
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
  rpoMinutes: { pick: [20, 25, 30] }
  siteRtoMinutes: { pick: [20, 30] }
set:
  "vms.CASES.disk": "{{diskSize}}GB"

steps:
  - { id: build, text: text/10-build.md }

checks:
  - id: failover-clustering
    step: build
    points: 16
    why: "A failover needs a clustered VM, storage that another node can reach, and quorum."
    acceptance:
      - title: CASES, BILLING and ARCHIVE are online within {{hostRtoMinutes}} minutes of a failure of any host, wherever they run.
        points: 16
        perVm: &vms { of: "['CASES', 'BILLING', 'ARCHIVE']", count: 3 }
        forEach: &nodes >- # The nodes of the clusters that have these VMs.
          [['HV01', 'HV02', 'HV03', 'HV04', 'HV11'].filter(node, node in nodes && ['CASES', 'BILLING', 'ARCHIVE'].exists(name, vms[name].owner in clusters[nodes[node].cluster].members))]
          .map(found, found.size() > 0 ? found : ['HV01'])[0]
        script: [{ use: host-failure }]
        pass: Each host lost power in turn, and another one restarted its VMs in time.
  - id: quorum
    step: build
    points: 14
    why: "Three nodes keep a majority of the votes when one fails. Two nodes need a witness."
    acceptance:
      - title: The other hosts carry on if any one fails.
        points: 14
        perVm: *vms
        forEach: *nodes
        script:
          - use: cluster-is-up
          - Invoke-Fault -PowerLoss {{item}}
          - use: quorum-is-kept
        pass: Each host lost power in turn, and the cluster kept quorum.
  - id: live-migration
    step: build
    points: 12
    why: "A drain live migrates the clustered VMs whose files the other nodes can reach."
    acceptance:
      - title: CASES, BILLING and ARCHIVE stay online when any of their hosts is emptied.
        points: 12
        perVm: *vms
        forEach: *nodes
        script: [{ use: drain }]
        pass: Each host was drained in turn, and its VMs stayed online.
  - id: processor-compatibility
    step: build
    points: 12
    why: "A running VM cannot move between Intel and AMD, even in compatibility mode, so the nodes need one manufacturer."
    acceptance:
      - title: CASES, BILLING and ARCHIVE can move between any of their hosts while they run.
        points: 12
        perVm: *vms
        forEach: >- # The nodes that at least one of these VMs may run on.
          [['HV01', 'HV02', 'HV03', 'HV04', 'HV11'].filter(node, node in nodes && ['CASES', 'BILLING', 'ARCHIVE'].exists(name, node == vms[name].owner || vms[name].clustered && node in vms[name].config.possibleOwners))]
          .map(found, found.size() > 0 ? found : ['HV01'])[0]
        script: [{ use: move-to-each-host }]
        pass: The VMs were started on each of their hosts in turn, and live migrated to each of the others.
  - id: storage-spaces-direct
    step: build
    points: 12
    why: "A mirrored volume keeps copies of all data on different hosts."
    acceptance:
      - title: CASES, BILLING and ARCHIVE stay online when any data drive fails.
        points: 12
        perVm: *vms
        forEach: "['HV01-1', 'HV01-2', 'HV01-3', 'HV01-4', 'HV02-1', 'HV02-2', 'HV02-3', 'HV02-4', 'HV03-1', 'HV03-2', 'HV03-3', 'HV03-4', 'HV04-1', 'HV04-2', 'HV04-3', 'HV04-4']"
        script: [{ use: drive-failure }]
        pass: Each data drive failed in turn, and the VMs stayed online.
  - id: storage-migration
    step: build
    points: 12
    why: "A VM has configuration files as well as virtual hard disks, and needs both."
    acceptance:
      - title: CASES, BILLING and ARCHIVE run without the worn D drives.
        points: 12
        perVm: *vms
        script: [{ use: given-online }]
        condition: "(vms[vm].config.diskVolumes + [vms[vm].volume]).all(volume, !(volume in ['HV01-D', 'HV02-D', 'HV03-D']))"
        pass: No VM had files on the worn drives.
        fail: "{{vm}} still had files on a worn D: drive."
  - id: hyper-v-replica
    step: build
    points: 22
    why: "The replication frequency must be shorter than the RPO, and a replica is not connected to a virtual switch until you connect it."
    acceptance:
      - title: NOTARY loses at most {{rpoMinutes}} minutes of data when Thun is lost.
        points: 11
        perVm: &remote { of: "['NOTARY']", count: 1 }
        forEach: "['Thun']"
        script: [{ use: site-failover }]
        condition: "replications['NOTARY'].lost <= rpoMinutes * 60"
        pass: "Thun was lost; NOTARY lost {{int(replications['NOTARY'].lost) / 60}} min {{int(replications['NOTARY'].lost) % 60}} s of data."
        fail: >-
          Thun was lost; NOTARY lost {{int(replications['NOTARY'].lost) / 60}} min {{int(replications['NOTARY'].lost) % 60}} s of data, but the limit is {{rpoMinutes}} min.
          {{replications['NOTARY'].lost > 3 * replications['NOTARY'].interval ? 'Its replication had stopped or fallen behind. ' : ''}}Its replication frequency was {{replications['NOTARY'].interval}} seconds.
      - title: Users reach NOTARY at another site within {{siteRtoMinutes}} minutes.
        points: 11
        perVm: *remote
        forEach: "['Thun']"
        script: [{ use: site-rto }]
        pass: "Users reached NOTARY on {{replications['NOTARY'].to}} after {{int(elapsed) / 60}} min {{int(elapsed) % 60}} s."

guards:
  - id: no-outage
    rule: Keep every VM online. You may simulate failures.
    never: outage
    except: [{ by: fault }]
    effect: -15

equallyValid:
  - { choice: New-Volume -Size, why: "Any volume that holds the VMs meets the requirements." }
  - { choice: Enable-VMReplication -ReplicationFrequencySec, why: "Any frequency that meets the RPO is correct." }
  - { choice: Set-VMReplicationServer -AllowedAuthenticationType, why: "No authentication type is required." }
  - { choice: New-VMReplicationAuthorizationEntry -TrustGroup, why: "The trust group can have any name." }

essential:
  - { goal: "Meet every requirement of the law firm.", checks: [failover-clustering, quorum, live-migration, processor-compatibility, storage-spaces-direct, storage-migration, hyper-v-replica] }

scoring: { pass: 60 }
