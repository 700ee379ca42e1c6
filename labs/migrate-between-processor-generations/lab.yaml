format: faultline/lab/1
id: migrate-between-processor-generations
revision: 6
title: Live migrate between processor generations
about: "Find out why a VM cannot move to a host with an older processor, and enable processor compatibility mode. Then use Compare-VM to test other VMs before you move them."
language: en
minutes: 15
level: 2
concepts: [cpu.features, cpu.mode-off]
blueprint: blueprint.yaml
windows: 2025
modes: [guided, assisted, challenge, exam]
interactiveConsole: true
simplifiedMap: true

# The processor generations, and which VM is connected to the switch that only HV03 has.
params:
  gen:
    pick:
      - { old: Skylake, new: Ice Lake }
      - { old: Cascade Lake, new: Sapphire Rapids }
      - { old: Broadwell, new: Cascade Lake }
  stuck:
    pick:
      - { vm: CRM01, crm: Setup, file: Production, answer: crm-switch }
      - { vm: FILE01, crm: Production, file: Setup, answer: file-switch }
set:
  "cluster.nodes.HV01.cpu": "{{gen.old}}"
  "cluster.nodes.HV02.cpu": "{{gen.old}}"
  "cluster.nodes.HV03.cpu": "{{gen.new}}"
  "vms.CRM01.switch": "{{stuck.crm}}"
  "vms.FILE01.switch": "{{stuck.file}}"

steps:
  - { id: try, text: text/10-try.md }
  - { id: diagnose, text: text/20-diagnose.md, needs: [try] }
  - { id: mode, text: text/30-mode.md, needs: [diagnose], countsFrom: try }
  - { id: compare, text: text/40-compare.md, needs: [mode] }
  - { id: switch, text: text/50-switch.md, needs: [compare], countsFrom: try }

checks:
  - id: to-newer
    step: try
    points: 8
    happened: { event: LiveMigrationCompleted, where: "vm == 'APP01' && to == 'HV03'" }
    pass: "APP01 moved to HV03. The blackout lasted {{seen.blackoutMillis}} ms."
    fail: "APP01 has not live migrated to HV03. It is on {{vms['APP01'].owner}}."
    why: "HV03 has all the processor features of HV01."
    read: https://learn.microsoft.com/windows-server/virtualization/hyper-v/manage/processor-compatibility-mode-hyper-v
    ledger: [cpu.features]

  - id: to-older-guess
    step: try
    points: 0
    needs: [to-older-tried]
    answer:
      kind: choice
      ask: "WEB01 was started on HV03. What happens when you live migrate it to HV01?"
      options:
        - { id: moves, text: "It moves and keeps running" }
        - { id: restarts, text: "It moves and restarts on HV01" }
        - { id: stays, text: "It stays on HV03 and keeps running" }
        - { id: stops, text: "It stays on HV03 and turns off" }
      lockBefore:
        - { event: CommandRefused, where: "'ProcessorNotCompatible' in refusals" }
        - { event: VmShutdownBegan, where: "vm == 'WEB01'" }
    truth: "'stays'"
    pass: "The migration failed, and WEB01 kept running on HV03."
    fail: "You answered “{{answer}}”. The migration failed, and WEB01 kept running on HV03."
    why: "Hyper-V compares the processors before it copies any memory."
    ledger: [cpu.features]

  - id: to-older-tried
    step: try
    points: 5
    happened: { event: CommandRefused, where: "subject == 'WEB01' && 'ProcessorNotCompatible' in refusals" }
    lapsesIf: "vms['WEB01'].compatibility != 'Off'"
    pass: "The migration of WEB01 failed with event 21502."
    fail: "WEB01 is {{vms['WEB01'].state}} on {{vms['WEB01'].owner}}. Try to live migrate it to HV01."
    why: "A running VM can move only to a host that has all the processor features that it uses."
    read: https://learn.microsoft.com/troubleshoot/windows-server/virtualization/troubleshoot-live-migration-issues
    ledger: [cpu.features]

  - id: cause
    step: diagnose
    points: 10
    needs: [to-older-tried]
    answer:
      kind: choice
      ask: "Which remedy does event 21502 give for WEB01?"
      options:
        - { id: memory, text: "Update the firmware of the older host" }
        - { id: count, text: "Give WEB01 fewer virtual processors" }
        - { id: features, text: "Change a setting of WEB01 that limits its processor features" }
        - { id: file, text: "Upgrade the configuration version of WEB01" }
      tries: 2
    truth: "'features'"
    pass: "WEB01 was started on HV03, so it uses the features of the newer processor until a setting limits them."
    fail: "You answered “{{answer}}”. Read the message of event 21502 in the System log of HV03."
    why: "Event 21502 reports every failed live migration of a role. Only its message tells the causes apart."
    read: https://learn.microsoft.com/troubleshoot/windows-server/virtualization/troubleshoot-live-migration-issues
    ledger: [cpu.features]

  - id: mode-on
    step: mode
    points: 22
    now: "vms['WEB01'].compatibility != 'Off' && vms['WEB01'].heartbeat"
    lasts:
      condition: "vms['WEB01'].compatibility != 'Off'"
      fail: "The compatibility mode of WEB01 is {{vms['WEB01'].compatibility}}."
    pass: "WEB01 runs in processor compatibility mode."
    fail: "WEB01 is {{vms['WEB01'].state}}, and its compatibility mode is {{vms['WEB01'].compatibility}}."
    why: "In compatibility mode, a VM can live migrate to an older processor, wherever it was started."
    read: https://learn.microsoft.com/windows-server/virtualization/hyper-v/manage/processor-compatibility-mode-hyper-v
    ledger: [cpu.mode-off]

  - id: to-older
    step: mode
    points: 15
    needs: [mode-on]
    happened: { event: LiveMigrationCompleted, where: "vm == 'WEB01' && to == 'HV01'" }
    pass: "WEB01 moved to HV01. The blackout lasted {{seen.blackoutMillis}} ms."
    fail: "WEB01 has not live migrated to HV01. It is on {{vms['WEB01'].owner}}."
    why: "A live migration proves that the setting works before a drain depends on it."
    read: https://learn.microsoft.com/powershell/module/failoverclusters/move-clustervirtualmachinerole
    ledger: [cpu.features]

  - id: blocked-vm
    step: compare
    points: 15
    answer:
      kind: choice
      ask: "What does Compare-VM report for a move to HV01?"
      options:
        - { id: crm-processor, text: "CRM01 uses processor features that the older host does not have" }
        - { id: crm-switch, text: "CRM01 uses a virtual switch that HV01 does not have" }
        - { id: file-processor, text: "FILE01 uses processor features that the older host does not have" }
        - { id: file-switch, text: "FILE01 uses a virtual switch that HV01 does not have" }
      tries: 2
    truth: "stuck.answer"
    pass: "{{stuck.vm}} was set up on the switch Setup, which only HV03 has."
    fail: "You answered “{{answer}}”. Read the Incompatibilities in the reports of both VMs."
    why: "Compare-VM finds what would block a migration, without moving the VM."
    read: https://learn.microsoft.com/powershell/module/hyper-v/compare-vm

  - id: reconnected
    step: switch
    points: 15
    now: "vms[stuck.vm].config.switchName == 'Production'"
    pass: "{{stuck.vm}} is connected to Production."
    fail: "The virtual switch of {{stuck.vm}} is '{{vms[stuck.vm].config.switchName}}'."
    why: "The destination of a live migration needs a virtual switch with the same name."
    read: https://learn.microsoft.com/powershell/module/hyper-v/connect-vmnetworkadapter

  - id: shop-moved
    step: switch
    points: 10
    happened: { event: LiveMigrationCompleted, where: "vm == 'SHOP01' && to == 'HV02'" }
    while: "vms['SHOP01'].compatibility != 'Off'"
    lasts:
      condition: "vms['SHOP01'].compatibility != 'Off'"
      fail: "The compatibility mode of SHOP01 is {{vms['SHOP01'].compatibility}}."
    pass: "SHOP01 moved to HV02 in processor compatibility mode."
    fail: "SHOP01 is {{vms['SHOP01'].state}} on {{vms['SHOP01'].owner}}, and its compatibility mode is {{vms['SHOP01'].compatibility}}."
    why: "Without processor compatibility mode, a VM that was started on HV03 cannot leave it while it runs."
    read: https://learn.microsoft.com/windows-server/virtualization/hyper-v/manage/processor-compatibility-mode-hyper-v

guards:
  - id: no-outage
    rule: Keep every VM online, except WEB01 and SHOP01.
    never: outage
    except: [{ of: [WEB01, SHOP01] }]
    effect: -15
  - id: clean-shutdown
    rule: Shut these two down instead of turning them off.
    never: { event: VmTurnedOff, where: "byLearner && reason == 'Operator' && vm in ['WEB01', 'SHOP01']" }
    fail: "At {{seen.at}}, {{seen.vm}} was turned off, which is like pulling its plug."
    effect: -5

hints:
  try:
    - { task: to-newer, after: { minutes: 3 }, cost: 2, text: "Run `Move-ClusterVirtualMachineRole` with the VM as `-Name` and the destination as `-Node`." }
    - { task: to-older-tried, after: { minutes: 3 }, cost: 2, text: "Use the same cmdlet as for APP01. A failed attempt also completes this task." }
  diagnose:
    - { after: { minutes: 3 }, cost: 2, text: "Run `Get-WinEvent -ComputerName HV03 -LogName System -MaxEvents 5 | Format-List Id, Message`." }
  mode:
    - { task: mode-on, after: { minutes: 3 }, cost: 3, text: "Shut down WEB01, run `Set-VMProcessor` with `-CompatibilityForMigrationEnabled $true`, and start WEB01 on HV03 again." }
  compare:
    - { after: { minutes: 3 }, cost: 3, text: "Run `(Compare-VM -Name CRM01 -ComputerName HV03 -DestinationHost HV01).Incompatibilities`, and the same for FILE01." }
  switch:
    - { task: reconnected, after: { minutes: 3 }, cost: 3, text: "`Connect-VMNetworkAdapter` with `-SwitchName` connects a running VM to another virtual switch." }
    - { task: shop-moved, after: { minutes: 3 }, cost: 3, text: "SHOP01 needs the same setting as WEB01, which you can change only while it is off." }

equallyValid:
  - { step: switch, choice: undo Move-ClusterVirtualMachineRole, why: "The migration is only a test, and the VM may return to HV03." }

healthExceptions:
  - { fact: vm-online, of: WEB01, until: mode-on }
  - { fact: vm-online, of: SHOP01, until: shop-moved }

essential:
  - { goal: "Prepare another VM for an older processor and live migrate it by yourself.", checks: [shop-moved] }

scoring: { pass: 60, exam: [1.0, 0.8, 0.6] }
