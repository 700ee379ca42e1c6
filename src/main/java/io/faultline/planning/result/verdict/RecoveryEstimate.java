package io.faultline.planning.result.verdict;

import io.faultline.advisor.Demand;
import io.faultline.advisor.Told;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The worst data loss and outage that a design is calculated to have for one requirement.
///
/// @param phases what the outage consists of, in order; none when nothing is interrupted
/// @param restoreTest present if the outage rests on a restore that nobody measured
public record RecoveryEstimate(Duration rpo, List<Part> phases, Optional<RestoreTest> restoreTest) {

    public static final RecoveryEstimate NO_INTERRUPTION = new RecoveryEstimate(Duration.ZERO, List.of());

    /// A phase of a recovery.
    public enum Phase {
        HEARTBEAT_TIMEOUT("heartbeat timeout"),
        RESILIENCY_WAIT("resiliency period"),
        FAILOVER_DECISION("failover decision"),
        REPLICA_FAILOVER("failover"),
        GUEST_SHUTDOWN("guest shutdown"),
        FINAL_REPLICATION("final replication"),
        AZURE_PROVISIONING("VM creation in Azure"),
        BACKUP_RESTORE("restore"),
        APPLICATION_FAILOVER("application failover"),
        VM_BOOT("VM boot"),
        VM_START_QUEUE("start of further VMs");

        private final String title;

        Phase(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    /// The length of one phase.
    ///
    /// @param assumed whether the length is a planning value and not a stated or documented one
    public record Part(Phase phase, Duration length, boolean assumed) {}

    public RecoveryEstimate(Duration rpo, List<Part> phases) {
        this(rpo, phases, Optional.empty());
    }

    /// Returns the outage as a result to show; empty if it depends on a test restore.
    public Optional<Duration> knownRto() {
        return restoreTest.isPresent() ? Optional.empty() : Optional.of(rto());
    }

    /// Returns the sum of the phases, in which an untested restore takes as long as it may.
    public Duration rto() {
        return phases.stream().map(Part::length).reduce(Duration.ZERO, Duration::plus);
    }

    /// Returns the length of a phase; zero if the recovery does not have it.
    public Duration length(Phase phase) {
        return phases.stream()
                .filter(part -> part.phase() == phase)
                .map(Part::length)
                .reduce(Duration.ZERO, Duration::plus);
    }

    /// Returns whether the outage includes a planning value, or the time that a person takes.
    public boolean isEstimated() {
        return isManual() || phases.stream().anyMatch(Part::assumed);
    }

    /// Returns whether someone must decide to fail over.
    public boolean isManual() {
        return phases.stream().anyMatch(part -> part.phase() == Phase.FAILOVER_DECISION);
    }

    public boolean meets(Demand demand) {
        return demand.rpo().holds(target -> rpo.compareTo(target) <= 0) != Told.NO
                && demand.rto().holds(target -> rto().compareTo(target) <= 0) != Told.NO;
    }

    public boolean restartsVms() {
        for (Part part : phases) {
            if (part.phase() == Phase.VM_BOOT) {
                return true;
            }
        }
        return false;
    }
}
