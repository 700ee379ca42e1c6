package io.faultline.advisor.drools;

import io.faultline.advisor.Sizes;
import io.faultline.advisor.Times;
import io.faultline.advisor.Told;
import io.faultline.units.Plural;
import io.faultline.units.Units;

/// Describes the facts that a rule matched, for display as the inputs of its message.
///
/// [Fact#words] cannot be reworded, because users' rules may call it and their suites may assert its text. It is used
/// here wherever its wording is already standard.
final class FactDescriptions {

    private FactDescriptions() {}

    static String describe(Fact fact) {
        return switch (fact) {
            case Wanted wanted -> wanted.need().displayName() + ": required";
            case Asked asked -> asked.need().displayName() + ": " + asked.measure() + " " + asked.time();
            case Given given -> label(given.condition()) + ": " + given.told().words();
            case Votes votes -> describeVotes(votes);
            case Link link -> describeLink(link);
            case Span span ->
                (span.kind() == Span.Kind.BOOT ? "Guest boot time: " : "Failover decision time: ")
                        + span.time()
                        + (span.assumed() ? " (assumed)" : "");
            case TimeLeft left ->
                "Time available for " + (left.kind() == Span.Kind.BOOT ? "the guest boot" : "the failover decision")
                        + " with " + left.technology().displayName() + ": " + left.time() + " of the RTO of "
                        + left.within();
            case Detection detection ->
                detection.whose() + "Failure detection " + Times.words(detection.silence()) + ", resiliency period "
                        + Times.words(detection.waiting());
            case FirstCopy copy -> "Initial replication of " + copy.size() + " takes " + copy.time();
            case OwnCopies copies ->
                "Every workload supports application-level replication: "
                        + copies.kept().words();
            case OwnPool pool ->
                "Storage Spaces Direct requirements met: " + pool.possible().words();
            case WantedRoom room ->
                "Required usable capacity: " + (room.wanted() == 0 ? Told.UNKNOWN.words() : Sizes.words(room.wanted()));
            case PoolLimits limits ->
                limits.windows() + " limits: " + Sizes.words(limits.pool()) + " per pool, "
                        + Sizes.words(limits.server()) + " per server, " + limits.volumes() + " volumes of up to "
                        + Sizes.words(limits.volume());
            case MemoryWrites writes ->
                "Memory write rate of the busiest VM: " + (writes.written() == 0 ? Told.UNKNOWN.words() : writes.rate())
                        + ", network between the hosts: "
                        + (writes.network() == 0 ? Told.UNKNOWN.words() : writes.wire());
            case ClusterVotes votes ->
                votes.cluster() + ": " + votes.held() + " of " + Plural.of(votes.total(), "vote") + " available, "
                        + votes.needed() + " required";
            case Standing standing -> describeQuorum(standing);
            case Parts parts ->
                parts.cluster()
                        + (parts.parts() == 1 ? ": no network partition" : ": network partition " + parts.listed());
            case Ports ports ->
                ports.node() + ": connected to " + Plural.of(ports.networks(), "network") + " (highest in the cluster: "
                        + ports.most() + ")";
            case Machine vm ->
                vm.vm() + " on " + vm.host() + (vm.clustered() ? ", clustered" : ", not clustered")
                        + ": can fail over to " + vm.restarts() + " and live migrate to " + vm.moves() + " of "
                        + Plural.of(vm.others(), "other node");
            case LostNode node ->
                node.node() + " uses " + node.gigabytes(node.needs()) + " of memory for VMs; the other nodes have "
                        + node.gigabytes(node.free()) + " free";
            case LookAlikes vms -> vms.machines() + " run on " + vms.host() + "; available nodes: " + vms.nodes();
            case Role role ->
                role.vm()
                        + (role.failed() ? ", Failed" : "")
                        + (role.starts() ? ": starts automatically" : ": No Auto Start")
                        + (role.barred().isEmpty() ? "" : "; preferred but not possible owners: " + role.barred());
            case Patience guest ->
                guest.vm() + " on " + guest.host() + ": guest cluster heartbeat timeout " + guest.seconds() + " s";
            case Ties ties -> describeDependencies(ties);
            case Updates updates ->
                updates.cluster() + ": updates installed per node: " + updates.least()
                        + (updates.least() == updates.most() ? "" : " to " + updates.most())
                        + (updates.behind().isEmpty() ? "" : "; missing updates: " + updates.behind());
            case Shipped vm ->
                vm.vm() + ", replicated from " + vm.from() + " to " + vm.to() + ": primary state " + vm.primary()
                        + ", replica state " + vm.replica();
            case Backlog log -> "Replication log of " + log.vm() + ": " + log.size() + ", limit " + log.most();
            case ChangesWay path ->
                "Replication of " + (path.machines() == 1 ? path.vm() : path.machines() + " VMs") + ": " + path.needed()
                        + " required, " + path.speed() + " available";
            case Drill tests -> describeTests(tests);
            case Shortcoming issue ->
                issue.machines() + ", replicated to " + issue.place() + ": " + label(issue.kind());
            case Unshipped vms ->
                vms.place() + ": " + Plural.of(vms.shipped(), "VM") + " replicated"
                        + (vms.others().isEmpty() ? "" : "; not replicated: " + vms.others());
            case Receiver server ->
                server.place() + " accepts replication from "
                        + (server.any() ? "any authenticated server" : "specified servers");
            default -> fact.words();
        };
    }

    private static String describeVotes(Votes votes) {
        String nodes = votes.nodes() == 0 ? Told.UNKNOWN.words() : Integer.toString(votes.nodes());
        return "Nodes: " + nodes + ", witness: " + votes.witness().words()
                + (votes.nodes() == 0 ? "" : ". " + votes.quorum());
    }

    private static String describeLink(Link link) {
        String name = switch (link.kind()) {
            case BETWEEN_SITES -> "WAN link between the sites";
            case TO_AZURE -> "Link to Azure";
            case STORAGE -> "Storage network";
        };
        return name + ": " + (link.bitsPerSecond() == 0 ? Told.UNKNOWN.words() : Units.bitRate(link.bitsPerSecond()))
                + (link.neededBits() == 0 ? "" : ", peak write rate " + Units.bitRate(link.neededBits()));
    }

    private static String describeQuorum(Standing standing) {
        String witness = standing.witness().isEmpty()
                ? "no witness"
                : "witness " + standing.witness() + (standing.online() ? "" : " (unreachable)");
        return standing.cluster() + (standing.forced() ? ": forced quorum, " : ": quorum not forced, ") + witness;
    }

    private static String describeDependencies(Ties ties) {
        return ties.vm() + " on " + ties.host() + ": local ISO image "
                + (ties.image().isEmpty() ? "none" : ties.image())
                + ", virtual switch " + (ties.network().isEmpty() ? "none" : ties.network())
                + (ties.without().isEmpty() ? "" : " (missing on " + ties.without() + ")")
                + ", configuration version " + ties.version()
                + (ties.unfit().isEmpty() ? "" : " (not supported on " + ties.unfit() + ")");
    }

    private static String describeTests(Drill tests) {
        String never = tests.never().isEmpty() ? "" : tests.never() + " never tested";
        String oldest = tests.oldest().isEmpty()
                ? ""
                : tests.oldest() + " last tested " + Plural.of(tests.days(), "day") + " ago";
        return "Test failovers on " + tests.place() + ": " + never + (never.isEmpty() || oldest.isEmpty() ? "" : "; ")
                + oldest;
    }

    private static String label(Given.Condition condition) {
        return switch (condition) {
            case DATACENTER_EDITION -> "Datacenter edition on every host";
            case COMPATIBILITY_MODE -> "Processor compatibility mode enabled";
            case ONE_CLUSTER -> "The hosts are nodes of one cluster";
            case RDMA -> "Network adapters with RDMA";
            case OWN_MIGRATION_NETWORK -> "Dedicated live migration network";
            case GUEST_CLUSTERS -> "Guest clusters";
            case SPARE_MEMORY -> "Spare memory for one host failure";
            case MACHINES_APART -> "VMs that require anti-affinity";
            case SHARED_STORAGE -> "Shared storage";
            case LOCAL_DRIVES -> "Local drives in every host";
            case REFS -> "Cluster Shared Volumes use ReFS";
            case SECOND_VOLUME -> "A second volume with free space";
            case WITNESS -> "Quorum witness";
            case WITNESS_APART -> "Witness in a separate location";
            case SECOND_SITE -> "A second site with hosts";
            case STRETCHED -> "Stretch cluster across both sites";
            case COPIED_DISKS -> "Shared storage replicated to the other site";
            case AZURE -> "Azure is permitted";
            case DOMAIN -> "The hosts are domain members";
        };
    }

    private static String label(Shortcoming.Kind kind) {
        return switch (kind) {
            case CLEAR -> "unencrypted HTTP";
            case INSPECTED -> "HTTPS inspected by a proxy";
            case CRASH_CONSISTENT -> "no application-consistent recovery points";
            case COMPARED_BY_HAND -> "automatic resynchronization disabled";
            case FROM_NEWER -> "the Replica server runs an older Windows Server version";
            case SAME_SITE -> "primary and replica in the same site";
        };
    }
}
