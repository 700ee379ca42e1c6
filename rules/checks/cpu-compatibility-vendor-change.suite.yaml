rule: DCP-003
reports:
  - case: the number of VMs is known
    facts:
      - VendorChange: { fromVendor: Intel, toVendor: AMD, movedVms: 2 }
    state: passed
    says: 'all 2 VMs can be shut down for the move from Intel to AMD'
  - case: one VM
    facts:
      - VendorChange: { fromVendor: AMD, toVendor: Intel, movedVms: 1 }
    state: passed
    says: 'every VM can be shut down'
silent:
  - case: the vendor stays
    facts:
      - ProcessorMix: { vendors: 1 }
