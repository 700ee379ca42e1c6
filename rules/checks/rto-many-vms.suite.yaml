rule: DTG-005
reports:
  - case: not specified
    facts:
      - DowntimeEstimate: { restartsVms: yes }
    state: not checked
    says: 'it needs the number of VMs'
  - case: Azure starts the VMs
    facts:
      - DowntimeEstimate: { restartsVms: yes, technology: AZURE_SITE_RECOVERY }
    state: not checked
    says: 'a test failover'
silent:
  - case: specified
    facts:
      - DowntimeEstimate: { restartsVms: yes, vmsPerHost: 100 }
