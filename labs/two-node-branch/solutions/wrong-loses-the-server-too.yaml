# Cuts the power of a server first: TILL01 fails over, and is elsewhere later.
mustFail: [open, away, alone]
script:
  - Set-ClusterQuorum -FileShareWitness '\\ROUTER\Witness'
  - answer: { room: "{{double(2 * fit.bays * 4 - 8) / 4.0}}" }
  - answer: { footprint: "{{4 * fit.gb}}" }
  - "New-StorageTier -StoragePoolFriendlyName S2D* -FriendlyName FourCopies -ResiliencySettingName Mirror -MediaType SSD -NumberOfDataCopies 4"
  - "New-Volume -StoragePoolFriendlyName S2D* -FriendlyName Tills -StorageTierFriendlyNames FourCopies -StorageTierSizes {{fit.gb}}GB"
  - Move-VMStorage -VMName TILL01 -DestinationStoragePath 'C:\ClusterStorage\Tills'
  - settle
  - answer: { guess: "{{asked == 'TILL01' ? 'runs' : 'stops'}}" }
  - "Invoke-Fault -PowerLoss {{plan.home}}"
  - +6m
  - "Repair-Fault {{plan.home}}"
  - settle
  - "Invoke-Fault -Drive {{plan.one}}"
  - +1m
  - "Invoke-Fault -Drive {{plan.two}}"
  - +1m
  - "Repair-Fault -Drive {{plan.one}},{{plan.two}}"
  - Repair-Fault -Volume Files
  - settle
  - answer: { away: "{{255 + boot - 5}}" }
  - "Invoke-Fault -PowerLoss {{plan.home}}"
  - settle
