package io.faultline.simulation.pool;

import io.faultline.connectivity.Connectivity;
import io.faultline.connectivity.Link;
import io.faultline.fabric.HostId;
import io.faultline.fabric.NetworkId;
import io.faultline.fabric.SiteId;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.network.SiteLine;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.DriveCondition;
import io.faultline.fabric.storage.StorageJob;
import io.faultline.fabric.storage.StoragePool;
import io.faultline.fabric.storage.VirtualDisk;
import io.faultline.spaces.Layout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// What a storage job takes of servers and wires. Each byte comes from all servers that have good copies, and goes to
/// all that get some: so a job is one transfer, with its part of each drive set and each port.
final class RepairTraffic {
    /// Bytes a second of one job at the default VirtualDiskRepairQueueDepth of 4 (chosen, `04_s2d/speed`, ledger
    /// `s2d.repair.speed`).
    private static final double SPEED = 100e6;

    private final FabricState state;
    private final double[] written;
    private final double[] read;
    private final List<Long> links = new ArrayList<>();
    private final List<Double> shares = new ArrayList<>();
    private double cap;

    private RepairTraffic(FabricState state, VirtualDisk disk, RepairPlan plan) {
        this.state = state;
        cap = plan.kind() == StorageJob.Kind.REBALANCE
                ? SPEED
                : SPEED * state.storage().pool(disk.pool()).repairQueueDepth() / StoragePool.DEFAULT_REPAIR_QUEUE_DEPTH;
        written = new double[state.hosts().size()];
        read = new double[state.hosts().size()];
        boolean repairs = plan.kind() == StorageJob.Kind.REPAIR;
        Layout now = disk.layout();
        int[] get = new int[state.storage().drives().size()];
        int[] give = new int[get.length];
        for (Drive drive : state.storage().drives()) {
            int at = drive.id().index();
            if (drive.isReached() && disk.pool().equals(drive.pool())) {
                int stale = disk.copies().stale().on(now, at);
                get[at] = repairs ? stale : Math.max(0, plan.target().piecesOn(at) - now.piecesOn(at));
                give[at] = now.piecesOn(at) - stale;
            }
        }
        double gets = Math.max(1, Arrays.stream(get).sum());
        double gives = Math.max(1, Arrays.stream(give).sum());
        for (Drive drive : state.storage().drives()) {
            int at = drive.id().index();
            double in = get[at] / gets;
            double out = now.dataPiecesPerExtent() * give[at] / gives;
            written[drive.host().index()] += in;
            read[drive.host().index()] += out;
            if (drive.condition() == DriveCondition.SLOW && in + out > 0) {
                cap = Math.min(cap, drive.bytesPerSecond() / (in + out));
            }
        }
    }

    static RepairTraffic of(FabricState state, VirtualDisk disk, RepairPlan plan) {
        RepairTraffic traffic = new RepairTraffic(state, disk, plan);
        state.hosts().forEach(host -> traffic.takes(host.id()));
        state.places().lines().forEach(traffic::crosses);
        return traffic;
    }

    private void takes(HostId host) {
        double in = written[host.index()];
        double out = read[host.index()];
        take(Link.drivesOf(host), in + out);
        List<NetworkId> networks = state.networks().stream()
                .filter(network -> state.network(network.id(), host).usedByCluster())
                .map(Network::id)
                .toList();
        networks.stream()
                .filter(network -> Connectivity.carries(state, host, network))
                .findFirst()
                .or(() -> isWithin(host) ? Optional.empty() : networks.stream().findFirst()) // and waits
                .ifPresent(network -> {
                    take(Link.into(host, network), in);
                    take(Link.outOf(host, network), out);
                });
    }

    /// Returns whether no other server reads or writes for the job, so that it can finish without a network.
    private boolean isWithin(HostId host) {
        return IntStream.range(0, read.length).allMatch(at -> at == host.index() || read[at] + written[at] == 0);
    }

    /// What servers in one site read for those that write in the other.
    private void crosses(SiteLine line) {
        take(Link.across(line, line.one()), in(line.one(), read) * in(line.other(), written));
        take(Link.across(line, line.other()), in(line.other(), read) * in(line.one(), written));
    }

    private double in(SiteId site, double[] each) {
        return state.hosts().stream()
                .filter(host -> host.site().equals(site))
                .mapToDouble(host -> each[host.id().index()])
                .sum();
    }

    private void take(long link, double share) {
        if (share > 0) {
            links.add(link);
            shares.add(share);
        }
    }

    long[] links() {
        return links.stream().mapToLong(Long::longValue).toArray();
    }

    double[] shares() {
        return shares.stream().mapToDouble(Double::doubleValue).toArray();
    }

    /// Bytes a second at most: a drive that is slow holds everything up (`04_s2d/drive`).
    double cap() {
        return cap;
    }
}
