package io.faultline.audit;

/// Checks that a passing design says so if its figures hold only while two uses of a link or a volume are kept apart.
record SeparationAudit(Customer customer, Design design, Findings.Scope scope) {
    void run() {
        if (design.uses("BACKUP")
                && design.usesSecondSite()
                && design.known("backupLink").isEmpty()
                && design.known("betweenSites").isPresent()) {
            scope.require("backups on the replication link", design.hasLimit("DBK-007"));
        }
        if (!design.uses("STORAGE_REPLICA") || design.isStretched()) {
            return;
        }
        if (!customer.vms().stream().allMatch(design.vmsAtSecondSite())) {
            scope.require("unprotected VMs on replicated volumes", design.hasLimit("DST-023"));
        } else if (customer.knows("vmStorage") && !design.hasLimit("DST-023")) {
            double volumes =
                    BillAudit.sharedVolumes(design).mapToDouble(BillAudit::size).sum();
            // A volume of unknown size is simulated larger than it is planned.
            double planned = customer.source() == Customer.Source.TOTALS
                    ? volumes
                    : Demand.ofAll(customer).disks() / new CapacityAudit(customer, design, scope).newHardwareShare();
            design.known("secondSiteStorage")
                    .ifPresent(size -> scope.atLeast("whole volumes", size, Math.min(volumes, planned)));
        }
    }
}
