rule: DRP-021
reports:
  - case: only the WAN link is stated
    facts:
      - AssumedAzureLink: { wanBitsPerSecond: 10Gbit/s }
    state: passed
    says: 'the upload to Azure has 10 Gbit/s'
silent:
  - case: no link is stated
    facts:
      - AssumedAzureLink: { wanBitsPerSecond: 0 }
