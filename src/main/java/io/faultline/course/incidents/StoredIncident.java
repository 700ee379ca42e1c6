package io.faultline.course.incidents;

import io.faultline.account.person.PersonId;
import io.faultline.lab.Lab;
import io.faultline.lab.incident.CauseSummary;
import io.faultline.lab.incident.IncidentDraw;
import io.faultline.lab.incident.IncidentSeries;
import io.faultline.workbench.model.AttemptId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// A stored attempt at an incident, with its secrets.
///
/// @param revision the series as it was when the attempt began; empty if it can no longer be read
/// @param debriefAt since when the learner can read the debrief
/// @param regraded the JSON of the published regrade that is in force
record StoredIncident(
        AttemptId id,
        PersonId owner,
        IncidentSeries series,
        Optional<Lab> revision,
        long seed,
        String title,
        Instant startedAt,
        boolean assigned,
        boolean closed,
        Optional<Instant> submittedAt,
        Optional<Instant> debriefAt,
        Optional<String> regraded) {
    /// Without a limit, a cause could never be solved unaided after each of its few objects was drawn once.
    private static final Duration REMEMBERED = Duration.ofDays(7);

    Optional<IncidentDraw.Key> draw() {
        return revision.flatMap(Lab::incident).map(incident -> incident.keyOf(seed));
    }

    List<String> causeIds() {
        return draw().map(IncidentDraw.Key::causeIds).orElse(List.of());
    }

    List<CauseSummary> causes() {
        List<String> ids = causeIds();
        return revision.flatMap(Lab::incident).stream()
                .flatMap(incident -> incident.causes().stream())
                .filter(cause -> ids.contains(cause.id()))
                .toList();
    }

    boolean isRememberedAt(Instant time) {
        return debriefAt.filter(since -> time.isBefore(since.plus(REMEMBERED))).isPresent();
    }

    /// Returns whether the debrief of another attempt of its owner gave this one away before it was submitted.
    ///
    /// @param gaveUp whether the other one was not solved; its solution then gives away the cause on any object
    boolean repeats(StoredIncident other, boolean gaveUp) {
        if (!owner.equals(other.owner) || submittedAt.isEmpty() || other.debriefAt.isEmpty()) {
            return false;
        }
        int order = other.debriefAt.get().compareTo(submittedAt.get());
        return (order < 0 || (order == 0 && other.id.value() < id.value()))
                && (seed == other.seed || other.isRememberedAt(startedAt))
                && draw().isPresent()
                && (gaveUp ? !Collections.disjoint(causeIds(), other.causeIds()) : draw().equals(other.draw()));
    }
}
