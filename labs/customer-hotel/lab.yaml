format: faultline/lab/1
id: customer-hotel
revision: 2
title: "Final exam: a hotel with two power circuits"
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
set:
  "vms.ROOMS.disk": "{{diskSize}}GB"

steps:
  - { id: build, text: text/10-build.md }

checks:
  - id: failover-clustering
    step: build
    points: 24
    why: "A failover needs a clustered VM, storage that another node can reach, and quorum."
    acceptance:
      - title: ROOMS, KEYS, KITCHEN and WEBSITE are online within {{hostRtoMinutes}} minutes of a failure of any host, wherever they run.
        points: 16
        perVm: &vms { of: "['ROOMS', 'KEYS', 'KITCHEN', 'WEBSITE']", count: 4 }
        forEach: &nodes >- # The nodes of the clusters that have these VMs.
          [['HV01', 'HV02', 'HV03', 'HV04'].filter(node, node in nodes && ['ROOMS', 'KEYS', 'KITCHEN', 'WEBSITE'].exists(name, vms[name].owner in clusters[nodes[node].cluster].members))]
          .map(found, found.size() > 0 ? found : ['HV01'])[0]
        script: [{ use: host-failure }]
        pass: Each host lost power in turn, and another one restarted its VMs in time.
      - title: ROOMS, KEYS, KITCHEN and WEBSITE are online within {{hostRtoMinutes}} minutes if either power circuit loses power.
        points: 8
        perVm: *vms
        forEach: "['HV01', 'HV03']"
        script:
          - use: cluster-is-up
          - "Invoke-Fault -PowerLoss {{item}}, {{item == 'HV01' ? 'HV02' : 'HV04'}}"
          - use: quorum-is-kept
          - use: vm-is-back
        pass: Each power circuit lost power in turn, and all VMs were back in time.
  - id: quorum
    step: build
    points: 20
    why: "When half of the nodes fail at once, the others need the vote of a witness that does not fail with them."
    acceptance:
      - title: The other hosts carry on if either power circuit loses power.
        points: 20
        perVm: *vms
        forEach: "['HV01', 'HV03']"
        script:
          - use: cluster-is-up
          - "Invoke-Fault -PowerLoss {{item}}, {{item == 'HV01' ? 'HV02' : 'HV04'}}"
          - use: quorum-is-kept
        pass: Each power circuit lost power in turn, and the cluster kept quorum.
  - id: live-migration
    step: build
    points: 14
    why: "A drain live migrates the clustered VMs whose files the other nodes can reach."
    acceptance:
      - title: ROOMS, KEYS, KITCHEN and WEBSITE stay online when any of their hosts is emptied.
        points: 14
        perVm: *vms
        forEach: *nodes
        script: [{ use: drain }]
        pass: Each host was drained in turn, and its VMs stayed online.
  - id: processor-compatibility
    step: build
    points: 14
    why: "A VM that was started on the newer processor needs compatibility mode to move to the older one."
    acceptance:
      - title: ROOMS, KEYS, KITCHEN and WEBSITE can move between any of their hosts while they run.
        points: 14
        perVm: *vms
        forEach: >- # The nodes that at least one of these VMs may run on.
          [['HV01', 'HV02', 'HV03', 'HV04'].filter(node, node in nodes && ['ROOMS', 'KEYS', 'KITCHEN', 'WEBSITE'].exists(name, node == vms[name].owner || vms[name].clustered && node in vms[name].config.possibleOwners))]
          .map(found, found.size() > 0 ? found : ['HV01'])[0]
        script: [{ use: move-to-each-host }]
        pass: The VMs were started on each of their hosts in turn, and live migrated to each of the others.
  - id: storage-spaces-direct
    step: build
    points: 14
    why: "A mirrored volume keeps copies of all data on different hosts."
    acceptance:
      - title: ROOMS, KEYS, KITCHEN and WEBSITE stay online when any data drive fails.
        points: 8
        perVm: *vms
        forEach: "['HV01-1', 'HV01-2', 'HV01-3', 'HV01-4', 'HV02-1', 'HV02-2', 'HV02-3', 'HV02-4', 'HV03-1', 'HV03-2', 'HV03-3', 'HV03-4', 'HV04-1', 'HV04-2', 'HV04-3', 'HV04-4']"
        script: [{ use: drive-failure }]
        pass: Each data drive failed in turn, and the VMs stayed online.
      - title: The data of these VMs stays available if either power circuit loses power.
        points: 6
        perVm: *vms
        forEach: "['HV01', 'HV03']"
        script:
          - use: cluster-is-up
          - "Invoke-Fault -PowerLoss {{item}}, {{item == 'HV01' ? 'HV02' : 'HV04'}}"
          - use: quorum-is-kept
        condition: "vms[vm].config.diskVolumes.all(volume, volume in virtualDisks && virtualDisks[volume].online)"
        pass: Each power circuit lost power in turn, and the volumes stayed online.
        fail: "{{item}} and {{item == 'HV01' ? 'HV02' : 'HV04'}} lost power; some data of the VMs had no copy on the other hosts."
  - id: storage-migration
    step: build
    points: 14
    why: "A VM has configuration files as well as virtual hard disks, and needs both."
    acceptance:
      - title: ROOMS, KEYS, KITCHEN and WEBSITE run without the worn D drives.
        points: 14
        perVm: *vms
        script: [{ use: given-online }]
        condition: "(vms[vm].config.diskVolumes + [vms[vm].volume]).all(volume, !(volume in ['HV01-D', 'HV02-D', 'HV03-D', 'HV04-D']))"
        pass: No VM had files on the worn drives.
        fail: "{{vm}} still had files on a worn D: drive."

guards:
  - id: no-outage
    rule: Keep every VM online, except that you may restart WEBSITE. You may simulate failures.
    never: outage
    except: [{ of: WEBSITE }, { by: fault }]
    effect: -15

equallyValid:
  - { choice: New-Volume -Size, why: "Any volume that holds the VMs meets the requirements." }

healthExceptions:
  - { fact: vm-online, of: WEBSITE, until: failover-clustering }

essential:
  - { goal: "Meet every requirement of the hotel.", checks: [failover-clustering, quorum, live-migration, processor-compatibility, storage-spaces-direct, storage-migration] }

scoring: { pass: 60 }
