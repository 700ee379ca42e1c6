package io.faultline.course.classes;

import io.faultline.account.Admission;
import io.faultline.account.ReturnKey;

/// The result of entering a one-time sign-in code.
public sealed interface FirstSignInResult {

    /// The code is used up. The phrase is shown now and never again.
    ///
    /// @param hasAttempts whether the learner has worked before, and got the code in place of a lost phrase
    record Accepted(Admission admission, ReturnKey phrase, CourseClass into, boolean hasAttempts)
            implements FirstSignInResult {}

    /// The reason is written for the learner.
    record Refused(String reason) implements FirstSignInResult {}

    record TooSoon(int seconds) implements FirstSignInResult {}
}
