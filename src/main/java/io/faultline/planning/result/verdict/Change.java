package io.faultline.planning.result.verdict;

import io.faultline.advisor.ActualEnvironment;
import io.faultline.advisor.ActualEnvironment.FailoverRestriction;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Piece;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.TargetHardware;
import io.faultline.advisor.Workload;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.design.Topology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Something to buy or configure for a design, with the scenario values that result.
///
/// @param text                an instruction with exact figures, without a final period
/// @param causes              the checks that asked for it, one for each rule
/// @param replicatedWorkloads indexes of the workloads that get `applicationReplication: yes`
public record Change(
        Piece piece,
        String text,
        List<Check> causes,
        ChangeSubject subject,
        Holdings values,
        List<Integer> replicatedWorkloads) {

    /// Changes no value, but where the VMs of an inventory run.
    public static final Change FREE_HOST = new Change(
            Piece.SETTING,
            "Keep one of the largest hosts free for failover: move its VMs, and turn off VM load balancing",
            List.of(),
            new ChangeSubject(ChangeKind.STANDBY_HOST, ChangeSite.PRIMARY, "freeHost"),
            Holdings.UNKNOWN,
            List.of());

    /// Changes no value, but the health of an inventory's replicas.
    public static final Change REPAIR_REPLICAS = new Change(
            Piece.SETTING,
            "Check the existing replicas, and resume or resynchronize each until its health is Normal",
            List.of(),
            new ChangeSubject(ChangeKind.REPLICA_REPAIR, ChangeSite.BOTH, "repairReplicas"),
            Holdings.UNKNOWN,
            List.of());

    /// The topic of the replication frequency that is set only because an ordered link is sized for it.
    public static final String SIZING_FREQUENCY = "sizingFrequency";

    /// Puts every change after its prerequisites.
    public static final Comparator<Change> IN_SETUP_ORDER = Comparator.comparing(Change::kind);

    public static <T> Change of(Piece piece, String text, ScenarioField<T> field, T value) {
        return ofValues(piece, text, field, Holdings.UNKNOWN.with(field, value));
    }

    /// Returns a change of several values, of which one field is the subject.
    public static Change ofValues(Piece piece, String text, ScenarioField<?> field, Holdings values) {
        return new Change(piece, text, List.of(), ChangeSubject.of(field, values), values, List.of());
    }

    /// Returns a change of no value, which removes a restriction from the VMs of an inventory.
    public static Change removing(FailoverRestriction restriction, String text) {
        return new Change(Piece.SETTING, text, List.of(), ChangeSubject.of(restriction), Holdings.UNKNOWN, List.of());
    }

    /// Returns the change with causes that do not present an unanswered question as answered with No.
    public Change withUnanswered(ScenarioField<?> field) {
        if (!values.has(field)) {
            return this;
        }
        String reason = "\"" + field.label() + "\" was not answered, so the design includes it.";
        List<Check> reworded = causes.stream()
                .map(cause -> cause.result() == CheckOutcome.FAILED
                        ? cause.withText(reason, "").withoutInputs()
                        : cause)
                .toList();
        return withCauses(reworded);
    }

    public ChangeKind kind() {
        return subject.kind();
    }

    /// Returns the key by which a later change replaces this one.
    public String topic() {
        return subject.key();
    }

    /// Returns where the change is made. The nodes of a stretch cluster are configured alike at both sites.
    public ChangeSite site(Topology topology) {
        return switch (subject.site()) {
            case SECOND -> ChangeSite.SECOND;
            case BOTH -> topology.secondaryHosts() > 0 ? ChangeSite.BOTH : ChangeSite.PRIMARY;
            case PRIMARY ->
                topology.stretched() && piece != Piece.HOSTS && piece != Piece.MEMORY
                        ? ChangeSite.BOTH
                        : ChangeSite.PRIMARY;
        };
    }

    /// Returns whether the change is only a purchase, which needs no step in a runbook.
    public boolean isPurchase() {
        return kind().isPurchase();
    }

    /// Returns whether the bill of materials lists the whole change, as a purchase or as work.
    public boolean isOnBill() {
        return isPurchase()
                || piece == Piece.OTHER
                || kind() == ChangeKind.SECOND_INSTANCE
                || (kind() == ChangeKind.JOIN_SITES && !piece.isFree());
    }

    public <T> Change and(ScenarioField<T> field, T value) {
        return new Change(piece, text, causes, subject, values.with(field, value), replicatedWorkloads);
    }

    public Change withText(String other) {
        return new Change(piece, other, causes, subject, values, replicatedWorkloads);
    }

    public Change withCauses(List<Check> checks) {
        return new Change(piece, text, checks, subject, values, replicatedWorkloads);
    }

    /// Returns the failures that it resolves; empty if it only settles a question.
    public String reason() {
        return Check.select(causes.stream(), CheckOutcome.FAILED).stream()
                .map(Check::text)
                .collect(Collectors.joining(" "));
    }

    /// Returns this change in place of an earlier one on the same topic, which keeps its causes and its other values.
    public Change replacing(Change earlier) {
        return new Change(
                piece,
                text,
                Stream.concat(
                                earlier.causes.stream(),
                                causes.stream()
                                        .filter(cause -> earlier.causes.stream()
                                                .noneMatch(known -> known.rule().equals(cause.rule()))))
                        .toList(),
                subject,
                earlier.values.overriddenBy(values),
                replicatedWorkloads);
    }

    /// Returns the scenario as it is after the changes.
    public static Scenario applyAll(Scenario scenario, Collection<Change> changes) {
        Holdings values = Holdings.UNKNOWN;
        List<Workload> workloads = new ArrayList<>(scenario.workloads());
        for (Change change : changes) {
            values = values.overriddenBy(change.values);
            change.replicatedWorkloads.forEach(
                    index -> workloads.set(index, workloads.get(index).withApplicationReplication()));
        }
        Scenario changed = scenario.withChanges(values).withWorkloads(workloads);
        List<ChangeKind> kinds = changes.stream().map(Change::kind).toList();
        ActualEnvironment actual = changed.actual();
        for (FailoverRestriction restriction : FailoverRestriction.values()) {
            actual = kinds.contains(ChangeSubject.of(restriction).kind()) ? actual.without(restriction) : actual;
        }
        actual = kinds.contains(ChangeKind.REPLICA_REPAIR) ? actual.withRepairedReplicas() : actual;
        return changed.withActual(kinds.contains(ChangeKind.STANDBY_HOST) ? actual.withFreeHost() : actual);
    }

    /// Returns whether the user asked for the change: a listed purchase, or a part of ordering and setting up hosts.
    /// A site that does not exist is always a condition.
    public boolean isRequested(Scenario scenario) {
        TargetHardware target = scenario.target();
        boolean ordered = subject.site() != ChangeSite.SECOND || target.values().has(ScenarioField.SECOND_SITE_HOSTS);
        boolean replacesHosts = target.is(TargetHardware.Strategy.REPLACE)
                && !EnumSet.of(
                                ChangeKind.LINK,
                                ChangeKind.AZURE_SUBSCRIPTION,
                                ChangeKind.BACKUP,
                                ChangeKind.SECOND_INSTANCE)
                        .contains(kind());
        boolean addsHosts = target.is(TargetHardware.Strategy.EXTEND)
                && EnumSet.of(ChangeKind.HOSTS, ChangeKind.HOST_PARTS, ChangeKind.STORAGE, ChangeKind.LICENSE)
                        .contains(kind());
        boolean listed = isPurchase()
                && scenario.have().get(ScenarioField.BUY).orElse(List.of()).contains(piece);
        return !isUncertain() && kind() != ChangeKind.SITE && (listed || (ordered && (replacesHosts || addsHosts)));
    }

    /// Returns whether the change may turn out to be impossible, whatever is bought.
    public boolean isUncertain() {
        return kind() == ChangeKind.RECOVERY_TEST || values.has(ScenarioField.ROUND_TRIP);
    }

    /// Returns whether another change does the same, whichever checks asked for it.
    public boolean hasSameEffect(Change other) {
        return subject.equals(other.subject)
                && values.equals(other.values)
                && replicatedWorkloads.equals(other.replicatedWorkloads);
    }
}
