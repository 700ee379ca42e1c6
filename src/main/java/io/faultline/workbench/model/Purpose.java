package io.faultline.workbench.model;

/// What an attempt is for.
public enum Purpose {
    /// Its owner's own wish.
    PRACTICE,
    /// Somebody gave it to them, and has released its grades.
    GIVEN,
    /// The same, before that: how a person marks it is not told yet.
    UNRELEASED,
    /// The same, and they may not even be told what it came to.
    WITHHELD,
    /// It was assigned as practice, which is done or not done.
    ASSIGNED_PRACTICE;

    /// Returns whether its points are a grade. Otherwise, it has Undo, and the help in an incident is free.
    public boolean isGraded() {
        return this != PRACTICE && this != ASSIGNED_PRACTICE;
    }
}
