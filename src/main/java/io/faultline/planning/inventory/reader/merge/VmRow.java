package io.faultline.planning.inventory.reader.merge;

import io.faultline.planning.inventory.InventoryVm;

/// A row that describes a VM or one of its devices.
///
/// @param id the VM ID, with its vCenter Server if the table has one; empty if the row has no ID
/// @param disk the cells that name its disk; empty if there are none
/// @param hasState false if the cell for the power state is empty
public record VmRow(InventoryVm vm, String id, String disk, boolean hasState, Table table) {

    /// The table to which a row belongs.
    ///
    /// @param storageHeading the heading of the provisioned storage, in lower case
    /// @param history whether its rows are measurements or snapshots
    public record Table(String label, String storageHeading, boolean history) {}
}
