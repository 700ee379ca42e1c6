package io.faultline.planning.simulation;

import io.faultline.console.ScriptArguments;
import io.faultline.console.Shell;
import io.faultline.fabric.HostId;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.command.SwitchCommand;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.SwitchStatus;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.network.PhysicalAdapter;
import io.faultline.fabric.network.Site;
import io.faultline.fabric.network.SiteLine;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.DriveCondition;
import io.faultline.fabric.storage.Volume;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;

/// What can go wrong in a fabric as it is now. Of hosts that are alike two or three stand for all, and one drive for
/// every drive.
final class Faults {
    private static final int HOSTS = 3;

    private final FabricState state;
    private final boolean alike;
    private final List<Fault> all = new ArrayList<>();

    private Faults(FabricState state, boolean alike) {
        this.state = state;
        this.alike = alike;
    }

    /// @param alike false for the hosts of an inventory, of which those with the most VM memory are taken
    static List<Fault> of(FabricState state, boolean alike) {
        Faults faults = new Faults(state, alike);
        List<Site> sites = state.sites().stream().filter(site -> !site.azure()).toList();
        sites.forEach(site -> faults.hosts(site, sites.size() > 1 ? HOSTS - 1 : HOSTS));
        faults.uplinks();
        faults.drive();
        faults.storage();
        state.clusters().forEach(faults::witness);
        state.networks().stream()
                .filter(network -> network.up() && !network.subnet().equals("0.0.0.0/0"))
                .forEach(faults::network);
        state.places().lines().stream().filter(SiteLine::up).forEach(faults::line);
        if (sites.size() > 1) {
            sites.forEach(faults::site);
        }
        return List.copyOf(faults.all);
    }

    private void hosts(Site site, int most) {
        List<HostId> hosts = state.hosts().stream()
                .filter(host -> host.site().equals(site.id()) && host.isRunning())
                .map(Host::id)
                .sorted(Comparator.comparingLong(host -> alike ? 0 : -vmMemory(host)))
                .limit(most)
                .toList();
        hosts.forEach(host -> part(host.name(), host + " loses power", new Incident.FailHost(host)));
        hosts.stream()
                .filter(host -> state.isNode(host) && state.takesRoles(host))
                .limit(1)
                .forEach(host -> all.add(new Fault(
                        "Patch " + host,
                        host + " is drained, patched and restarted",
                        Fault.Kind.PATCH,
                        List.of(
                                "Suspend-ClusterNode -Name " + quoted(host.name()) + " -Drain -Wait",
                                "Install-HostUpdate -Name " + quoted(host.name())))));
    }

    private long vmMemory(HostId host) {
        return state.vmsOn(host).stream()
                .mapToLong(vm -> vm.spec().memory().bytes())
                .sum();
    }

    /// Of the switches that VMs use: a few with one working uplink, and two members of the smallest team.
    private void uplinks() {
        List<SwitchStatus> used = state.hosts().stream()
                .filter(Host::isRunning)
                .flatMap(host -> SwitchStatus.of(host, state.networks()).stream())
                .filter(each -> state.vmsOn(each.host()).stream()
                        .anyMatch(vm -> each.name()
                                .equalsIgnoreCase(vm.spec().hardware().virtualSwitch())))
                .toList();
        used.stream().filter(each -> each.linked().size() == 1).limit(HOSTS).forEach(each -> {
            uplink(each, each.linked().getFirst());
            all.add(all.removeLast()
                    .withRedundancy("Give the virtual switch " + each.name() + " on " + each.host()
                            + " a team of two working adapters"));
        });
        used.stream()
                .filter(each -> each.linked().size() > 1)
                .min(Comparator.comparingInt(each -> each.linked().size()))
                .ifPresent(team -> team.linked().stream().limit(2).forEach(member -> uplink(team, member)));
    }

    private void uplink(SwitchStatus status, PhysicalAdapter adapter) {
        part(
                status.host() + " " + adapter.name(),
                "The uplink " + adapter.name() + " of " + status.host() + " fails",
                new SwitchCommand.SetAdapterFault(status.host(), adapter.name(), true));
    }

    private void drive() {
        state.storage().drives().stream()
                .filter(drive -> drive.pool() != null)
                .map(Drive::id)
                .limit(1)
                .forEach(id ->
                        part("Drive", "The drive " + id + " fails", new Incident.StrikeDrive(id, DriveCondition.DEAD)));
    }

    /// All volumes of one array or file server go together.
    private void storage() {
        SequencedMap<String, List<VolumeId>> shared = new LinkedHashMap<>();
        for (Volume volume : state.volumes()) {
            if ((volume.cluster() != null || volume.share()) && !volume.isPooled()) {
                shared.computeIfAbsent(volume.storage(), _ -> new ArrayList<>()).add(volume.id());
            }
        }
        shared.remove(StorageBlueprint.STAND_IN);
        shared.forEach((name, volumes) -> {
            part(
                    name,
                    "The storage " + name + " fails",
                    volumes.stream().map(Incident.LoseVolume::new).toArray(Command[]::new));
            all.add(all.removeLast()
                    .withRedundancy("Mirror " + name
                            + " to a second array with automatic failover, or replace it with Storage Spaces Direct"));
        });
    }

    private void witness(Cluster cluster) {
        if (cluster.quorum().hasWitness()) {
            part("Witness", "The witness of " + cluster.id() + " fails", new Incident.FailWitness(cluster.id()));
        }
    }

    private void network(Network network) {
        part(network.id().name(), "The switch for " + network.id() + " fails", new Incident.FailNetwork(network.id()));
    }

    private void line(SiteLine line) {
        part(
                "WAN link",
                "The WAN link between " + line.one() + " and " + line.other() + " fails",
                new Incident.FailSiteLine(line.one(), line.other()));
    }

    private void site(Site site) {
        all.add(new Fault(
                site.id().name(),
                "The site " + site.id() + " fails",
                Fault.Kind.SITE,
                List.of("Invoke-Fault -Site " + quoted(site.id().name()))));
    }

    private void part(String name, String story, Command... commands) {
        all.add(new Fault(
                name,
                story,
                Fault.Kind.PART,
                Stream.of(commands).map(Shell::print).toList()));
    }

    private static String quoted(String name) {
        String argument = ScriptArguments.quote(name);
        return argument.equals(name) ? "'" + name + "'" : argument;
    }
}
