package io.faultline.console.cmdlet.vm;

import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.ScriptFiles;
import io.faultline.console.cmdlet.file.FileTree;
import io.faultline.console.cmdlet.file.Location;
import io.faultline.console.cmdlet.file.PathAccess;
import io.faultline.console.cmdlet.file.TextFiles;
import io.faultline.console.cmdlet.host.RegistryKeys;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.fabric.VhdPath;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.HardwareCommand;
import io.faultline.fabric.host.AccessRule;
import io.faultline.fabric.vm.DataDisk;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// `Remove-Item` and `Test-Path` for the [FileTree] (ledger `storage.paths`).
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
                                .flatMap(text -> remove(call, text).stream())
                                .<Command>map(HardwareCommand.DeleteVhd::new)
                                .toList(),
                        path().piped(Kind.VHD, Kind.FILE_SYSTEM_ITEM),
                        literalPath(),
                        Parameter.flag("Force", "Also deletes read-only files. No simulated file is read-only."),
                        Parameter.flag("Recurse", "Deletes a folder with its contents.")),
                Cmdlet.of(
                        "Set-Location",
                        Module.MANAGEMENT,
                        "Sets the working directory for text files and listings. Hyper-V cmdlets need full paths.",
                        "Set-Location C:\\Windows",
                        (Body.Query) call -> {
                            String path = call.text(PATH).orElseThrow();
                            if (!FileTree.require(call, PathAccess.require(call, path, AccessRule.Right.READ))
                                    .isFolder()) {
                                throw TextFiles.notFound(call, path);
                            }
                            TextFiles.of(call).setLocation(call, path);
                            return Listing.of(List.of());
                        },
                        Parameter.of(PATH, Names.OTHER, "Specifies the folder.")
                                .at(0)
                                .required()),
                Cmdlet.of(
                        "Test-Path",
                        Module.MANAGEMENT,
                        "Determines whether a drive, share, folder, virtual hard disk or text file exists and can be read. Other items are not supported in this simulator.",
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
        return Parameter.of(PATH, Names.OTHER, "Specifies the paths. Wildcards are permitted.")
                .at(0)
                .list();
    }

    private static Parameter literalPath() {
        return Parameter.of(LITERAL_PATH, Names.OTHER, "Specifies the paths exactly as typed.")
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

    /// Deletes the items of this console, and returns the files that the simulation has to delete.
    private static List<VhdPath> remove(Call call, String text) {
        Optional<VhdPath> direct = DiskFiles.findPiped(call, text).or(() -> fromJournal(call, text));
        if (direct.isPresent()) {
            return List.of(direct.get());
        }
        if (isDisk(text) && !(call.has(PATH) && FileTree.isPattern(call, text))) {
            Location location = PathAccess.requireForDisk(call, text);
            boolean isText = FileTree.find(call, location).stream().anyMatch(item -> item.type() == FileTree.Type.TEXT);
            if (location.file().isPresent() && !isText) {
                keepFolder(call, location);
                return List.of(location.file().get()); // the simulation reports a missing disk
            }
        }
        return FileTree.expand(call, text, call.has(PATH), AccessRule.Right.CHANGE).stream()
                .flatMap(item -> remove(call, item).stream())
                .toList();
    }

    private static Optional<VhdPath> fromJournal(Call call, String text) {
        return call.variables().options().verbatim() && call.has(LITERAL_PATH)
                ? PathAccess.findByVolumeName(call.state(), text)
                : Optional.empty();
    }

    private static List<VhdPath> remove(Call call, FileTree.Item item) {
        List<FileTree.Item> contents = FileTree.list(call, item.location());
        List<VhdPath> stored = contents.stream()
                .filter(one -> one.type() == FileTree.Type.STORED)
                .flatMap(one -> one.location().file().stream())
                .toList();
        boolean fixed = contents.stream()
                .anyMatch(one -> one.type() == FileTree.Type.SYSTEM_FOLDER
                        || one.type() == FileTree.Type.DIFFERENCING
                        || one.type() == FileTree.Type.CONFIGURATION);
        if (stored.isEmpty() ? fixed : item.isFolder() && !call.has("Recurse")) {
            throw call.notSupported(
                    "The path '" + item.location().shown() + "'",
                    "Specify the full path of a .vhdx file, or a folder and -Recurse.");
        }
        if (!asks(call)) {
            TextFiles.of(call).delete(item.location());
        } else if (stored.isEmpty()) {
            throw call.notSupported("-WhatIf or -Confirm for a text file or folder", "Omit the parameter.");
        }
        return stored;
    }

    private static void keepFolder(Call call, Location file) {
        if (FileTree.find(call, file).isPresent()) {
            TextFiles.of(call).createFolder(file.parent());
        }
    }

    private static boolean asks(Call call) {
        return call.has("WhatIf")
                || call.has("Confirm")
                || Objects.isTrue(call.variables().get("WhatIfPreference"));
    }

    private static boolean isDisk(String text) {
        return text.toLowerCase(Locale.ROOT).endsWith(DataDisk.END);
    }

    private static boolean test(Call call, String text) {
        String type = call.text("PathType").orElse("Any");
        if (RegistryKeys.isKnown(call, text)) {
            return !type.equals("Leaf");
        }
        return find(call, text).stream().anyMatch(item -> type.equals("Any") || type.equals("Leaf") != item.isFolder());
    }

    private static List<FileTree.Item> find(Call call, String text) {
        if (call.has(PATH) && FileTree.isPattern(call, text)) {
            return PathAccess.find(call, FileTree.folderOfPattern(text)).isEmpty()
                    ? List.of()
                    : FileTree.match(call, text, AccessRule.Right.READ, false);
        }
        Location location = PathAccess.find(call, text).orElse(null);
        if (location == null) {
            return List.of();
        }
        return FileTree.isUnknown(location)
                ? List.of(FileTree.require(call, location))
                : FileTree.find(call, location).stream().toList();
    }
}
