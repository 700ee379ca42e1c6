package io.faultline.console;

import io.faultline.console.cmdlet.migration.FolderPaths;
import io.faultline.console.syntax.Quotes;
import io.faultline.fabric.VolumeFolder;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.state.FabricState;

/// Formats arguments for callers that write command lines themselves.
public final class CommandText {
    private CommandText() {}

    /// Returns a text as one literal PowerShell argument.
    public static String quote(String text) {
        return Quotes.quote(text);
    }

    /// Returns the unquoted root folder of a volume, such as `D:\` or `C:\ClusterStorage\CSV1`.
    public static String path(FabricState state, VolumeId volume) {
        return path(state, new VolumeFolder(volume, ""));
    }

    /// Returns the unquoted full path of a folder or file on a volume.
    public static String path(FabricState state, VolumeFolder folder) {
        return FolderPaths.format(state, folder);
    }
}
