package io.faultline.planning.result.verdict;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.Piece;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Times;
import io.faultline.advisor.facts.CheckOutcome;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Something that must be confirmed or done, apart from the purchases, for the results of a design to hold.
///
/// @param text a short sentence
/// @param detail the full wording, as in the decision record
/// @param rule the ID of the rule behind it; empty for a remark on the bill, a setting or the conversion
/// @param fields the scenario values that would settle it; empty for work
/// @param changes the required changes that it states; empty for any other kind
public record DesignCondition(
        Kind kind, String text, String detail, String rule, List<ScenarioField<?>> fields, List<Change> changes) {

    public DesignCondition(Kind kind, String text, String detail, String rule, List<ScenarioField<?>> fields) {
        this(kind, text, detail, rule, fields, List.of());
    }

    /// Where a condition comes from.
    public enum Kind {
        /// A required change that the bill does not state in full.
        CHANGE,
        /// A limit on a figure that nobody stated.
        LIMIT,
        /// Something to check about the hosts or the storage.
        EQUIPMENT,
        /// Advice about the hosts or the setup, on which no verdict depends.
        REMARK,
        /// A replication setting on which the calculated RPO rests.
        SETTING,
        /// The conversion of VMware VMs.
        CONVERSION,
        /// Hosts that run the VMware VMs while their own hosts are rebuilt.
        INTERIM
    }

    /// Returns what a change requires beyond its lines on the bill. These do not state how near the second site must
    /// be, how VMs move to another processor vendor, or the resiliency that drives were sized for.
    public static Optional<DesignCondition> of(Change change) {
        if (change.piece() == Piece.SETTING && change.values().has(ScenarioField.NEW_HOSTS)) {
            return Optional.empty(); // The lines of the new hosts name their processor.
        }
        String rule = change.causes().stream().map(Check::rule).findFirst().orElse("");
        if (!change.isOnBill()
                || change.values().has(ScenarioField.ROUND_TRIP)
                || (change.piece() == Piece.PROCESSORS && change.values().has(ScenarioField.NEW_HOSTS))) {
            return Optional.of(new DesignCondition(
                    Kind.CHANGE, summarize(change) + ".", change.text() + ".", rule, List.of(), List.of(change)));
        }
        return change.values()
                .get(ScenarioField.RESILIENCY)
                .map(type -> "Create the volumes as " + type + ".")
                .map(text -> new DesignCondition(Kind.CHANGE, text, text, rule, List.of(), List.of(change)));
    }

    /// Returns the sentence to append to a witness that is only advised; empty for any other change.
    public static String remarkIfOptional(Change change, List<RequirementVerdict> requirements) {
        boolean optional = change.kind() == ChangeKind.WITNESS
                && change.causes().stream()
                        .noneMatch(
                                cause -> cause.result() == CheckOutcome.FAILED || cause.result() == CheckOutcome.OPEN)
                && requirements.stream()
                        .flatMap(verdict -> verdict.conditions().stream())
                        .noneMatch(needed -> needed.kind() == ChangeKind.WITNESS);
        return optional ? " Recommended; no verdict depends on it." : "";
    }

    /// Returns the condition with the groups that it concerns, in both its sentence and its full wording.
    public DesignCondition forGroups(List<String> names) {
        String groups = Phrases.shortList(names);
        String named = text.substring(0, text.length() - 1) + " for " + groups + ".";
        return withWording(named, detail.equals(text) ? named : "For " + groups + ": " + detail);
    }

    /// Returns the condition with a clause after its short sentence.
    public DesignCondition withReason(String clause) {
        return withWording(text.substring(0, text.length() - 1) + ", " + clause + ".", detail);
    }

    /// Returns the condition with more text after its full wording.
    public DesignCondition withDetail(String more) {
        return withWording(text, detail + more);
    }

    /// Joins this condition and another that has the same short sentence.
    public DesignCondition merge(DesignCondition other) {
        return new DesignCondition(
                kind,
                text,
                detail.equals(other.detail) ? detail : detail + " " + other.detail,
                rule,
                fields,
                Stream.concat(changes.stream(), other.changes.stream()).toList());
    }

    private DesignCondition withWording(String shortSentence, String fullWording) {
        return new DesignCondition(kind, shortSentence, fullWording, rule, fields, changes);
    }

    private static String summarize(Change change) {
        Holdings values = change.values();
        Optional<String> summary = switch (change.kind()) {
            case WITNESS -> values.get(ScenarioField.WITNESS_KIND).map(kind -> "Configure a " + Phrases.witness(kind));
            case PROCESSOR_COMPATIBILITY -> Optional.of("Enable processor compatibility mode");
            case STANDBY_HOST -> Optional.of("Keep one large host free for failover");
            case REPLICA_REPAIR -> Optional.of("Repair the existing replicas");
            case NODE_VOTES -> Optional.of("Correct the node votes");
            case CLUSTERED_ROLES -> Optional.of("Make the unclustered VMs clustered roles");
            case START_PRIORITY -> Optional.of("Let the protected VMs start automatically");
            case POSSIBLE_OWNERS -> Optional.of("Add possible owners to the restricted VMs");
            case STORAGE_REPLICA -> Optional.of("Set up Storage Replica");
            case SEEDING -> Optional.of("Seed the replicas from external media");
            case RECOVERY_TEST ->
                values.get(ScenarioField.DECISION)
                        .map(time -> "Start the failover within " + Times.words(time) + ", at any hour")
                        .or(() -> values.get(ScenarioField.RESTORE_TIME)
                                .map(time -> "Show in a test that a restore takes at most " + Phrases.hours(time)));
            case BACKUP -> values.get(ScenarioField.RESTORE_HOSTS).map(_ -> "Arrange off-site hosts for a restore");
            default -> Optional.empty();
        };
        return summary.orElse(change.text());
    }
}
