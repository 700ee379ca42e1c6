package io.faultline.planning.report;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/// What people add to a decision. Any text may be empty.
///
/// @param title  of the workshop; if empty, the record uses the scenario's name
/// @param review when the decision is to be reviewed
/// @param rehearsals the result of each rehearsed procedure of the design
/// @param version under which a workshop freezes the record; 0 if it is not frozen
public record DecisionNotes(
        String title,
        Optional<LocalDate> date,
        String decidedBy,
        String reason,
        String objections,
        Optional<LocalDate> review,
        List<Position> positions,
        List<Action> actions,
        List<Rehearsal> rehearsals,
        int version) {

    public static final DecisionNotes NONE =
            new DecisionNotes("", Optional.empty(), "", "", "", Optional.empty(), List.of(), List.of());

    /// The revealed position of one participant.
    ///
    /// @param stance follows the name, such as `agrees` or `prefers Stretch cluster`
    public record Position(String participant, boolean agrees, String stance, String reason) {}

    /// A rehearsed procedure.
    ///
    /// @param outcome sentences that say whether it passed, without a figure
    /// @param figures sentences with what this one run measured; may be empty
    public record Rehearsal(String procedure, String outcome, String figures) {}

    public record Action(String text, String owner, Optional<LocalDate> due) {}

    public DecisionNotes {
        positions = List.copyOf(positions);
        actions = List.copyOf(actions);
        rehearsals = List.copyOf(rehearsals);
    }

    public DecisionNotes(
            String title,
            Optional<LocalDate> date,
            String decidedBy,
            String reason,
            String objections,
            Optional<LocalDate> review,
            List<Position> positions,
            List<Action> actions) {
        this(title, date, decidedBy, reason, objections, review, positions, actions, List.of(), 0);
    }

    public DecisionNotes withVersion(int number) {
        return new DecisionNotes(
                title, date, decidedBy, reason, objections, review, positions, actions, rehearsals, number);
    }

    public DecisionNotes withRehearsals(List<Rehearsal> results) {
        return new DecisionNotes(
                title, date, decidedBy, reason, objections, review, positions, actions, results, version);
    }
}
