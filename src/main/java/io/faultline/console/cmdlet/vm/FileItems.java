package io.faultline.console.cmdlet.vm;

import io.faultline.console.budget.Budget;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.cmdlet.ScriptFiles;
import io.faultline.console.cmdlet.migration.VhdPaths;
import io.faultline.console.rows.Row;
import io.faultline.console.rows.Wildcard;
import io.faultline.fabric.HostId;
import io.faultline.fabric.VhdPath;
import io.faultline.fabric.VmFolders;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.DataDisk;
import io.faultline.fabric.vm.HardDrive;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmDrives;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The files and folders of the simulation that the current host sees.
final class FileItems {
    /// A file, or a folder if the path ends with a backslash.
    record Item(VolumeId volume, String path, long bytes) {}

    private FileItems() {}

    static boolean isVisible(FabricState state, VolumeId id, HostId host) {
        Volume volume = state.volume(id);
        return volume.isOnSharedStorage() || host.equals(volume.coordinator());
    }

    /// Returns the absolute form of a path, which may start with the name of a volume.
    static String fullName(Call call, String text) {
        String[] parts = text.replaceFirst("\\\\$", "").split("\\\\", 2);
        return call.state().volumes().stream()
                .map(Volume::id)
                .filter(id -> id.name().equalsIgnoreCase(parts[0]))
                .filter(id -> isVisible(call.state(), id, Lookup.host(call, Lookup.here(call))))
                .map(id -> VhdPaths.root(call.state(), id) + (parts.length == 1 ? "" : "\\" + parts[1]))
                .findFirst()
                .orElseGet(() -> ScriptFiles.fullName(call, text));
    }

    /// Returns the roots of volumes, the folders of VMs and the virtual hard disks, online or not.
    static List<Item> simulated(Call call) {
        FabricState state = call.state();
        Budget.work(20L * state.vms().size());
        List<Item> items = new ArrayList<>();
        state.volumes().forEach(volume -> items.add(item(state, new VhdPath(volume.id(), ""), 0)));
        for (Vm vm : state.vms()) {
            VmFolders folders = vm.spec().folders();
            Stream.of(folders.configuration(), folders.checkpoints(), folders.smartPaging())
                    .distinct()
                    .forEach(folder -> items.add(item(state, folder.file(""), 0)));
            for (HardDrive drive : VmDrives.of(vm)) {
                for (Row file : DiskRows.chain(state, vm, drive)) {
                    if (file.get("Path") instanceof String path && file.get("FileSize") instanceof Long bytes) {
                        items.add(new Item(drive.path().volume(), path, bytes));
                    }
                }
            }
        }
        state.maintenance().vhds().detached().forEach(file -> items.add(item(state, file.path(), file.fileBytes())));
        items.removeIf(item -> !isVisible(state, item.volume(), Lookup.host(call, Lookup.here(call))));
        return items;
    }

    /// Returns the virtual hard disks that a pattern names or, with `-Recurse`, that are in a folder.
    /// Any other path is returned as it is.
    static List<String> expand(Call call, String text, boolean wildcards) {
        boolean pattern = wildcards
                && Wildcard.isPattern(text)
                && !call.variables().options().verbatim();
        boolean recurse = call.has("Recurse");
        if (!(pattern || recurse) || !ScriptFiles.isPath(text.replaceAll("[*?]", "x"))) {
            return List.of(text);
        }
        String[] wanted = fullName(call, text).split("\\\\", -1);
        List<String> files = new ArrayList<>();
        for (Item item : simulated(call)) {
            String[] parts = item.path().split("\\\\", -1);
            if (item.path().toLowerCase(Locale.ROOT).endsWith(DataDisk.END)
                    && (recurse ? parts.length >= wanted.length : parts.length == wanted.length)
                    && IntStream.range(0, wanted.length)
                            .allMatch(i -> pattern
                                    ? Wildcard.matches(wanted[i], parts[i])
                                    : wanted[i].equalsIgnoreCase(parts[i]))) {
                files.add(item.path());
            }
        }
        return files.isEmpty() ? List.of(text) : files;
    }

    private static Item item(FabricState state, VhdPath path, long bytes) {
        return new Item(path.volume(), VhdPaths.format(state, path), bytes);
    }
}
