title: The Cluster service was left stopped
topic: failover-clustering
symptom: node-stays-empty
age: [1h, 4h]
setup:
  - Stop-ClusterNode {{host}}
evidence:
  - query: Get-Service ClusSvc -ComputerName {{host}}
    shows: Stopped
    text: The Cluster service is not running on {{host}}.
    look: A node takes VMs only while it takes part in the cluster. Look at the Windows services on {{host}}.
  - query: Get-ClusterLog -Node {{host}} -Cluster {{cluster}} | Select-String 1063
    shows: The Cluster service was stopped
    text: The cluster log has event 1063, an orderly stop.
repair:
  - Start-ClusterNode {{host}} -Cluster {{cluster}}
alternatives:
  - name: Start the service on the node
    script: ["Invoke-Command {{host}} { Start-Service ClusSvc }"]
  - name: Restart the node
    script: ["Restart-Computer {{host}} -Force"]
  - name: Evict the node and add it again
    script:
      - Remove-ClusterNode {{host}} -Force
      - Clear-ClusterNode {{host}} -Force
      - Add-ClusterNode {{host}}
explanation: The Cluster service on {{host}} was stopped for the maintenance and never started again. Windows restarts the service only after a failure or a reboot.
prevention: End each maintenance by checking that Get-ClusterNode shows every node as Up.
