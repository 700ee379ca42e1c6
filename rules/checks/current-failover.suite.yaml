rule: DCS-001
reports:
  - case: one host
    facts:
      - HostFailover: { hosts: 1 }
    state: failed
  - case: standalone hosts
    facts:
      - HostFailover: { hosts: 2, clustered: no, sharedDisks: yes }
    state: failed
  - case: a cluster on local disks
    facts:
      - HostFailover: { hosts: 2, clustered: yes, sharedDisks: no }
    state: failed
  - case: one host with replicas
    facts:
      - HostFailover: { hosts: 1, clustered: unknown, sharedDisks: unknown, replicated: yes }
    state: warning
  - case: standalone hosts with replicas
    facts:
      - HostFailover: { hosts: 2, clustered: no, sharedDisks: yes, replicated: yes }
    state: warning
  - case: local disks with replicas
    facts:
      - HostFailover: { hosts: 2, clustered: yes, sharedDisks: no, replicated: yes }
    state: warning
silent:
  - case: a cluster on shared storage
    facts:
      - HostFailover: { hosts: 2, clustered: yes, sharedDisks: yes, replicated: yes }
  - case: nothing is known
    facts:
      - HostFailover: { hosts: 0, clustered: unknown, sharedDisks: unknown }
