title: A virtual switch that exists on only one node
topic: live-migration
symptom: drain-fails
variants: [{ extra: New Virtual Switch }, { extra: vSwitch2 }]
setup:
  - New-VMSwitch '{{extra}}' -ComputerName {{host}} -NetAdapterName {{spareAdapter}} -AllowManagementOS $false
  - Connect-VMNetworkAdapter -VMName {{vm}} -ComputerName {{host}} -SwitchName '{{extra}}'
evidence:
  - query: Get-VMNetworkAdapter -VMName {{vm}} -ComputerName {{host}}
    shows: "{{extra}}"
    text: '{{vm}} is not connected to {{switch}}, as the other VMs are. A live migration needs a switch with the same name on the destination.'
    look: A VM can move only if the other node offers everything that it uses. Look at how {{vm}} is connected to the network.
  - query: Get-VMSwitch -ComputerName {{nodes}} | Format-Table ComputerName, Name
    shows: "{{extra}}"
    text: Only {{host}} has its switch.
repairHint: Connect the VM to the virtual switch that all nodes have, and drain the node again.
repair:
  - Connect-VMNetworkAdapter -VMName {{vm}} -ComputerName {{host}} -SwitchName {{switch}}
alternatives:
  - name: Create the switch on the other nodes
    script: ["Invoke-Command {{others}} { New-VMSwitch '{{extra}}' -NetAdapterName {{spareAdapter}} }"]
  - name: Reconnect the VM and remove the extra switch
    script:
      - Connect-VMNetworkAdapter -VMName {{vm}} -ComputerName {{host}} -SwitchName {{switch}}
      - Remove-VMSwitch '{{extra}}' -ComputerName {{host}} -Force
workarounds:
  - name: Disconnect the VM
    script: ["Disconnect-VMNetworkAdapter -VMName {{vm}} -ComputerName {{host}}"]
healthExceptions:
  - { fact: host-network, of: "{{host}}" }
explanation: "{{vm}} was connected to the switch '{{extra}}', which only {{host}} has. Live migration needs a switch with the same name on the destination."
prevention: Create virtual switches on all nodes with one script, and run Test-Cluster afterward.
lab: migrate-between-processor-generations
