format: faultline/scenario/1
name: A host dies at night
needs:
  unplannedHostFailure: { rpo: 0s, rto: 10m }
have:
  windows: 2022
  hosts: 2
  sharedStorage: yes
  spareMemoryForOneHost: yes
  witness: yes
  decimalDriveSizes: yes
