package io.faultline.blueprint.edit;

import io.faultline.blueprint.BlueprintTree;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.DriveModel;
import io.faultline.source.Quantity;
import io.faultline.spaces.BusType;
import io.faultline.spaces.MediaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The drives of a host as groups of identical ones. Group 1 has the fields `driveCount1`, `driveType1`
/// (such as `NVMe SSD`) and `driveSize1`. There are at least two groups, for cache and capacity; an unused
/// one has count 0.
final class DriveFields {

    private record Group(DriveModel model, int count) {

        String type() {
            return model.bus() + " " + model.media();
        }

        boolean hasOwnBandwidth() {
            return (long) model.bytesPerSecond()
                    != (long) DriveModel.of(model.media(), model.bus(), model.sizeBytes())
                            .bytesPerSecond();
        }
    }

    private static final DriveModel FLASH = DriveModel.of(MediaType.SSD, BusType.NVME, 4L << 40);
    private static final DriveModel HARD_DISK = DriveModel.of(MediaType.HDD, BusType.SATA, 4L << 40);

    private DriveFields() {}

    /// Returns enough drives for Storage Spaces Direct.
    static Map<String, String> suggest() {
        return fields(List.of(new Group(FLASH, 4)));
    }

    static Map<String, String> read(FabricState state, String host) {
        return fields(groups(state, host));
    }

    static void write(ItemEdit edit) {
        if (!edit.item().isNew() && edit.changes().keySet().stream().noneMatch(field -> field.startsWith("drive"))) {
            return;
        }
        List<Group> before = groups(edit.state(), edit.item().name());
        List<BlueprintTree> drives = new ArrayList<>();
        for (int number = 1; edit.item().values().containsKey("driveCount" + number); number++) {
            if (edit.get("driveCount" + number).matches("0*")) {
                continue;
            }
            String type = edit.get("driveType" + number);
            BlueprintTree group = new BlueprintTree()
                    .put("count", edit.get("driveCount" + number))
                    .put("bus", type.replaceFirst(" .*", ""))
                    .put("media", type.replaceFirst(".* ", ""))
                    .put("size", edit.get("driveSize" + number));
            if (number <= before.size()
                    && before.get(number - 1).hasOwnBandwidth()
                    && !edit.changed("driveType" + number)) {
                group.put(
                        "bandwidth",
                        Quantity.printDecimal(
                                        (long) before.get(number - 1).model().bytesPerSecond()) + "/s");
            }
            drives.add(group);
        }
        edit.node().putItems("drives", drives);
    }

    private static Map<String, String> fields(List<Group> groups) {
        Map<String, String> values = new TreeMap<>();
        for (int number = 1; number <= Math.max(2, groups.size()); number++) {
            Group group =
                    number <= groups.size() ? groups.get(number - 1) : new Group(number == 1 ? FLASH : HARD_DISK, 0);
            values.put("driveCount" + number, String.valueOf(group.count()));
            values.put("driveType" + number, group.type());
            values.put("driveSize" + number, Quantity.printDecimal(group.model().sizeBytes()));
        }
        return values;
    }

    private static List<Group> groups(FabricState state, String host) {
        List<Group> groups = new ArrayList<>();
        for (Drive drive : state.storage().drives()) {
            if (drive.host().name().equals(host)) {
                boolean same = !groups.isEmpty() && groups.getLast().model().equals(drive.model());
                int count = same ? groups.removeLast().count() + 1 : 1;
                groups.add(new Group(drive.model(), count));
            }
        }
        return groups;
    }
}
