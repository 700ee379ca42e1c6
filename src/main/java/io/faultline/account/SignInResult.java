package io.faultline.account;

/// What became of an attempt to sign in.
public sealed interface SignInResult {

    record SignedIn(Admission admission) implements SignInResult {}

    /// Which of them was wrong is not said.
    record WrongNameOrSecret() implements SignInResult {}

    /// A refusal that is not counted as a guess, so it can give its reason: a recovery phrase with three words, or
    /// the right phrase of a learner who has been removed.
    record Unreadable(String reason) implements SignInResult {}

    record TooSoon(int seconds) implements SignInResult {}
}
