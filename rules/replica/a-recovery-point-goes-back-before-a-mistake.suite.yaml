rule: HR-051
reports:
  - case: four points
    needs: { siteDisaster: yes }
    have: { recoveryPoints: 4 }
    says: '4 hourly recovery points go'
  - case: one point
    needs: { siteDisaster: yes }
    have: { recoveryPoints: 1 }
    says: 'hourly recovery point goes'
  - case: as many as it keeps
    needs: { siteDisaster: yes }
    have: { recoveryPoints: 24 }
silent:
  - case: more than it keeps
    needs: { siteDisaster: yes }
    have: { recoveryPoints: 25 }
  - case: none
    needs: { siteDisaster: yes }
    have: { recoveryPoints: 0 }
  - case: no disaster
    needs: { plannedHostMaintenance: yes }
    have: { recoveryPoints: 4 }
  - case: more than Windows Server 2012 keeps
    needs: { siteDisaster: yes }
    have: { windows: 2012, recoveryPoints: 17 }
