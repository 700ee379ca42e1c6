package io.faultline.planning.inventory;

/// The tool that wrote an inventory.
public enum InventorySource {
    RVTOOLS("RVTools"),
    LIVE_OPTICS("Live Optics"),
    AZURE_MIGRATE("Azure Migrate"),
    HYPER_V_EXPORT("Get-VM and Get-VMHost"),
    COLLECTOR("Faultline collector"),
    /// A running sandbox, exported by Faultline itself.
    SANDBOX("Faultline sandbox"),
    TABLE("VM table"),
    /// A table of no known tool whose columns show that it describes vSphere.
    VMWARE_TABLE("VM table");

    private final String title;

    InventorySource(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }

    /// Returns whether it reports all replication and write rates, so that a VM without them has none.
    public boolean isComplete() {
        return this == COLLECTOR || this == SANDBOX;
    }

    /// Returns whether the hosts run vSphere. Only the VMware workbook of Live Optics has that source.
    public boolean isVmware() {
        return this == RVTOOLS || this == LIVE_OPTICS || this == VMWARE_TABLE;
    }
}
