package io.faultline.course.roster;

import io.faultline.account.credentials.SignInCode;
import io.faultline.account.person.Person;
import java.util.List;

/// What became of a list that was to be applied. All of it is done, or nothing.
public sealed interface RosterResult {

    /// The sign-in codes are shown now and never again.
    record Applied(List<NewLearner> enrolled, int changed, int left) implements RosterResult {}

    /// A learner who has yet to sign in with this one-time code.
    ///
    /// @param email where a mail merge can send the code; may be empty
    record NewLearner(Person person, String email, SignInCode code) {}

    /// The class is not as it was in the preview, as after applying it once: this is what the list would do now.
    record Stale(RosterPreview now) implements RosterResult {}

    record ClassFull(int most) implements RosterResult {}

    record ClassClosed(String className) implements RosterResult {}

    /// A choice names somebody whom the line cannot be.
    record BadChoice(int line, String why) implements RosterResult {}
}
