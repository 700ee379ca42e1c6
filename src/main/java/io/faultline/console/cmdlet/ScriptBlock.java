package io.faultline.console.cmdlet;

import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.fabric.HostId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What stands in braces, to be run for an object.
@FunctionalInterface
public interface ScriptBlock {
    /// @param item what `$_` is then
    /// @return what it gives
    List<@Nullable Object> run(@Nullable Object item);

    /// Does the same as [#run(Object)], and writes each result as soon as it is produced.
    default void run(@Nullable Object item, Output output) {
        output.write(Listing.of(run(item).stream().map(Objects::row).toList()));
    }

    /// The same as a function.
    default List<@Nullable Object> call(List<@Nullable Object> arguments) {
        return run(null);
    }

    /// The same as a remote session on that host would do it.
    default List<Listing> on(HostId host, boolean credSsp, List<@Nullable Object> arguments) {
        return List.of(Listing.of(call(arguments).stream().map(Objects::row).toList()));
    }

    /// Runs it in an open session, which keeps the variables and functions that it defines.
    default List<Listing> in(PowerShellSessions.Entry session, List<@Nullable Object> arguments) {
        return on(session.host(), false, arguments);
    }

    /// Runs it in a remote session on a file server.
    default List<Listing> onFileServer(String server, List<@Nullable Object> arguments) {
        return List.of(Listing.of(call(arguments).stream().map(Objects::row).toList()));
    }
}
