# Expects that vm, started on the host item, live migrates to each of its other possible owners, of which four are tried.
# If item is a node of its cluster, it must be a possible owner.
- use: given-online
- { given: "vms[vm].clustered", fail: "{{vm}} could run only on {{vms[vm].owner}}, because it was not a clustered role." }
- expect: "item in vms[vm].config.possibleOwners || !(item in clusters[nodes[vms[vm].owner].cluster].members)"
  fail: "{{vm}} could not run on {{item}}, which was not one of its possible owners."
- Stop-VM {{vm}} -ComputerName {{vms[vm].owner}}
- +2m
- if: "vms[vm].owner != item && (item in vms[vm].config.possibleOwners)"
  run: "Move-ClusterVirtualMachineRole -Name {{vm}} -Cluster {{nodes[vms[vm].owner].cluster}} -Node {{item}} -MigrationType Quick"
- +1m
- Start-VM {{vm}} -ComputerName {{vms[vm].owner}}
- +3m
- expect: "vms[vm].online && (vms[vm].owner == item || !(item in vms[vm].config.possibleOwners))"
  fail: >-
    {{vm}} could not be started on {{item}}{{vms[vm].config.diskVolumes.exists(volume, volume.endsWith('-D')) ? ', because it was stored on a local drive'
    : (vms[vm].config.antiAffinityPeers.size() > 0 || clusters[nodes[vms[vm].owner].cluster].config.affinityRules.exists(rule, rule.contains(vm))) ? ', because of an affinity rule' : ''}}.
- { expect: "vms[vm].config.possibleOwners.size() > 1", fail: "{{vm}} had no other possible owner." }

- if: "item in vms[vm].config.possibleOwners && vms[vm].config.possibleOwners.filter(node, node != item).size() > 0"
  run: "Move-ClusterVirtualMachineRole -Name {{vm}} -Cluster {{nodes[vms[vm].owner].cluster}} -Node {{vms[vm].config.possibleOwners.filter(node, node != item)[0]}} -MigrationType Live"
- settle
- expect: >-
    !(item in vms[vm].config.possibleOwners) || vms[vm].config.possibleOwners.filter(node, node != item).size() <= 0
    || vms[vm].online && vms[vm].owner == vms[vm].config.possibleOwners.filter(node, node != item)[0]
  fail: >-
    {{vm}} was started on {{item}}, and could not be live migrated to {{vms[vm].config.possibleOwners.filter(node, node != item)[0]}}{{!vms[vm].features.all(feature,
    feature in hosts[vms[vm].config.possibleOwners.filter(node, node != item)[0]].features)
    ? ', because it used processor features that this host lacks' : ''}}.

- if: "item in vms[vm].config.possibleOwners && vms[vm].config.possibleOwners.filter(node, node != item).size() > 1"
  run: "Move-ClusterVirtualMachineRole -Name {{vm}} -Cluster {{nodes[vms[vm].owner].cluster}} -Node {{vms[vm].config.possibleOwners.filter(node, node != item)[1]}} -MigrationType Live"
- settle
- expect: >-
    !(item in vms[vm].config.possibleOwners) || vms[vm].config.possibleOwners.filter(node, node != item).size() <= 1
    || vms[vm].online && vms[vm].owner == vms[vm].config.possibleOwners.filter(node, node != item)[1]
  fail: >-
    {{vm}} was started on {{item}}, and could not be live migrated to {{vms[vm].config.possibleOwners.filter(node, node != item)[1]}}{{!vms[vm].features.all(feature,
    feature in hosts[vms[vm].config.possibleOwners.filter(node, node != item)[1]].features)
    ? ', because it used processor features that this host lacks' : ''}}.

- if: "item in vms[vm].config.possibleOwners && vms[vm].config.possibleOwners.filter(node, node != item).size() > 2"
  run: "Move-ClusterVirtualMachineRole -Name {{vm}} -Cluster {{nodes[vms[vm].owner].cluster}} -Node {{vms[vm].config.possibleOwners.filter(node, node != item)[2]}} -MigrationType Live"
- settle
- expect: >-
    !(item in vms[vm].config.possibleOwners) || vms[vm].config.possibleOwners.filter(node, node != item).size() <= 2
    || vms[vm].online && vms[vm].owner == vms[vm].config.possibleOwners.filter(node, node != item)[2]
  fail: >-
    {{vm}} was started on {{item}}, and could not be live migrated to {{vms[vm].config.possibleOwners.filter(node, node != item)[2]}}{{!vms[vm].features.all(feature,
    feature in hosts[vms[vm].config.possibleOwners.filter(node, node != item)[2]].features)
    ? ', because it used processor features that this host lacks' : ''}}.

- if: "item in vms[vm].config.possibleOwners && vms[vm].config.possibleOwners.filter(node, node != item).size() > 3"
  run: "Move-ClusterVirtualMachineRole -Name {{vm}} -Cluster {{nodes[vms[vm].owner].cluster}} -Node {{vms[vm].config.possibleOwners.filter(node, node != item)[3]}} -MigrationType Live"
- settle
- expect: >-
    !(item in vms[vm].config.possibleOwners) || vms[vm].config.possibleOwners.filter(node, node != item).size() <= 3
    || vms[vm].online && vms[vm].owner == vms[vm].config.possibleOwners.filter(node, node != item)[3]
  fail: >-
    {{vm}} was started on {{item}}, and could not be live migrated to {{vms[vm].config.possibleOwners.filter(node, node != item)[3]}}{{!vms[vm].features.all(feature,
    feature in hosts[vms[vm].config.possibleOwners.filter(node, node != item)[3]].features)
    ? ', because it used processor features that this host lacks' : ''}}.
