package io.faultline.planning.simulation;

import io.faultline.console.ScriptArguments;
import io.faultline.console.Shell;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Writes the console scripts with which a [FailureRunner] injects faults.
public final class FaultScripts {

    private FaultScripts() {}

    /// Returns the script that injects one fault.
    public static String of(Incident incident) {
        return Shell.print(incident);
    }

    /// Returns the script that fails a site.
    public static String site(String name) {
        return "Invoke-Fault -Site " + ScriptArguments.quote(name);
    }

    /// Returns the script that fails each storage system with disks of some VMs, by the name of the system.
    ///
    /// @param selected the volumes to consider; those of one system fail together
    public static Map<String, String> storageSystems(FabricState state, List<Vm> vms, Predicate<Volume> selected) {
        return state.volumes().stream()
                .filter(volume -> selected.test(volume)
                        && vms.stream().anyMatch(vm -> vm.spec().uses(volume.id())))
                .collect(Collectors.groupingBy(
                        Volume::storage,
                        LinkedHashMap::new,
                        Collectors.mapping(
                                volume -> volume.id().name(),
                                Collectors.collectingAndThen(Collectors.toList(), FaultScripts::volumes))));
    }

    /// Returns the script that fails the volumes at the same time.
    public static String volumes(List<String> names) {
        return "Invoke-Fault -Volume "
                + names.stream().map(ScriptArguments::quote).collect(Collectors.joining(","));
    }
}
