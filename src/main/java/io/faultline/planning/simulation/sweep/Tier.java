package io.faultline.planning.simulation.sweep;

import static io.faultline.advisor.ScenarioField.BACKUP_INTERVAL;
import static io.faultline.advisor.ScenarioField.COPIED_DISKS;
import static io.faultline.advisor.ScenarioField.RESTORE_TIME;

import io.faultline.advisor.Demand;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.verdict.RecoveryEstimate;
import io.faultline.planning.result.verdict.RequirementVerdict;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// What is required of a group of VMs, and what protects them outside the simulation.
///
/// @param name         empty if there are no tiers
/// @param unsimulated  by the need that each serves
/// @param siteDataLoss what storage replication is calculated to lose with a site, which its stand-in does not show
/// @param doubts       for each need that is Unknown or Not met, their first reason or question
record Tier(
        String name,
        List<Demand> demands,
        Map<Need, UnsimulatedRecovery> unsimulated,
        Duration siteDataLoss,
        Map<Need, String> doubts) {

    static final Tier NONE = new Tier("", List.of(), Map.of(), Duration.ZERO, Map.of());

    private static final List<Technology> UNSIMULATED =
            List.of(Technology.BACKUP, Technology.STORAGE_REPLICA, Technology.APPLICATION_AVAILABILITY);

    /// A way to recover VMs that the simulator does not have, with its calculated figures as far as they are known.
    ///
    /// @param manual whether an operator has to start it
    record UnsimulatedRecovery(Technology technology, Optional<Duration> rto, Optional<Duration> rpo, boolean manual) {

        UnsimulatedRecovery(Technology technology, Optional<Duration> rto, Optional<Duration> rpo) {
            this(technology, rto, rpo, technology != Technology.APPLICATION_AVAILABILITY);
        }

        String means() {
            return technology == Technology.STORAGE_REPLICA
                    ? "Storage Replica or SAN replication"
                    : technology.displayName();
        }

        /// Returns whether it decides when a service returns, given when the simulated VM did.
        boolean replaces(Optional<Duration> simulated) {
            return simulated.isEmpty()
                    || technology == Technology.STORAGE_REPLICA
                    || (technology == Technology.APPLICATION_AVAILABILITY
                            && rto.filter(time -> time.compareTo(simulated.get()) < 0)
                                    .isPresent());
        }
    }

    static Tier of(DesignResult assessed, VmGroup group) {
        InfrastructureDesign design = assessed.design();
        Map<Need, UnsimulatedRecovery> unsimulated = new EnumMap<>(Need.class);
        if (design.isCurrent()) {
            unsimulated.putAll(inPlace(design, group));
        }
        Map<Need, String> doubts = new EnumMap<>(Need.class);
        Duration siteDataLoss = Duration.ZERO;
        for (RequirementVerdict verdict : assessed.requirements()) {
            if (verdict.group() != group.index()) {
                continue;
            }
            Optional<Duration> rpo = verdict.expected().map(RecoveryEstimate::rpo);
            Optional<Technology> technology = verdict.technology().filter(UNSIMULATED::contains);
            if (technology.isPresent()) {
                var calculated = new UnsimulatedRecovery(
                        technology.get(),
                        verdict.expected().flatMap(RecoveryEstimate::knownRto),
                        rpo,
                        technology.get() != Technology.APPLICATION_AVAILABILITY
                                || verdict.expected()
                                        .filter(RecoveryEstimate::isManual)
                                        .isPresent());
                unsimulated.merge(verdict.need(), calculated, (stated, _) -> rpo.isPresent() ? calculated : stated);
            } else if (verdict.need() == Need.SITE_DISASTER
                    && design.topology().stretched()
                    && group.replicaTarget() == ReplicaTarget.NONE) {
                siteDataLoss = rpo.orElse(Duration.ZERO);
            }
            Stream.of(verdict.reasons(), verdict.questions())
                    .flatMap(List::stream)
                    .findFirst()
                    .ifPresent(check -> doubts.put(verdict.need(), check.text()));
        }
        // Without a cluster, a copy at the second site is also what recovers a VM from the loss of its host.
        if (!design.topology().clustered() && group.replicaTarget() == ReplicaTarget.NONE) {
            Optional.ofNullable(unsimulated.get(Need.SITE_DISASTER))
                    .filter(site -> site.technology() != Technology.BACKUP)
                    .ifPresent(site -> unsimulated.putIfAbsent(Need.UNPLANNED_HOST_FAILURE, site));
        }
        return new Tier(group.name(), group.demands(), unsimulated, siteDataLoss, doubts);
    }

    /// Returns what protects a group today, even if no requirement asks for it.
    private static Map<Need, UnsimulatedRecovery> inPlace(InfrastructureDesign design, VmGroup group) {
        Holdings have = design.values().stated();
        if (group.applicationReplicated()) {
            var application =
                    new UnsimulatedRecovery(Technology.APPLICATION_AVAILABILITY, Optional.empty(), Optional.empty());
            return Map.of(Need.UNPLANNED_HOST_FAILURE, application, Need.SITE_DISASTER, application);
        }
        if (have.told(COPIED_DISKS) == Told.YES && !design.topology().stretched()) {
            return Map.of(
                    Need.SITE_DISASTER,
                    new UnsimulatedRecovery(Technology.STORAGE_REPLICA, Optional.empty(), Optional.empty()));
        }
        return have.has(BACKUP_INTERVAL)
                ? Map.of(
                        Need.SITE_DISASTER,
                        new UnsimulatedRecovery(Technology.BACKUP, have.get(RESTORE_TIME), have.get(BACKUP_INTERVAL)))
                : Map.of();
    }

    /// Scenarios have no targets for storage, so it gets the demand for a host without its RPO and RTO.
    Demand demand(SingleFailure.Kind kind) {
        Need need = kind == SingleFailure.Kind.SITE ? Need.SITE_DISASTER : Need.UNPLANNED_HOST_FAILURE;
        return demands.stream()
                .filter(demand -> demand.need() == need)
                .findFirst()
                .map(demand -> kind == SingleFailure.Kind.STORAGE ? Demand.of(need, demand.wanted()) : demand)
                .orElseGet(() -> Demand.of(need, Told.UNKNOWN));
    }

    /// What recovers a VM from the loss of its site also recovers it from the loss of its storage.
    Optional<UnsimulatedRecovery> unsimulated(SingleFailure.Kind kind) {
        Optional<UnsimulatedRecovery> host = Optional.ofNullable(unsimulated.get(Need.UNPLANNED_HOST_FAILURE));
        Optional<UnsimulatedRecovery> site = Optional.ofNullable(unsimulated.get(Need.SITE_DISASTER));
        return switch (kind) {
            case HOST -> host;
            case STORAGE -> site.or(() -> host);
            case SITE -> site;
            case WITNESS, WAN_LINK -> Optional.empty();
        };
    }
}
