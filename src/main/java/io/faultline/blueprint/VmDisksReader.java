package io.faultline.blueprint;

import io.faultline.fabric.VolumeId;
import io.faultline.fabric.vm.CriticalErrorAction;
import io.faultline.fabric.vm.DataDisk;
import io.faultline.fabric.vm.DiskType;
import io.faultline.fabric.vm.DriveSlot;
import io.faultline.fabric.vm.VmDisks;
import io.faultline.source.YamlNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Reads the disks of a VM: the one that is called like it, and `dataDisks:` beside it.
final class VmDisksReader {
    private static final long DISK = 60L << 30;

    private VmDisksReader() {}

    /// @param changes bytes a second that are written anew to it
    private record More(DataDisk disk, double changes) {}

    /// @param volumes resolves the `volume` of a data disk; empty for the volume of the VM
    static VmDisks read(Fields fields, Function<YamlNode, Optional<VolumeId>> volumes) {
        VmDisks usual = VmDisks.USUAL;
        DiskType type = fields.get("diskType", n -> Fields.word(n, DiskType.class), usual.type());
        List<More> more = new ArrayList<>();
        fields.find("dataDisks")
                .map(YamlNode::list)
                .orElse(List.of())
                .forEach(node -> more.add(more(node, type, DriveSlot.scsi(more.size() + 1), volumes)));
        double own = fields.get("changeRate", n -> (double) n.bytesPerSecond(), usual.changes());
        double changes = own + more.stream().mapToDouble(More::changes).sum();
        List<DataDisk> data = more.stream()
                .map(one -> one.disk.withShare(changes > 0 ? one.changes / changes : 0))
                .toList();
        names(fields, data);
        return new VmDisks(
                fields.amount("disk", YamlNode::bytes, DISK)
                        + data.stream().mapToLong(DataDisk::bytes).sum(),
                fields.get("io", n -> (double) n.bytesPerSecond(), usual.ioBytesPerSecond()),
                type,
                fields.get("grows", YamlNode::bool, usual.grows()),
                fields.get("criticalErrorAction", n -> Fields.word(n, CriticalErrorAction.class), usual.action()),
                fields.get("criticalErrorTimeout", YamlNode::duration, usual.patience()),
                changes,
                0,
                data);
    }

    private static More more(
            YamlNode node, DiskType type, DriveSlot slot, Function<YamlNode, Optional<VolumeId>> volumes) {
        Fields fields = Fields.of(node, Optional.empty(), Keys.DATA_DISK);
        return new More(
                new DataDisk(
                        DataDisk.name(fields.name().text()),
                        fields.amount("size", YamlNode::bytes, DISK),
                        0,
                        type,
                        slot,
                        fields.own().optional("volume").flatMap(volumes).orElse(null),
                        0),
                fields.get("changeRate", n -> (double) n.bytesPerSecond(), 0.0));
    }

    private static void names(Fields fields, List<DataDisk> data) {
        List<String> taken = new ArrayList<>(List.of(DataDisk.name(fields.name().text())));
        for (DataDisk disk : data) {
            if (taken.stream().anyMatch(disk::isAt)) {
                fields.own()
                        .required("dataDisks")
                        .report("Two disks of this VM are named '" + disk.file() + "'.", "Rename one of them.");
            }
            taken.add(disk.file());
        }
    }
}
