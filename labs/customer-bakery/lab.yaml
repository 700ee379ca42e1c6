format: faultline/lab/1
id: customer-bakery
revision: 2
title: "Final exam: a bakery with three shops"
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
  rpoMinutes: { pick: [8, 10, 12] }
  siteRtoMinutes: { pick: [20, 30] }
  share: { pick: [{ good: FS1, bad: FS2 }, { good: FS2, bad: FS1 }] }
  link:
    pick:
      - { firstSite: Lens, secondSite: Douai, first: 200, second: 10, fast: HV21, slow: HV31 }
      - { firstSite: Douai, secondSite: Lens, first: 10, second: 200, fast: HV31, slow: HV21 }
set:
  "vms.RECIPES.disk": "{{diskSize}}GB"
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
      - title: RECIPES and TILLS are online within {{hostRtoMinutes}} minutes of a failure of any host, wherever they run.
        points: 24
        perVm: &vms { of: "['RECIPES', 'TILLS']", count: 2 }
        forEach: &nodes >- # The nodes of the clusters that have these VMs.
          [['HV01', 'HV02', 'HV11', 'HV21', 'HV31'].filter(node, node in nodes && ['RECIPES', 'TILLS'].exists(name, vms[name].owner in clusters[nodes[node].cluster].members))]
          .map(found, found.size() > 0 ? found : ['HV01'])[0]
        script: [{ use: host-failure }]
        pass: Each host lost power in turn, and another one restarted its VMs in time.
  - id: quorum
    step: build
    points: 16
    why: "Two nodes need a witness that is available whenever one of them can fail."
    acceptance:
      - title: The other hosts carry on if any one fails at night.
        points: 16
        perVm: *vms
        forEach: *nodes
        script:
          - use: cluster-is-up
          - { if: "clusters[nodes[vms[vm].owner].cluster].witness.online && (clusters[nodes[vms[vm].owner].cluster].witness.kind == 'Cloud' || clusters[nodes[vms[vm].owner].cluster].witness.name.matches('(?i)' + share.bad))", run: "Invoke-Fault -Witness {{nodes[vms[vm].owner].cluster}}" }
          - +10m
          - Invoke-Fault -PowerLoss {{item}}
          - use: quorum-is-kept
        pass: Each host lost power in turn, at night, and the cluster kept quorum.
  - id: live-migration
    step: build
    points: 12
    why: "A drain live migrates the clustered VMs whose files the other nodes can reach."
    acceptance:
      - title: RECIPES and TILLS stay online when any of their hosts is emptied.
        points: 12
        perVm: *vms
        forEach: *nodes
        script: [{ use: drain }]
        pass: Each host was drained in turn, and its VMs stayed online.
  - id: storage-spaces-direct
    step: build
    points: 12
    why: "A mirrored volume keeps copies of all data on different hosts."
    acceptance:
      - title: RECIPES and TILLS stay online when any data drive fails.
        points: 12
        perVm: *vms
        forEach: "['HV01-1', 'HV01-2', 'HV01-3', 'HV01-4', 'HV02-1', 'HV02-2', 'HV02-3', 'HV02-4']"
        script: [{ use: drive-failure }]
        pass: Each data drive failed in turn, and the VMs stayed online.
  - id: storage-migration
    step: build
    points: 12
    why: "A VM has configuration files as well as virtual hard disks, and needs both."
    acceptance:
      - title: RECIPES and TILLS run without the worn D drives.
        points: 12
        perVm: *vms
        script: [{ use: given-online }]
        condition: "(vms[vm].config.diskVolumes + [vms[vm].volume]).all(volume, !(volume in ['HV01-D', 'HV02-D']))"
        pass: No VM had files on the worn drives.
        fail: "{{vm}} still had files on a worn D: drive."
  - id: hyper-v-replica
    step: build
    points: 24
    why: "The replication frequency must be shorter than the RPO, the link must carry the changes, and a replica is not connected to a virtual switch until you connect it."
    acceptance:
      - title: OVENS loses at most {{rpoMinutes}} minutes of data when Arras is lost.
        points: 12
        perVm: &remote { of: "['OVENS']", count: 1 }
        forEach: "['Arras']"
        script: [{ use: site-failover }]
        condition: "replications['OVENS'].lost <= rpoMinutes * 60"
        pass: "Arras was lost; OVENS lost {{int(replications['OVENS'].lost) / 60}} min {{int(replications['OVENS'].lost) % 60}} s of data."
        fail: >-
          Arras was lost; OVENS lost {{int(replications['OVENS'].lost) / 60}} min {{int(replications['OVENS'].lost) % 60}} s of data, but the limit is {{rpoMinutes}} min.
          {{replications['OVENS'].to == link.slow ? 'The line was too slow for its changes. '
          : replications['OVENS'].lost > 3 * replications['OVENS'].interval ? 'Its replication had stopped or fallen behind. ' : ''}}Its replication frequency was {{replications['OVENS'].interval}} seconds.
      - title: Users reach OVENS at another site within {{siteRtoMinutes}} minutes.
        points: 12
        perVm: *remote
        forEach: "['Arras']"
        script: [{ use: site-rto }]
        pass: "Users reached OVENS on {{replications['OVENS'].to}} after {{int(elapsed) / 60}} min {{int(elapsed) % 60}} s."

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
  - { goal: "Meet every requirement of the bakery.", checks: [failover-clustering, quorum, live-migration, storage-spaces-direct, storage-migration, hyper-v-replica] }

scoring: { pass: 60 }
