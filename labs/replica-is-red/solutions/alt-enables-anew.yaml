# Enables one replication anew instead of resizing its disk.
- +2m
- answer: { why-sql: "{{who.paused == 'SQL01' ? 'paused' : who.resync == 'SQL01' ? 'resync' : who.disk == 'SQL01' ? 'disk' : 'certificate'}}" }
- answer: { why-erp: "{{who.paused == 'ERP01' ? 'paused' : who.resync == 'ERP01' ? 'resync' : who.disk == 'ERP01' ? 'disk' : 'certificate'}}" }
- answer: { why-web: "{{who.paused == 'WEB01' ? 'paused' : who.resync == 'WEB01' ? 'resync' : who.disk == 'WEB01' ? 'disk' : 'certificate'}}" }
- answer: { why-file: "{{who.paused == 'FILE01' ? 'paused' : who.resync == 'FILE01' ? 'resync' : who.disk == 'FILE01' ? 'disk' : 'certificate'}}" }
- Resume-VMReplication -VMName {{who.paused}} -ComputerName HV11
- Resume-VMReplication -VMName {{who.resync}} -ComputerName HV01 -Resynchronize
- |
  $vm = '{{who.disk}}'
  $settings = @{
    ReplicaServerName       = 'HV11'
    ReplicaServerPort       = 80
    AuthenticationType      = 'Kerberos'
    ReplicationFrequencySec = 30
  }
  'HV01', 'HV11' | ForEach-Object { Remove-VMReplication $vm -ComputerName $_ }
  Remove-VM $vm -ComputerName HV11 -Force
  Enable-VMReplication $vm @settings -ComputerName HV01
  Start-VMInitialReplication $vm -ComputerName HV01
- Repair-Fault -Certificate HV11
- Resume-VMReplication -VMName {{who.certificate}} -ComputerName HV01
- +3h
- answer: { itself: "{{who.paused}}" }
- answer: { automatic: "{{who.resync}}" }
