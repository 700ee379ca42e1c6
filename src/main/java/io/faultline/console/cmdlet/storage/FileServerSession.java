package io.faultline.console.cmdlet.storage;

import io.faultline.connectivity.Computer;
import io.faultline.connectivity.Echo;
import io.faultline.connectivity.FileShare;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.CimSession;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Computers;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Remoting;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Runs commands on a file server, of which only the shares and their volumes are simulated.
@NullMarked
public final class FileServerSession {
    private static final Set<String> CIM_CMDLETS =
            Set.of("Get-SmbShare", "Get-SmbShareAccess", "Grant-SmbShareAccess", "Revoke-SmbShareAccess", "Get-Volume");

    private FileServerSession() {}

    /// Returns the file server that a name or a CIM session stands for, unless it is also a Hyper-V host.
    public static Optional<String> find(Call call, String target) {
        String name = CimSession.computerName(call, target);
        return Lookup.findHost(call, name).isPresent()
                ? Optional.empty()
                : FileShare.onServer(call.state(), name).stream()
                        .map(FileShare::server)
                        .findFirst();
    }

    /// Directs a call to the file server on which its script block runs, if there is one.
    ///
    /// @throws io.faultline.console.ShellFailure if the cmdlet would otherwise act on the wrong computer
    public static Call redirect(Call call) {
        String server = call.variables().fileServer();
        Cmdlet cmdlet = call.cmdlet();
        if (server == null
                || cmdlet.module() == Module.UTILITY
                || cmdlet.body() instanceof Body.Script
                || (cmdlet.module() == Module.CORE && cmdlet.body() instanceof Body.Filter)) {
            return call;
        }
        if (!CIM_CMDLETS.contains(cmdlet.name())) {
            throw call.notSupported(
                    "Running " + cmdlet.name() + " on the file server " + server,
                    "Use the SmbShare cmdlets or Get-Volume there. For files, use a UNC path without Invoke-Command.");
        }
        Map<String, @Nullable Object> bound = new LinkedHashMap<>(call.bound());
        bound.putIfAbsent("CimSession", List.of(server));
        return call.with(bound);
    }

    /// Fails as remoting does if a file server does not answer.
    public static void requireReachable(Call call, String server) {
        FabricState state = call.state();
        Computer computer = Computers.find(state, server).orElseGet(() -> new Computer.FileServer(server));
        boolean delivered =
                call.variables().options().verbatim() && call.cmdlet().body() instanceof Body.Action;
        if (!delivered
                && !Echo.of(state, state.directory().session().here(), computer).answers()) {
            throw Remoting.unreachable(call, server, "");
        }
    }

    /// Returns the volumes behind the shares of a file server.
    public static List<Volume> volumes(Call call, String server) {
        requireReachable(call, server);
        List<Volume> volumes = FileShare.onServer(call.state(), server).stream()
                .flatMap(share -> Stream.ofNullable(share.volume()))
                .toList();
        if (volumes.isEmpty()) {
            throw call.notSupported(
                    "The volume of a witness share", "It never fills up. Run Test-Path to check the share.");
        }
        return volumes;
    }
}
