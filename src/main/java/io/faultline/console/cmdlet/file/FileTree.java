package io.faultline.console.cmdlet.file;

import io.faultline.connectivity.FileShare;
import io.faultline.connectivity.MountTable;
import io.faultline.console.budget.Budget;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.ScriptFiles;
import io.faultline.console.cmdlet.VmNames;
import io.faultline.console.rows.Row;
import io.faultline.console.rows.Wildcard;
import io.faultline.fabric.VmFolders;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.host.AccessRule;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.HardDrive;
import io.faultline.fabric.vm.VhdFile;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmDrives;
import io.faultline.fabric.vm.VmExport;
import io.faultline.precondition.FilePreconditions;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Lists the files and folders at a location: those of the simulation, and those that the console has created.
public final class FileTree {
    private static final Pattern BUILT_IN = Pattern.compile("(?i)C:\\\\(ClusterStorage|Windows(\\\\Temp)?"
            + "|Users(\\\\Administrator(\\\\(Desktop|Documents|Downloads|AppData\\\\Local\\\\Temp))?)?)");

    /// Paths that can exist on Windows although the simulator does not know them.
    private static final Pattern UNKNOWN =
            Pattern.compile("(?i)C:\\\\(Windows\\\\(?!Temp)|Program).*|.*\\.(vhds?|vmcx|vmrs|iso|exe|dll|ps[md]?1)");

    /// What an item is.
    public enum Type {
        FOLDER,
        /// A drive, a mount point, a shared folder, or a folder of Windows or of a VM's configuration.
        SYSTEM_FOLDER,
        /// A file in the memory of the console.
        TEXT,
        /// A virtual hard disk or ISO file, which takes space on its volume.
        STORED,
        /// The configuration of an exported VM, which exists as long as its disks do.
        CONFIGURATION,
        /// The differencing disk of a checkpoint.
        DIFFERENCING
    }

    /// A file or folder that exists.
    public record Item(Location location, Type type, long bytes) {
        public boolean isFolder() {
            return type == Type.FOLDER || type == Type.SYSTEM_FOLDER;
        }
    }

    private final Location top;
    private final NavigableMap<String, Item> items = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private FileTree(Location top) {
        this.top = top;
    }

    /// Returns the item at a location and everything below it, by path; nothing if it does not exist.
    public static List<Item> list(Call call, Location location) {
        return read(call, location, true);
    }

    public static Optional<Item> find(Call call, Location location) {
        return read(call, location, false).stream().findFirst();
    }

    /// Returns the item at a location.
    ///
    /// @throws ShellFailure if it does not exist, or if the simulator cannot know
    public static Item require(Call call, Location location) {
        return find(call, location)
                .orElseThrow(() -> isUnknown(location)
                        ? ScriptFiles.unsupported(call, location.shown())
                        : TextFiles.notFound(call, location.shown()));
    }

    /// Returns whether Windows or a user may have an item there that the simulator does not know.
    public static boolean isUnknown(Location location) {
        return UNKNOWN.matcher(location.local()).matches();
    }

    /// Returns the items that a path with wildcards matches.
    ///
    /// @param deep whether a wildcard also matches the names of folders below its own level
    public static List<Item> match(Call call, String pattern, AccessRule.Right right, boolean deep) {
        String text = ScriptFiles.withoutProvider(pattern).replace('/', '\\');
        int end = endOfFolder(text);
        Location folder = PathAccess.require(call, folderOfPattern(text), right);
        String[] wanted = text.substring(end + 1).split("\\\\", -1);
        return list(call, folder).stream()
                .filter(item -> {
                    String relative =
                            MountTable.relative(folder.shown(), item.location().shown());
                    String[] parts = relative.split("\\\\", -1);
                    return !relative.isEmpty()
                            && (deep || parts.length == wanted.length)
                            && Wildcard.matches(text.substring(end + 1), relative);
                })
                .toList();
    }

    /// Returns the folder above the first wildcard.
    public static String folderOfPattern(String pattern) {
        String text = pattern.replace('/', '\\');
        return endOfFolder(text) < 0 ? "." : text.substring(0, endOfFolder(text) + 1);
    }

    private static int endOfFolder(String pattern) {
        return pattern.lastIndexOf('\\', pattern.split("[*?\\[]", 2)[0].length());
    }

    /// Returns the items that a path names, which may have wildcards unless an item has that very name.
    public static List<Item> expand(Call call, String text, boolean wildcards, AccessRule.Right right) {
        return wildcards && isPattern(call, text)
                ? match(call, text, right, false)
                : List.of(require(call, PathAccess.require(call, text, right)));
    }

    public static boolean isPattern(Call call, String text) {
        return Wildcard.isPattern(text)
                && ScriptFiles.isPath(text.replaceAll("[*?]", "x"))
                && (!ScriptFiles.isPath(text)
                        || PathAccess.find(call, text)
                                .flatMap(location -> find(call, location))
                                .isEmpty());
    }

    private static List<Item> read(Call call, Location location, boolean contents) {
        FileTree tree = new FileTree(location);
        if (BUILT_IN.matcher(location.local()).matches()) {
            tree.add(location.local(), Type.SYSTEM_FOLDER, 0);
        }
        ScriptFiles files = call.variables().environment().files();
        files.list(location.key(), contents ? Integer.MAX_VALUE : 1)
                .forEach((suffix, text) -> tree.addOwn(location.local() + suffix, text));
        tree.add(location.root().path(), Type.SYSTEM_FOLDER, 0);
        if (contents || tree.items.isEmpty()) {
            tree.addSimulated(call, location.root());
            for (Location.Root root : location.nested()) {
                tree.add(root.path(), Type.SYSTEM_FOLDER, 0);
                files.list(root.key(), Integer.MAX_VALUE)
                        .forEach((suffix, text) -> tree.addOwn(root.path() + suffix, text));
                tree.addSimulated(call, root);
            }
            FileShare.describeAll(call.state()).stream()
                    .filter(share -> share.server().equalsIgnoreCase(location.computer()))
                    .forEach(share -> tree.add(share.folder(), Type.SYSTEM_FOLDER, 0));
        }
        return List.copyOf(tree.items.values());
    }

    private void addOwn(String path, String text) {
        if (path.endsWith("\\")) {
            add(path.substring(0, path.length() - 1), Type.FOLDER, 0);
        } else {
            add(path, Type.TEXT, text.length());
        }
    }

    private void addSimulated(Call call, Location.Root root) {
        VolumeId volume = root.volume();
        if (volume == null) {
            return;
        }
        FabricState state = call.state();
        Budget.work(
                20L * state.vms().size() + state.maintenance().vhds().detached().size());
        int rootLength = VhdPaths.root(state, volume).length();
        for (Vm vm : state.vms()) {
            VmFolders folders = vm.spec().folders();
            Stream.of(folders.configuration(), folders.checkpoints(), folders.smartPaging())
                    .filter(folder ->
                            folder.volume().equals(volume) && !folder.path().isEmpty())
                    .forEach(folder -> add(root.path() + "\\" + folder.path(), Type.SYSTEM_FOLDER, 0));
            for (HardDrive drive : VmDrives.of(vm)) {
                List<Row> chain = drive.path().volume().equals(volume) ? VhdRows.chain(state, vm, drive) : List.of();
                for (int depth = 0; depth < chain.size(); depth++) {
                    Row file = chain.get(depth);
                    if (file.get("Path") instanceof String path && file.get("FileSize") instanceof Long bytes) {
                        add(
                                root.path() + path.substring(rootLength),
                                depth == 0 ? Type.STORED : Type.DIFFERENCING,
                                bytes);
                    }
                }
            }
            FilePreconditions.findImage(state, vm)
                    .map(FilePreconditions::image)
                    .ifPresent(image -> addStored(root, image));
        }
        for (VmExport export : state.maintenance().importable()) {
            if (export.volume().equals(volume)) {
                add(
                        root.path() + "\\" + export.directory().path() + "\\Virtual Machines\\"
                                + VmNames.guid(export.vm()).toUpperCase(Locale.ROOT) + ".vmcx",
                        Type.CONFIGURATION,
                        0);
            }
        }
        state.maintenance().vhds().detached().forEach(file -> addStored(root, file));
    }

    private void addStored(Location.Root root, VhdFile file) {
        if (file.path().volume().equals(root.volume())) {
            add(root.path() + "\\" + file.path().file(), Type.STORED, file.fileBytes());
        }
    }

    /// Adds an item with the folders above it, if it lies at or below the top.
    private void add(String path, Type type, long bytes) {
        if (!MountTable.contains(top.local(), path)) {
            return;
        }
        Budget.work(path.length());
        String suffix = path.substring(top.local().length());
        for (int end = suffix.indexOf('\\'); end >= 0; end = suffix.indexOf('\\', end + 1)) {
            items.computeIfAbsent(suffix.substring(0, end), folder -> new Item(top.resolve(folder), Type.FOLDER, 0));
        }
        items.merge(
                suffix, new Item(top.resolve(suffix), type, bytes), (old, next) -> type == Type.FOLDER ? old : next);
    }
}
