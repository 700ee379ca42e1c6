package io.faultline.ui.course.live;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Presence;
import io.faultline.course.incidents.IncidentRecord;
import io.faultline.course.live.ClassActivity;
import io.faultline.lab.Mode;
import io.faultline.ui.exam.DurationText;
import io.faultline.workbench.model.AttemptAccess;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/// What a learner's card shows besides the progress of the attempt.
///
/// @param online whether the learner has any page open
/// @param purpose names the assignment, or says that it is practice; empty without an attempt
/// @param examTime the time left in an open exam and whether it is paused; otherwise empty
record SeatContext(
        boolean online,
        String purpose,
        String examTime,
        boolean paused,
        boolean wantsHelp,
        Optional<IncidentRecord> incident) {

    /// Orders the attempts of a learner so that the one for their card is the greatest. Among open tabs the latest
    /// to be opened wins, because the times at which they were last seen keep overtaking each other.
    static Comparator<Presence> relevance(ClassActivity activity) {
        return Comparator.<Presence, Boolean>comparing(
                        one -> activity.openExams().containsKey(one.attempt()))
                .thenComparing(one -> one.isHere() && !one.isHandedIn())
                .thenComparing(Presence::isHere)
                .thenComparing(one -> one.hereSince().orElse(one.lastSeen()));
    }

    static SeatContext of(PersonId learner, Optional<Presence> shown, ClassActivity activity, Instant now) {
        Optional<AttemptAccess> exam = shown.map(one -> activity.openExams().get(one.attempt()));
        return new SeatContext(
                activity.online().contains(learner)
                        || shown.filter(Presence::isHere).isPresent(),
                shown.map(one -> describePurpose(one, activity)).orElse(""),
                exam.map(access -> describeTime(access, now)).orElse(""),
                exam.filter(access -> access.state() == AttemptAccess.State.PAUSED)
                        .isPresent(),
                false,
                shown.map(one -> activity.incidents().get(one.attempt())));
    }

    private static String describePurpose(Presence attempt, ClassActivity activity) {
        String assignment = activity.assignmentTitles().get(attempt.attempt());
        if (assignment == null) {
            if (activity.incidents().containsKey(attempt.attempt())) {
                return "Practice incident";
            }
            return attempt.lab().isEmpty() ? "Sandbox" : "Practice: " + attempt.title();
        }
        boolean exam = attempt.standing().filter(one -> one.mode() == Mode.EXAM).isPresent();
        return (exam ? "Exam: " : "Assignment: ") + assignment;
    }

    private static String describeTime(AttemptAccess access, Instant now) {
        Optional<String> left = access.remaining(now).map(time -> DurationText.of(time) + " left");
        return switch (access.state()) {
            case PAUSED -> "Paused" + left.map(text -> ", " + text).orElse("");
            case TIME_UP -> "Time is up";
            case OPEN, READ_ONLY, WITHHELD -> left.orElse("");
        };
    }

    String summary() {
        return examTime.isEmpty() ? purpose : examTime + " · " + purpose;
    }
}
