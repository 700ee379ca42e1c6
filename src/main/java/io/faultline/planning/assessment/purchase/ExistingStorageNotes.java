package io.faultline.planning.assessment.purchase;

import io.faultline.planning.design.DesignVolume;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.StorageDemand;
import io.faultline.planning.result.bill.PurchaseNote;
import io.faultline.units.Units;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Says what the shared storage of an inventory must provide before a design can reuse it.
@NullMarked
record ExistingStorageNotes(InfrastructureDesign design) {

    private static final long GB = 1L << 30;

    List<PurchaseNote> list() {
        return Stream.concat(capacity().stream(), protocol().stream()).toList();
    }

    private Optional<PurchaseNote> capacity() {
        var demand = new StorageDemand(design);
        List<DesignVolume> volumes = design.volumes();
        // A rule reports the volumes that keep their size although growth exceeds it.
        if (demand.sharedBytes() == 0
                || demand.hasNewArray()
                || !volumes.getFirst().existing()
                || volumes.stream().anyMatch(volume -> volume.requiredBytes() > volume.sizeBytes())) {
            return Optional.empty();
        }
        long required = Math.max(
                demand.sharedBytes(),
                design.values().stated().grown(design.storage().totalBytes()));
        long existing = demand.existingSharedBytes();
        List<String> extended = volumes.stream()
                .filter(volume -> volume.sizeBytes() > volume.existingBytes())
                .map(volume -> volume.name() + " from " + Units.storage(volume.existingBytes()) + " to "
                        + Units.storage(volume.sizeBytes()))
                .toList();
        String sizes = extended.isEmpty() ? "" : " Extend " + String.join(", ", extended) + ".";
        if (required - existing >= GB) {
            String summary = "Extend the shared volumes from " + Units.storage(existing) + " to "
                    + Units.storage(required) + ".";
            return note(summary, summary + " The bill does not include this capacity." + sizes + thin());
        }
        return extended.isEmpty()
                ? Optional.empty()
                : note(
                        "Extend the volumes that are too small for their VMs.",
                        "Some volumes are too small for their VMs." + sizes
                                + " Alternatively, move disks to other volumes." + thin());
    }

    private String thin() {
        long used = design.layout().readings().usedBytes();
        return used == 0 || design.storage().totalBytes() - used < GB
                ? ""
                : " The disks count at their provisioned size. The VMs use " + Units.storage(used)
                        + " today, so dynamically expanding disks need less at first.";
    }

    /// An inventory does not record the protocol of a datastore.
    private Optional<PurchaseNote> protocol() {
        String summary = "Confirm that the existing storage offers iSCSI, Fibre Channel or SMB 3.";
        return design.layout().esxi()
                        && !design.isCurrent()
                        && design.storage().kind().isArray()
                        && !new StorageDemand(design).hasNewArray()
                ? note(
                        summary,
                        summary + " Hyper-V cannot use NFS datastores, so an array that offers only NFS must be "
                                + "replaced, which the bill does not include.")
                : Optional.empty();
    }

    private static Optional<PurchaseNote> note(String summary, String text) {
        return Optional.of(new PurchaseNote(PurchaseNote.Kind.EQUIPMENT, summary, text));
    }
}
