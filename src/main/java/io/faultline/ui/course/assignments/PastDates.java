package io.faultline.ui.course.assignments;

import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Checks whether the dates of a new assignment have already passed.
@NullMarked
record PastDates(Optional<Dates> dates, Instant now) {
    /// Returns why learners could not start the assignment, if so.
    Optional<String> refusal(LateRule late) {
        if (dates.filter(entered -> entered.isClosed(now)).isPresent()) {
            return Optional.of("The closing date has passed, so learners could not start. Enter later dates.");
        }
        return isOverdue() && late instanceof LateRule.NotAccepted
                ? Optional.of(
                        "The due date has passed and late work gets no credit, so learners could not start. Enter a later due date.")
                : Optional.empty();
    }

    /// Returns a warning if the due date has passed, or else an empty string.
    ///
    /// @param dueDate what the form calls the due date
    String warning(String dueDate) {
        return isOverdue()
                ? "The " + dueDate
                        + " has passed. Overdue assignments count as 0 until learners submit them, and are then late."
                : "";
    }

    private boolean isOverdue() {
        return dates.flatMap(Dates::dueAt).filter(due -> !now.isBefore(due)).isPresent();
    }
}
