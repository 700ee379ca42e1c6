package io.faultline.console.cmdlet.vm;

import io.faultline.connectivity.FileShare;
import io.faultline.console.ShellError;
import io.faultline.console.ShellFailure;
import io.faultline.console.budget.Budget;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.ScriptFiles;
import io.faultline.console.cmdlet.migration.VhdPaths;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.console.rows.Wildcard;
import io.faultline.fabric.VhdPath;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.HardwareCommand;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.state.SystemVolumes;
import io.faultline.fabric.storage.CsvNames;
import io.faultline.fabric.vm.DataDisk;
import io.faultline.precondition.VhdPreconditions;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// `Remove-Item` and `Test-Path` for virtual hard disk files (ledger `vm.disk`) and for [ScriptFiles].
public final class FileCmdlets {
    private static final String PATH = "Path";
    private static final String LITERAL_PATH = "LiteralPath";

    private FileCmdlets() {}

    public static List<Cmdlet> all() {
        return List.of(
                ItemCmdlets.getItem(),
                ItemCmdlets.getChildItem(),
                Cmdlet.of(
                        "Remove-Item",
                        Module.MANAGEMENT,
                        "Deletes virtual hard disk files that no virtual machine uses, and items that this console has created. Other items are not supported in this simulator.",
                        "Remove-Item -Path 'C:\\ClusterStorage\\Volume1\\Data.vhdx'",
                        (Body.Action) call -> paths(call).stream()
                                .flatMap(text -> FileItems.expand(call, text, call.has(PATH)).stream())
                                .filter(text -> !deleteOwn(call, text))
                                .<Command>map(text -> new HardwareCommand.DeleteVhd(file(call, text)))
                                .toList(),
                        path().piped(Kind.VHD, Kind.FILE_SYSTEM_ITEM),
                        literalPath(),
                        Parameter.flag("Force", "Also deletes read-only files. No simulated file is read-only."),
                        Parameter.flag("Recurse", "Deletes the virtual hard disks in a folder and its subfolders.")),
                Cmdlet.of(
                        "Set-Location",
                        Module.MANAGEMENT,
                        "Sets the working directory for text files and listings. Hyper-V cmdlets need full paths.",
                        "Set-Location C:\\Windows",
                        (Body.Query) call -> {
                            String path = call.text(PATH).orElseThrow();
                            if (!test(call, path)) {
                                throw ScriptFiles.notFound(call, path);
                            }
                            call.variables().environment().files().setLocation(call, path);
                            return Listing.of(List.of());
                        },
                        Parameter.of(PATH, Names.OTHER, "Specifies the folder.")
                                .at(0)
                                .required()),
                Cmdlet.of(
                        "Test-Path",
                        Module.MANAGEMENT,
                        "Determines whether virtual hard disk files, their folders, or items that this console has created exist. Other items are not supported in this simulator.",
                        "Test-Path -Path 'C:\\ClusterStorage\\Volume1\\WEB01.vhdx'",
                        (Body.Query) call -> Listing.of(paths(call).stream()
                                .map(text -> Objects.row(test(call, text)))
                                .toList()),
                        path(),
                        literalPath(),
                        Parameter.choice(
                                "PathType",
                                "Microsoft.PowerShell.Commands.TestPathType",
                                new String[] {"Any", "Container", "Leaf"},
                                "Specifies whether the path must be a folder or a file.")));
    }

    private static Parameter path() {
        return Parameter.of(PATH, Names.OTHER, "Specifies full paths. Only Remove-Item permits wildcards.")
                .at(0)
                .list();
    }

    private static Parameter literalPath() {
        return Parameter.of(LITERAL_PATH, Names.OTHER, "Specifies the full paths of .vhdx files exactly as typed.")
                .list();
    }

    private static List<String> paths(Call call) {
        if (call.has(PATH) == call.has(LITERAL_PATH)) {
            throw call.oneSet();
        }
        return call.texts(call.has(PATH) ? PATH : LITERAL_PATH).stream()
                .map(ScriptFiles::withoutProvider)
                .toList();
    }

    private static VhdPath file(Call call, String text) {
        Optional<VhdPath> piped =
                DiskFiles.byHandle(call, text).map(found -> found.drive().path());
        if (piped.isPresent()) {
            return piped.get();
        }
        if (call.has(PATH) && Wildcard.isPattern(text)) {
            throw call.notSupported("A wildcard in a file path", "Run Get-VHD * to list the virtual hard disks.");
        }
        return Optional.of(text)
                .filter(path -> path.toLowerCase(Locale.ROOT).endsWith(DataDisk.END))
                .flatMap(path -> VhdPaths.parse(call, path, Lookup.host(call, Lookup.here(call))))
                .orElseThrow(() -> call.notSupported(
                        "The path '" + text + "'", "Specify the full path of a .vhdx file, or a folder and -Recurse."));
    }

    /// Deletes an item of this console, and returns false if the path concerns the simulation instead.
    private static boolean deleteOwn(Call call, String text) {
        ScriptFiles files = call.variables().environment().files();
        if (isDisk(text)
                || !ScriptFiles.isPath(text)
                || DiskFiles.byHandle(call, text).isPresent()
                || findFolder(call, text).isPresent()) {
            return false;
        }
        if (!files.exists(call, text)) {
            throw ScriptFiles.notFound(call, text);
        }
        boolean asks = call.has("WhatIf")
                || call.has("Confirm")
                || Objects.isTrue(call.variables().get("WhatIfPreference"));
        return !asks && files.delete(call, text);
    }

    private static boolean isDisk(String text) {
        return text.toLowerCase(Locale.ROOT).endsWith(DataDisk.END);
    }

    private static boolean test(Call call, String text) {
        ScriptFiles files = call.variables().environment().files();
        String type = call.text("PathType").orElse("Any");
        FileShare share = FileShare.find(call.state(), text).orElse(null);
        if (share != null
                && !share.isAvailable(
                        call.state(), call.state().directory().session().here())) {
            return false;
        }
        if (share != null && text.matches("\\\\\\\\[^\\\\]+\\\\[^\\\\]+\\\\?")) {
            return !type.equals("Leaf");
        }
        boolean exists = isDisk(text)
                ? exists(call, text)
                : findFolder(call, text)
                        .map(volume -> VhdPreconditions.isOnline(SystemVolumes.addedTo(call.state()), volume))
                        .orElseGet(() -> files.exists(call, text));
        return exists
                && (type.equals("Any")
                        || type.equals("Leaf")
                                == (isDisk(text) || files.read(call, text).isPresent()));
    }

    /// Returns the volume of a folder that is its root or that contains files of the simulation.
    private static Optional<VolumeId> findFolder(Call call, String text) {
        String folder = FileItems.fullName(call, text) + "\\";
        return FileItems.simulated(call).stream()
                .filter(item -> folder.length() > CsvNames.MOUNT_ROOT.length()
                        || !call.state().volume(item.volume()).isCsv())
                .filter(item -> item.path().regionMatches(true, 0, folder, 0, folder.length()))
                .map(FileItems.Item::volume)
                .findFirst();
    }

    private static boolean exists(Call call, String text) {
        FabricState state = SystemVolumes.addedTo(call.state());
        Budget.work(state.vms().size());
        VhdPath path;
        try {
            path = file(call, text);
        } catch (ShellFailure failure) {
            if (failure.error().kind() == ShellError.Kind.CLUSTER) {
                return false; // there is no such volume
            }
            throw failure;
        }
        return VhdPreconditions.isOnline(state, path.volume())
                && (state.maintenance().vhds().find(path).isPresent()
                        || !VhdPreconditions.users(state, path).isEmpty());
    }
}
