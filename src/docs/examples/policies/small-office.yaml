format: faultline/policy/1
name: Small office
spareHosts: N+1
headroomPercent: 10%
requireSupportedWindows: yes
forbiddenArchitectures: [stretchCluster, campusCluster]
needs:
  unplannedHostFailure: { rpo: 15m, rto: 1h }
