format: faultline/lab/1
id: customer-factory
revision: 2
title: "Final exam: a factory with two warehouses"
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
  link:
    pick:
      - { firstSite: Olomouc, secondSite: Ostrava, first: 200, second: 10, fast: HV21, slow: HV31 }
      - { firstSite: Ostrava, secondSite: Olomouc, first: 10, second: 200, fast: HV31, slow: HV21 }
set:
  "vms.PLANNING.disk": "{{diskSize}}GB"
  "storage.SAN1.volumes.Cluster Disk 1.size": "{{lun.first}}"
  "storage.SAN1.volumes.Cluster Disk 2.size": "{{lun.second}}"
  "hosts.HV21.site": "{{link.firstSite}}"
  "hosts.HV31.site": "{{link.secondSite}}"

steps:
  - { id: build, text: text/10-build.md }

checks:
  - id: failover-clustering
    step: build
    points: 24
    why: "A failover needs a clustered VM, storage that another node can reach, and quorum."
    acceptance:
      - title: PLANNING and QUALITY are online within {{hostRtoMinutes}} minutes of a failure of any host, wherever they run.
        points: 20
        perVm: &vms { of: "['PLANNING', 'QUALITY']", count: 2 }
        forEach: &nodes >- # The nodes of the clusters that have these VMs.
          [['HV01', 'HV02', 'HV03', 'HV11', 'HV21', 'HV31'].filter(node, node in nodes && ['PLANNING', 'QUALITY'].exists(name, vms[name].owner in clusters[nodes[node].cluster].members))]
          .map(found, found.size() > 0 ? found : ['HV01'])[0]
        script: [{ use: host-failure }]
        pass: Each host lost power in turn, and another one restarted its VMs in time.
      - title: PLANNING and QUALITY are online within {{hostRtoMinutes}} minutes if a second host fails an hour after the first.
        points: 4
        perVm: *vms
        forEach: *nodes
        script: # The item is the node that is left.
          - use: cluster-is-up
          - { expect: "clusters[nodes[vms[vm].owner].cluster].members.size() > 2", fail: "The cluster had fewer than three nodes, so none was left after a second failure." }
          - "Invoke-Fault -PowerLoss {{at('test').clusters[nodes[item].cluster].members.filter(node, node != item)[0]}}"
          - +1h
          - "Invoke-Fault -PowerLoss {{at('test').clusters[nodes[item].cluster].members.filter(node, node != item)[1]}}"
          - use: quorum-is-kept
          - use: vm-is-back
        pass: Two hosts lost power one after the other, and all VMs were back in time.
  - id: quorum
    step: build
    points: 20
    why: "After one of three nodes has failed, the other two need a witness to survive the next failure."
    acceptance:
      - title: The other hosts carry on if a second host fails an hour after the first.
        points: 20
        perVm: *vms
        forEach: *nodes
        script: # The item is the node that is left.
          - use: cluster-is-up
          - { expect: "clusters[nodes[vms[vm].owner].cluster].members.size() > 2", fail: "The cluster had fewer than three nodes, so none was left after a second failure." }
          - "Invoke-Fault -PowerLoss {{at('test').clusters[nodes[item].cluster].members.filter(node, node != item)[0]}}"
          - +1h
          - "Invoke-Fault -PowerLoss {{at('test').clusters[nodes[item].cluster].members.filter(node, node != item)[1]}}"
          - use: quorum-is-kept
        pass: Two hosts lost power one after the other, and the cluster kept quorum.
  - id: live-migration
    step: build
    points: 14
    why: "A drain live migrates the clustered VMs whose files the other nodes can reach."
    acceptance:
      - title: PLANNING and QUALITY stay online when any of their hosts is emptied.
        points: 14
        perVm: *vms
        forEach: *nodes
        script: [{ use: drain }]
        pass: Each host was drained in turn, and its VMs stayed online.
  - id: storage-migration
    step: build
    points: 14
    why: "A VM has configuration files as well as virtual hard disks, and needs both."
    acceptance:
      - title: PLANNING and QUALITY run without the worn D drives.
        points: 14
        perVm: *vms
        script: [{ use: given-online }]
        condition: "(vms[vm].config.diskVolumes + [vms[vm].volume]).all(volume, !(volume in ['HV01-D', 'HV02-D']))"
        pass: No VM had files on the worn drives.
        fail: "{{vm}} still had files on a worn D: drive."
  - id: hyper-v-replica
    step: build
    points: 28
    why: "The replication frequency must be shorter than the RPO, the link must carry the changes, and a replica is not connected to a virtual switch until you connect it."
    acceptance:
      - title: ROBOTS loses at most {{rpoMinutes}} minutes of data when Zlin is lost.
        points: 14
        perVm: &remote { of: "['ROBOTS']", count: 1 }
        forEach: "['Zlin']"
        script: [{ use: site-failover }]
        condition: "replications['ROBOTS'].lost <= rpoMinutes * 60"
        pass: "Zlin was lost; ROBOTS lost {{int(replications['ROBOTS'].lost) / 60}} min {{int(replications['ROBOTS'].lost) % 60}} s of data."
        fail: >-
          Zlin was lost; ROBOTS lost {{int(replications['ROBOTS'].lost) / 60}} min {{int(replications['ROBOTS'].lost) % 60}} s of data, but the limit is {{rpoMinutes}} min.
          {{replications['ROBOTS'].to == link.slow ? 'The line was too slow for its changes. '
          : replications['ROBOTS'].lost > 3 * replications['ROBOTS'].interval ? 'Its replication had stopped or fallen behind. ' : ''}}Its replication frequency was {{replications['ROBOTS'].interval}} seconds.
      - title: Users reach ROBOTS at another site within {{siteRtoMinutes}} minutes.
        points: 14
        perVm: *remote
        forEach: "['Zlin']"
        script: [{ use: site-rto }]
        pass: "Users reached ROBOTS on {{replications['ROBOTS'].to}} after {{int(elapsed) / 60}} min {{int(elapsed) % 60}} s."

guards:
  - id: no-outage
    rule: Keep every VM online. You may simulate failures.
    never: outage
    except: [{ by: fault }]
    effect: -15

equallyValid:
  - { choice: Enable-VMReplication -ReplicationFrequencySec, why: "Any frequency that meets the RPO is correct." }
  - { choice: Set-VMReplicationServer -AllowedAuthenticationType, why: "No authentication type is required." }
  - { choice: New-VMReplicationAuthorizationEntry -TrustGroup, why: "The trust group can have any name." }

essential:
  - { goal: "Meet every requirement of the factory.", checks: [failover-clustering, quorum, live-migration, storage-migration, hyper-v-replica] }

scoring: { pass: 60 }
