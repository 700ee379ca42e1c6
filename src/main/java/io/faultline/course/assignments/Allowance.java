package io.faultline.course.assignments;

import io.faultline.account.person.PersonId;
import java.util.Optional;

/// What one learner is allowed beyond the others.
///
/// @param extraMinutes by so much later it is due and closes
/// @param attempts     so many instead of those of everybody, 0 for any number; empty for as many as everybody
public record Allowance(PersonId learner, int extraMinutes, Optional<Integer> attempts, String reason) {

    public static final int MOST_MINUTES = 60 * 24 * 366;
    public static final int MOST_ATTEMPTS = 1_000;

    /// What is wrong with it, in a sentence.
    public Optional<String> fault() {
        if (extraMinutes < 0 || extraMinutes > MOST_MINUTES) {
            return Optional.of("Extra time must be between 0 minutes and one year.");
        }
        return attempts.filter(most -> most < 0 || most > MOST_ATTEMPTS)
                .map(many -> "The number of attempts must be between 0 (unlimited) and " + MOST_ATTEMPTS + ".");
    }

    /// As it stands in the audit.
    public String words() {
        return extraMinutes + " more minutes"
                + attempts.map(most -> most == 0 ? ", any number of attempts" : ", " + most + " attempts")
                        .orElse("");
    }
}
