title: A new volume cannot be created on {{cluster}}
object: storageNode
tickets:
  - from: Operations
    text: >-
      We need a 2 TB volume named {{newVolume}} on {{cluster}}, but `New-Volume` fails. According to our capacity plan, it fits with room
      to spare. Please find out what is wrong and create it.
  - from: Capacity planning
    text: >-
      We approved a 2 TB volume, {{newVolume}}, because {{cluster}} was sized for it. Operations could not create it and is
      asking for more hardware. Please create it with what we have.
  - from: Application support
    text: >-
      Our project is waiting for the 2 TB volume {{newVolume}} on {{cluster}}. The request was approved, but came back with the note that
      the volume could not be created. Please provide it as ordered.
permitted: >-
  You may change the pool, its drives and its CSVs. Only the data of existing VMs has to be kept.
finish:
  - New-Volume -StoragePoolFriendlyName '{{pool}}' -FriendlyName {{newVolume}} -FileSystem CSVFS_ReFS -Size 2TB -CimSession {{cluster}}
acceptance:
  - title: "{{newVolume}} is a Cluster Shared Volume of 2 TB, as a {{resiliency}} with fixed provisioning."
    script:
      - { expect: "csvs.exists(d, d.matches('(?i)^{{newVolume}}$') && csvs[d].csv)", fail: "There is no CSV named {{newVolume}}." }
    condition: >-
      virtualDisks.exists(d, d.matches('(?i)^{{newVolume}}$') && virtualDisks[d].resiliency == '{{resiliency}}'
      && virtualDisks[d].footprint >= gib(2000 * {{copies}}))
    fail: "{{newVolume}} does not have the requested size, resiliency or provisioning type."
  - title: With {{newVolume}}, the pool still has 1 TB per server available for repairs.
    script:
      - { expect: "virtualDisks.exists(d, d.matches('(?i)^{{newVolume}}$'))", fail: "{{newVolume}} does not exist." }
    condition: "pool.free - gib(1024 * size(pool.retired)) >= pool.reserve"
    fail: Less than 1 TB per server is available for repairs.
  - title: All VMs that were running are still running.
    condition: "at('start').vms.all(v, !at('start').vms[v].online || (v in vms && vms[v].online))"
    fail: "Not running: {{at('start').vms.filter(v, at('start').vms[v].online && !(v in vms && vms[v].online))}}."
guards:
  - id: no-downtime
    rule: Do not interrupt any VM.
    never: outage
    effect: -15
healthExceptions:
  - { fact: volume, of: "{{scratchVolume}}" }
