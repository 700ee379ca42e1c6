title: Too little free memory on the destination
topic: live-migration
symptom: drain-fails
setup:
  - Get-VM {{testPrefix}}* -ComputerName {{others}} | Stop-VM
  - settle
  - Get-VM {{testPrefix}}* -ComputerName {{others}} | Set-VMMemory -StartupBytes 30GB
  - Get-VM {{testPrefix}}* -ComputerName {{others}} | Start-VM
evidence:
  - query: Get-WinEvent -ComputerName {{host}} -FilterHashtable @{LogName='System'; Id=21502} -MaxEvents 3 | Format-List Id, Message
    shows: Insufficient system resources
    text: >-
      In event 21502, this means that no other node has the 16 GB of free memory that {{vm}} needs. Each node has 64 GB.
      Get-VM -ComputerName {{others}} shows which VMs use it.
  - query: Get-VM -ComputerName {{others}} | Format-Table ComputerName, Name, State, @{Name='MemoryGB'; Expression={$_.MemoryAssigned / 1GB}}
    shows: Running 30
    text: Add up the memory of each node. With 30 GB for one {{testPrefix}} VM, more than 48 of its 64 GB are in use, so less than the 16 GB of {{vm}} is free.
    look: The System log of {{host}} says why a migration failed. Then compare what {{vm}} needs with what the other nodes already run.
repairHint: Free up memory on another node by shutting down a VM that the ticket does not need. Then drain the node again.
repair:
  - Get-VM {{testPrefix}}* -ComputerName {{others}} | Stop-VM
alternatives:
  - name: Resize the running test VMs
    script: ["Get-VM {{testPrefix}}* -ComputerName {{others}} | Set-VMMemory -StartupBytes 4GB"]
  - name: Resize the test VMs of one node
    script:
      - Get-VM {{testPrefix}}* -ComputerName {{other}} | Stop-VM
      - Get-VM {{testPrefix}}* -ComputerName {{other}} | Set-VMMemory -StartupBytes 2GB
      - Get-VM {{testPrefix}}* -ComputerName {{other}} | Start-VM
  - name: Take the test roles offline
    script: ["Get-ClusterGroup {{testPrefix}}* | Stop-ClusterGroup"]
  - name: Save the test VMs
    script:
      - Get-VM {{testPrefix}}* -ComputerName {{others}} | Save-VM
  - name: Give the test VMs Dynamic Memory
    script:
      - Get-VM {{testPrefix}}* -ComputerName {{others}} | Stop-VM
      - Get-VM {{testPrefix}}* -ComputerName {{others}} | Set-VMMemory -DynamicMemoryEnabled $true -MinimumBytes 1GB -StartupBytes 2GB -MaximumBytes 8GB
      - Get-VM {{testPrefix}}* -ComputerName {{others}} | Start-VM
workarounds:
  - name: Shrink the production VM
    script:
      - Stop-VM {{vm}} -ComputerName {{host}}
      - Set-VMMemory {{vm}} -ComputerName {{host}} -StartupBytes 1GB
      - Start-ClusterGroup {{vm}}
explanation: Memory that the cluster needs for maintenance had been given to {{testPrefix}} VMs. The small VMs of {{host}} still fit elsewhere, but no node had 16 GB free for {{vm}}.
prevention: Keep enough free memory for the VMs of one node, and check it before you enlarge a VM.
lab: patch-a-host-without-downtime
