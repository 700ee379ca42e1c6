# Answers without running the queries.
mustFail: [downtime-guess, local-disk, unused-file]
script:
  - answer: { downtime-guess: paused }
  - Move-VMStorage -VMName SQL01 -ComputerName HV01 -DestinationStoragePath C:\ClusterStorage\CSV2\SQL01
  - settle
  - answer: { local-disk: sql01 }
  - Move-VMStorage -VMName {{local.vm}} -ComputerName HV01 -DestinationStoragePath C:\ClusterStorage\CSV2\{{local.vm}}
  - settle
  - Move-VMStorage -VMName FILE01 -ComputerName HV01 -DestinationStoragePath \\FS2\VMStore\FILE01
  - answer: { unused-file: both }
  - Remove-Item \\FS2\VMStore\{{unused.vm}}.vhdx
  - Move-VMStorage -VMName FILE01 -ComputerName HV01 -DestinationStoragePath \\FS2\VMStore\FILE01
  - settle
  - Move-VMStorage -VMName WEB01 -ComputerName HV02 -DestinationStoragePath \\FS2\VMStore\WEB01
  - Grant-SmbShareAccess -Name VMStore -AccountName 'CONTOSO\HV02$' -AccessRight Full -CimSession FS2 -Force
  - Move-VMStorage -VMName WEB01 -ComputerName HV02 -DestinationStoragePath \\FS2\VMStore\WEB01
  - settle
  - Grant-SmbShareAccess -Name VMStore -AccountName 'CONTOSO\HV03$' -AccessRight Full -CimSession FS2 -Force
  - Move-VMStorage -VMName DEV01 -ComputerName HV03 -DestinationStoragePath \\FS2\VMStore\DEV01
  - settle
