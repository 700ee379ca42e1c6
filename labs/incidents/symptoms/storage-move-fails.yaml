title: The storage of {{vm}} will not move
object: movedVm
tickets:
  - from: Storage team
    text: >-
      We are moving VMs to \\{{fileServer}}\{{share}} with `Move-VMStorage` from ADMIN01. The move of {{vm}} on {{host}} fails at once. Please move
      it while it runs. More VMs of that host will follow.
  - from: Operations
    text: >-
      Our script on ADMIN01 could not move the storage of {{vm}} on {{host}} to \\{{fileServer}}\{{share}}. A trial last week worked. Please
      complete the move without downtime, and make sure that the script works next time.
  - from: Change management
    text: >-
      The change that moves the files of {{vm}} to \\{{fileServer}}\{{share}} is overdue, and other VMs are waiting behind it. This step
      fails on ADMIN01: `Move-VMStorage {{vm}} -ComputerName {{host}} -DestinationStoragePath \\{{fileServer}}\{{share}}\{{vm}}`
permitted: >-
  You may change the hosts, the domain and the file server. Only the data of existing VMs has to be kept.
prepare:
  - >-
    foreach ($name in {{allHosts}}) {
    Set-ADComputer $name -Add @{'msDS-AllowedToDelegateTo' = 'cifs/{{fileServer}}', 'cifs/{{fileServer}}.contoso.com'};
    Get-ADComputer $name | Set-ADAccountControl -TrustedToAuthForDelegation $true }
  - +20m
script:
  - Move-VMStorage {{vm}} -ComputerName {{host}} -DestinationStoragePath \\{{fileServer}}\{{share}}\{{vm}}
finish:
  - Move-VMStorage {{vm}} -ComputerName {{host}} -DestinationStoragePath \\{{fileServer}}\{{share}}\{{vm}}
  - settle
acceptance:
  - title: '{{vm}} is running, with its configuration and disks on \\{{fileServer}}\{{share}}.'
    script:
      - { expect: "'{{vm}}' in vms && vms['{{vm}}'].online", fail: "{{vm}} is not running." }
    condition: "vms['{{vm}}'].volume == '{{share}}' && vms['{{vm}}'].config.diskVolumes == ['{{share}}']"
    fail: "The configuration of {{vm}} is on {{vms['{{vm}}'].volume}}, and its disks are on {{vms['{{vm}}'].config.diskVolumes}}."
  - title: From ADMIN01, another VM of {{host}} can be moved to the share.
    script:
      - Exit-PSSession
      - logoff
      - New-VHD C:\NextMove.vhdx -Fixed -SizeBytes 60GB -ComputerName {{host}}
      - New-VM NextMove -ComputerName {{host}} -VHDPath C:\NextMove.vhdx
      - Move-VMStorage NextMove -ComputerName {{host}} -DestinationStoragePath \\{{fileServer}}\{{share}}\NextMove
      - settle
    condition: "vms.exists(v, v == 'NextMove' && vms[v].volume == '{{share}}')"
    fail: A simulated move of a 60 GB VM failed.
guards:
  - id: no-downtime
    rule: Do not interrupt any VM.
    never: outage
    effect: -15
