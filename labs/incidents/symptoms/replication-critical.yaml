title: Replication of {{vm}} has stopped
object: replicatedVm
tickets:
  - from: Monitoring
    text: >-
      The replication health of {{vm}} on {{host}} is Critical, and its replica on {{replicaHost}} is falling behind. The VM itself works.
      Please get replication going again, and check {{otherVm}} too.
  - from: Business continuity
    text: >-
      Our report shows that {{vm}} on {{host}} misses its RPO of 15 minutes: nothing new arrives on {{replicaHost}}. Yesterday's report was
      fine. {{otherVm}} has the same RPO.
  - from: Operations
    text: >-
      Our routine check found that the latest recovery point of {{vm}} on {{replicaHost}} is too old. If we lost {{host}} now, we would lose
      all changes since then. Please make sure that both {{vm}} and {{otherVm}} are protected.
permitted: >-
  You may change settings in both sites. If a server needs a certificate, the company's certification authority issues one from the
  certificate template named Machine. Do not turn off encryption, shrink a disk, or open the Replica server to all servers.
prepare:
  - Set-VMReplicationAuthorizationEntry {{authorized}} -ReplicaStorageLocation D:\ -ComputerName {{replicaHost}}
finish:
  - Get-VMReplication -ComputerName {{primaryHosts}} | Where-Object State -eq Error | Resume-VMReplication
  - +10m
acceptance:
  - title: "{{vm}} and {{otherVm}} are running and replicate to {{replicaHost}}, at most 15 minutes behind."
    forEach: "['{{vm}}', '{{otherVm}}']"
    script:
      - { expect: "item in replications", fail: "{{item}} is not replicated." }
      - { expect: "replications[item].primaryOnline", fail: "{{item}} is not running in the primary site." }
    condition: >-
      replications[item].to == '{{replicaHost}}' && replications[item].state == 'Replicating'
      && replications[item].health != 'Critical' && replications[item].wouldLose <= 960.0
    fail: "The replication state of {{item}} is {{replications[item].state}}, and its health is {{replications[item].health}}."
  - title: The replicas are complete copies.
    forEach: "['{{vm}}', '{{otherVm}}']"
    condition: "item in replications && replications[item].hasAllDisks && replications[item].state == 'Replicating'"
    fail: "The replica of {{item}} lacks data of the primary VM."
guards:
  - id: no-downtime
    rule: Do not interrupt any production VM.
    never: outage
    except: [{ of: "{{spareVm}}" }]
    effect: -15
