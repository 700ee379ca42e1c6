# Leaves the virtual hard disk of SQL01 on the old volume.
mustFail: [downtime-guess, sql-moved]
script:
  - answer: { downtime-guess: slower }
  - Move-VMStorage -VMName SQL01 -ComputerName HV01 -VirtualMachinePath C:\ClusterStorage\CSV2\SQL01
  - settle
  - answer: { local-disk: "{{local.answer}}" }
  - Move-VMStorage -VMName {{local.vm}} -ComputerName HV01 -DestinationStoragePath C:\ClusterStorage\CSV2\{{local.vm}}
  - settle
  - Move-VMStorage -VMName FILE01 -ComputerName HV01 -DestinationStoragePath \\FS2\VMStore\FILE01
  - answer: { unused-file: "{{unused.answer}}" }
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
