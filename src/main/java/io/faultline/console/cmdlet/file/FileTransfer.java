package io.faultline.console.cmdlet.file;

import io.faultline.connectivity.MountTable;
import io.faultline.console.ShellFailure;
import io.faultline.console.cmdlet.Call;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VhdPath;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.FileCommand;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.state.SystemVolumes;
import io.faultline.precondition.FilePreconditions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A copy or move of one item. Files that take space become commands; text files and folders are in the console.
///
/// @param items the source, followed by those of its contents that go along
/// @param target for a renamed mount point, the same root under its new name
public record FileTransfer(List<FileTree.Item> items, Location target, boolean moves, boolean overwrite) {
    /// Checks the transfer, and returns what the simulation has to do.
    public List<Command> commands(Call call) {
        FileTree.Item source = items.getFirst();
        if (renamesMountPoint()) {
            return renameMountPoint(call);
        }
        checkTarget(call, source);
        if (moves && items.stream().anyMatch(item -> item.type() == FileTree.Type.SYSTEM_FOLDER)) {
            throw PathAccess.failure(
                    call,
                    Refusal.of(
                            "0x80070020",
                            "FileInUse",
                            "The process cannot access '" + source.location().shown()
                                    + "' because it is being used by another process",
                            "",
                            ""),
                    "To move the folder of a virtual machine, run Move-VMStorage.");
        }
        if (items.size() > 1 && items.stream().anyMatch(item -> item.type() == FileTree.Type.SYSTEM_FOLDER)) {
            call.warn("This simulator copies no configuration files of virtual machines. Export-VM does.");
        }
        List<Command> commands = new ArrayList<>();
        for (FileTree.Item item : items) {
            switch (item.type()) {
                case STORED -> commands.add(command(call, item));
                case CONFIGURATION ->
                    throw call.notSupported(
                            "Copying or moving an export", "Export the virtual machine to that folder instead.");
                case DIFFERENCING ->
                    throw call.notSupported(
                            "Copying or moving the disk of a checkpoint", "Run Export-VM or Move-VMStorage.");
                case TEXT -> TextFiles.requireWritable(call, destination(item));
                case FOLDER, SYSTEM_FOLDER -> {}
            }
        }
        return commands;
    }

    /// Copies or moves the console's own items, after the commands have run.
    public void finish(Call after) {
        if (renamesMountPoint()) {
            return;
        }
        TextFiles files = TextFiles.of(after);
        for (FileTree.Item item : items) {
            if (item.isFolder()) {
                files.createFolder(destination(item));
            } else if (item.type() == FileTree.Type.TEXT) {
                files.copy(item.location(), destination(item));
            }
        }
        if (moves) {
            files.delete(items.getFirst().location());
        }
    }

    private boolean renamesMountPoint() {
        Location source = items.getFirst().location();
        return source.isRoot() && target.isRoot() && MountTable.isBelow(MountTable.CLUSTER_STORAGE, source.local());
    }

    private List<Command> renameMountPoint(Call call) {
        if (target.shown().equalsIgnoreCase(items.getFirst().location().shown())) {
            call.warn("The mount point already has the name '" + target.name() + "'.");
            return List.of();
        }
        return List.of(
                new FileCommand.RenameMountPoint(target.file().orElseThrow().volume(), target.name()));
    }

    private Location destination(FileTree.Item item) {
        return target.resolve(item.location()
                .local()
                .substring(items.getFirst().location().local().length()));
    }

    private void checkTarget(Call call, FileTree.Item source) {
        if (MountTable.contains(source.location().key(), target.key())) {
            throw failure(
                    call,
                    "0x80070050",
                    "SameFile",
                    "The destination '" + target.shown() + "' cannot be the source or lie in it.",
                    "");
        }
        if (target.root().volume() != null
                && MountTable.isBelow(MountTable.CLUSTER_STORAGE, target.local())
                && target.root().path().length() == 2) {
            throw failure(
                    call, "0x80070005", "AccessDenied", "Access to the path '" + target.shown() + "' is denied.", "");
        }
        if ((!source.isFolder() || moves) && !hasCanonicalDestination(call)) {
            TextFiles.findMissingFolder(call, target).ifPresent(failure -> {
                throw failure;
            });
        }
        Optional<FileTree.Item> old = FileTree.find(call, target);
        if (old.isPresent()
                && (!overwrite || old.get().isFolder() != source.isFolder() || (moves && source.isFolder()))) {
            throw failure(
                    call,
                    "0x800700B7",
                    "FileExists",
                    "Cannot create a file when that file already exists: '" + target.shown() + "'.",
                    "");
        }
    }

    private Command command(Call call, FileTree.Item item) {
        VhdPath from = item.location().file().orElseThrow();
        Location destination = destination(item);
        VhdPath to = destination
                .file()
                .filter(file -> file.file().length() <= 255 && !(file.file() + "\\").contains(".\\"))
                .filter(_ -> FileTree.find(call, destination).stream().allMatch(old -> old.type() == item.type()))
                .orElseThrow(
                        () -> call.notSupported(
                                "Storing a virtual hard disk or ISO file at '" + destination.shown() + "'",
                                "Use a drive of a host, a Cluster Shared Volume, or a share on which a host has full control."));
        if (items.size() > 1) {
            // A locked file stops the whole folder, before any other file has moved.
            FabricState state = SystemVolumes.addedTo(call.state());
            (moves ? FilePreconditions.movable(state, from) : FilePreconditions.readable(state, from))
                    .ifPresent(refusal -> {
                        throw PathAccess.failure(call, refusal, "");
                    });
        }
        return moves ? new FileCommand.MoveFile(from, to, overwrite) : new FileCommand.CopyFile(from, to);
    }

    private static ShellFailure failure(Call call, String code, String reason, String text, String suggestion) {
        return PathAccess.failure(call, new Refusal(code, reason, text), suggestion);
    }

    /// A recorded solution repeats canonical text in a console that has not created the destination's folder.
    public static boolean hasCanonicalDestination(Call call) {
        return call.has("LiteralPath")
                && call.text("Destination")
                        .flatMap(text -> PathAccess.findByVolumeName(call.state(), text))
                        .isPresent();
    }
}
