package io.faultline.course.classes;

import io.faultline.account.credentials.ReturnKey;
import io.faultline.account.credentials.SignInCode;
import io.faultline.account.person.Person;

/// The result of entering a one-time sign-in code.
public sealed interface FirstSignInResult {

    /// The code is valid, and stays so until the learner confirms the phrase. Only then does the phrase work.
    ///
    /// @param hasAttempts whether the learner has worked before, and got the code in place of a lost phrase
    record Accepted(Person learner, SignInCode code, ReturnKey phrase, CourseClass into, boolean hasAttempts)
            implements FirstSignInResult {}

    /// The reason is written for the learner.
    record Refused(String reason) implements FirstSignInResult {}

    record TooSoon(int seconds) implements FirstSignInResult {}
}
