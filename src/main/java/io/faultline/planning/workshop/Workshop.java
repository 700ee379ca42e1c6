package io.faultline.planning.workshop;

import io.faultline.planning.result.failure.SingleFailure;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/// A workshop as one viewer may see it.
///
/// @param revision   changes whenever the inventory, the scenario (except its prices and compared
///                   architectures) or the options do
/// @param invitation the secret of the invitation link; only for the facilitator, and only while people can join
/// @param revealed   whether everyone sees all positions
/// @param decisions  newest first
public record Workshop(
        WorkshopId id,
        String title,
        boolean facilitating,
        int revision,
        Optional<String> invitation,
        boolean revealed,
        List<Participant> participants,
        Optional<InjectedFailure> failure,
        WorkshopSelection selection,
        List<Action> actions,
        List<FrozenDecision> decisions) {

    /// Someone who has joined by an invitation.
    ///
    /// @param own       whether it is the viewer
    /// @param hasAccess false once revoked
    /// @param position  empty if there is none, or if it is hidden from the viewer
    public record Participant(
            long id, String name, boolean own, boolean hasAccess, boolean hasPosition, Optional<Position> position) {}

    /// A participant's choice of a design.
    ///
    /// @param design    its label at that time
    /// @param designKey its stable key; empty in a position of an earlier release, and for "None of these"
    /// @param revision  that of the workshop when it was taken
    public record Position(String design, String designKey, String reason, int revision) {}

    public record InjectedFailure(SingleFailure failure, Instant at) {}

    public record Action(long id, String text, String owner, Optional<LocalDate> due) {}

    public record FrozenDecision(int version, int revision, String design, Instant at) {}

    /// One row of the list of workshops.
    ///
    /// @param decisions how many versions are frozen
    public record Summary(
            WorkshopId id, String title, boolean facilitating, int participants, int decisions, Instant updatedAt) {}

    public Optional<Participant> self() {
        return participants.stream().filter(Participant::own).findFirst();
    }
}
