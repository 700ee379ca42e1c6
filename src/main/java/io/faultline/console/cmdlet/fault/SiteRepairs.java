package io.faultline.console.cmdlet.fault;

import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Lookup;
import io.faultline.fabric.Witness;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.host.HostPower;
import io.faultline.fabric.state.FabricState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Implements `Repair-Fault -Site`. It includes the WAN links, because scripts may use it to abbreviate `-SiteLine`.
@NullMarked
final class SiteRepairs {
    private SiteRepairs() {}

    static List<Command> commands(Call call) {
        FabricState state = call.state();
        List<String> names = call.texts("Site");
        var sites = names.stream().map(name -> Lookup.site(call, name)).toList();
        List<Command> repairs = new ArrayList<>();
        state.hosts().stream()
                .filter(host -> sites.contains(host.site()) && host.power() == HostPower.NO_POWER)
                .forEach(host -> repairs.add(new Incident.RepairHost(host.id())));
        for (var cluster : state.clusters()) {
            Witness witness = cluster.quorum().witness();
            if (witness != null && !witness.online() && sites.stream().anyMatch(site -> site.equals(witness.site()))) {
                repairs.add(new Incident.RepairWitness(cluster.id()));
            }
        }
        if (repairs.isEmpty()) {
            return SiteLineFaults.each(call, names, Incident.RestoreSiteLine::new);
        }
        state.places().lines().stream()
                .filter(line -> !line.isWhole() && (sites.contains(line.one()) || sites.contains(line.other())))
                .forEach(line -> repairs.add(new Incident.RestoreSiteLine(line.one(), line.other())));
        return repairs;
    }
}
