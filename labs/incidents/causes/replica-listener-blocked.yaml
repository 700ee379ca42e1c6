title: The firewall blocks the Replica listener
topic: hyper-v-replica
symptom: replication-critical
age: [1h, 3h]
setup:
  - Disable-NetFirewallRule -DisplayName 'Hyper-V Replica {{protocol}} Listener (TCP-In)' -CimSession {{replicaHost}}
evidence:
  - query: Get-WinEvent -ComputerName {{host}} -FilterHashtable @{LogName='Microsoft-Windows-Hyper-V-VMMS-Admin'; Id=32022} | Format-List Message
    shows: '0x00002EE2'
    text: Event 32022 reports a timeout.
  - query: Test-NetConnection {{replicaHost}} -Port {{port}}
    shows: 'TcpTestSucceeded : False'
    text: '{{replicaHost}} answers a ping, but not on port {{port}}.'
  - query: Get-NetFirewallRule -DisplayName 'Hyper-V Replica {{protocol}} Listener (TCP-In)' -CimSession {{replicaHost}} | Format-Table DisplayName, Enabled
    shows: 'False'
    text: 'Enabled is False: the inbound firewall rule for the Replica listener is disabled on {{replicaHost}}.'
    look: To replicate, {{host}} opens a network connection to {{replicaHost}}. Look at what {{replicaHost}} lets in.
repairHint: Enable the firewall rule on the Replica server. Then resume replication for each VM.
repair:
  - Enable-NetFirewallRule -DisplayName 'Hyper-V Replica {{protocol}} Listener (TCP-In)' -CimSession {{replicaHost}}
alternatives:
  - name: Set the rule
    script:
      - Set-NetFirewallRule -DisplayName 'Hyper-V Replica {{protocol}} Listener (TCP-In)' -CimSession {{replicaHost}} -Enabled True
  - name: Enable the rule group in a remote session
    script:
      - Invoke-Command {{replicaHost}} { Enable-NetFirewallRule -DisplayGroup 'Hyper-V Replica {{protocol}}' }
  - name: Enable the rule and resynchronize
    finish: false
    script:
      - Enable-NetFirewallRule -DisplayName 'Hyper-V Replica {{protocol}} Listener (TCP-In)' -CimSession {{replicaHost}}
      - Get-VMReplication -ComputerName {{primaryHosts}} | Resume-VMReplication -Resynchronize
  - name: Create a rule for the primary servers only
    script:
      - $sources = Get-VMHost {{primaryHosts}} | ForEach-Object { (Resolve-DnsName $_.Name).IPAddress }
      - New-NetFirewallRule -DisplayName Replica -Protocol TCP -LocalPort {{port}} -RemoteAddress $sources -CimSession {{replicaHost}}
workarounds:
  - name: Enable every firewall rule
    script:
      - Get-NetFirewallRule -CimSession {{replicaHost}} | Enable-NetFirewallRule
  - name: Reset the statistics
    script:
      - Get-VMReplication -ComputerName {{primaryHosts}} | Reset-VMReplicationStatistics
  - name: Remove replication
    script:
      - Remove-VMReplication {{vm}} -ComputerName {{host}}
      - Remove-VMReplication {{vm}} -ComputerName {{replicaHost}}
  - name: Resume only one VM
    finish: false
    script:
      - Enable-NetFirewallRule -DisplayName 'Hyper-V Replica {{protocol}} Listener (TCP-In)' -CimSession {{replicaHost}}
      - Resume-VMReplication {{vm}} -ComputerName {{host}}
explanation: >-
  The firewall rule for the Hyper-V Replica {{protocol}} listener was disabled on {{replicaHost}}. Connections to port {{port}} timed
  out, so replication stopped for every VM.
prevention: >-
  Include the listener rule in the firewall baseline of Replica servers, and run Test-VMReplicationConnection after firewall changes.
lab: recover-at-a-second-site
