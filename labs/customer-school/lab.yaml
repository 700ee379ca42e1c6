format: faultline/lab/1
id: customer-school
revision: 2
title: "Final exam: a school with two server rooms"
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
  share: { pick: [{ good: FS1, bad: FS2 }, { good: FS2, bad: FS1 }] }
set:
  "vms.GRADES.disk": "{{diskSize}}GB"

steps:
  - { id: build, text: text/10-build.md }

checks:
  - id: failover-clustering
    step: build
    points: 30
    why: "A failover needs a clustered VM, storage that another node can reach, and quorum."
    acceptance:
      - title: GRADES, MAIL, FILES and LIBRARY are online within {{hostRtoMinutes}} minutes of a failure of any host, wherever they run.
        points: 22
        perVm: &vms { of: "['GRADES', 'MAIL', 'FILES', 'LIBRARY']", count: 4 }
        forEach: &nodes >- # The nodes of the clusters that have these VMs.
          [['HV01', 'HV02', 'HV03', 'HV04'].filter(node, node in nodes && ['GRADES', 'MAIL', 'FILES', 'LIBRARY'].exists(name, vms[name].owner in clusters[nodes[node].cluster].members))]
          .map(found, found.size() > 0 ? found : ['HV01'])[0]
        script: [{ use: host-failure }]
        pass: Each host lost power in turn, and another one restarted its VMs in time.
      - title: GRADES, MAIL, FILES and LIBRARY are online within {{hostRtoMinutes}} minutes if either server room loses power.
        points: 8
        perVm: *vms
        forEach: "['HV01', 'HV03']"
        script:
          - use: cluster-is-up
          - "Invoke-Fault -PowerLoss {{item}}, {{item == 'HV01' ? 'HV02' : 'HV04'}}"
          - { if: "clusters[nodes[vms[vm].owner].cluster].witness.online && (item == 'HV01' && (clusters[nodes[vms[vm].owner].cluster].witness.kind == 'Cloud' || clusters[nodes[vms[vm].owner].cluster].witness.name.matches('(?i)' + share.bad)))", run: "Invoke-Fault -Witness {{nodes[vms[vm].owner].cluster}}" }
          - use: quorum-is-kept
          - use: vm-is-back
        pass: Each server room lost power in turn, and all VMs were back in time.
  - id: quorum
    step: build
    points: 22
    why: "When half of the nodes fail at once, the others need the vote of a witness that does not fail with them."
    acceptance:
      - title: The other hosts carry on if either server room loses power.
        points: 22
        perVm: *vms
        forEach: "['HV01', 'HV03']"
        script:
          - use: cluster-is-up
          - "Invoke-Fault -PowerLoss {{item}}, {{item == 'HV01' ? 'HV02' : 'HV04'}}"
          - { if: "clusters[nodes[vms[vm].owner].cluster].witness.online && (item == 'HV01' && (clusters[nodes[vms[vm].owner].cluster].witness.kind == 'Cloud' || clusters[nodes[vms[vm].owner].cluster].witness.name.matches('(?i)' + share.bad)))", run: "Invoke-Fault -Witness {{nodes[vms[vm].owner].cluster}}" }
          - use: quorum-is-kept
        pass: Each server room lost power in turn, and the cluster kept quorum.
  - id: live-migration
    step: build
    points: 16
    why: "A drain live migrates the clustered VMs whose files the other nodes can reach."
    acceptance:
      - title: GRADES, MAIL, FILES and LIBRARY stay online when any of their hosts is emptied.
        points: 16
        perVm: *vms
        forEach: *nodes
        script: [{ use: drain }]
        pass: Each host was drained in turn, and its VMs stayed online.
  - id: processor-compatibility
    step: build
    points: 16
    why: "A VM that was started on the newer processor needs compatibility mode to move to the older one."
    acceptance:
      - title: GRADES, MAIL, FILES and LIBRARY can move between any of their hosts while they run.
        points: 16
        perVm: *vms
        forEach: >- # The nodes that at least one of these VMs may run on.
          [['HV01', 'HV02', 'HV03', 'HV04'].filter(node, node in nodes && ['GRADES', 'MAIL', 'FILES', 'LIBRARY'].exists(name, node == vms[name].owner || vms[name].clustered && node in vms[name].config.possibleOwners))]
          .map(found, found.size() > 0 ? found : ['HV01'])[0]
        script: [{ use: move-to-each-host }]
        pass: The VMs were started on each of their hosts in turn, and live migrated to each of the others.
  - id: storage-migration
    step: build
    points: 16
    why: "A VM has configuration files as well as virtual hard disks, and needs both."
    acceptance:
      - title: GRADES, MAIL, FILES and LIBRARY run without the worn D drives.
        points: 16
        perVm: *vms
        script: [{ use: given-online }]
        condition: "(vms[vm].config.diskVolumes + [vms[vm].volume]).all(volume, !(volume in ['HV01-D', 'HV02-D', 'HV03-D', 'HV04-D']))"
        pass: No VM had files on the worn drives.
        fail: "{{vm}} still had files on a worn D: drive."

guards:
  - id: no-outage
    rule: Keep every VM online, except that you may restart LIBRARY. You may simulate failures.
    never: outage
    except: [{ of: LIBRARY }, { by: fault }]
    effect: -15

healthExceptions:
  - { fact: vm-online, of: LIBRARY, until: failover-clustering }

essential:
  - { goal: "Meet every requirement of the school.", checks: [failover-clustering, quorum, live-migration, processor-compatibility, storage-migration] }

scoring: { pass: 60 }
