rule: DCU-001
reports:
  - case: at the limit
    facts:
      - DesignPolicy: { maximumVcpusPerCore: 4 }
      - CpuCapacity: { cores: 32, vcpusStated: yes, vcpusPerCore: 4 }
    state: passed
  - case: above the limit
    facts:
      - DesignPolicy: { maximumVcpusPerCore: 4 }
      - CpuCapacity: { cores: 32, vcpusStated: yes, vcpusPerCore: 4.03 }
    state: failed
    says: 'remain for 0 vCPUs'
  - case: a lower bound at the limit
    facts:
      - DesignPolicy: { maximumVcpusPerCore: 4 }
      - CpuCapacity: { cores: 32, vcpusStated: no, vcpusPerCore: 4 }
    state: not checked
  - case: a share above the limit
    facts:
      - DesignPolicy: { maximumVcpusPerCore: 4 }
      - CpuCapacity: { cores: 32, vcpusStated: yes, vcpusPerCore: 4.03, estimatedVcpusPerCore: 4.03 }
    state: failed
    says: 'an estimated'
  - case: a lower bound above the limit
    facts:
      - DesignPolicy: { maximumVcpusPerCore: 4 }
      - CpuCapacity: { cores: 32, vcpusStated: no, vcpusPerCore: 4.03 }
    state: failed
  - case: usual hosts suffice
    facts:
      - DesignPolicy: {}
      - CpuCapacity: { coresForVcpus: 32, plannedHostCores: 32 }
    state: not checked
    says: 'need 32 per host'
  - case: usual hosts do not suffice
    facts:
      - DesignPolicy: {}
      - CpuCapacity: { coresForVcpus: 33, plannedHostCores: 32 }
    state: question
  - case: usual VMs fit
    facts:
      - DesignPolicy: {}
      - CpuCapacity: { cores: 8, vcpuLimit: 32, plannedVcpus: 32 }
    state: not checked
    says: 'up to 32'
  - case: usual VMs do not fit
    facts:
      - DesignPolicy: {}
      - CpuCapacity: { cores: 8, vcpuLimit: 32, plannedVcpus: 34 }
    state: question
