package io.faultline.course.membership;

/// Whether and how a learner on the roster can sign in.
public enum LearnerStatus {
    NOT_SIGNED_IN("Not signed in yet"),
    HAS_PHRASE("Has recovery phrase"),
    /// Signs in through LTI.
    PLATFORM("Learning platform"),
    /// Signs in through OpenID Connect.
    EXTERNAL("Single sign-on"),
    /// Marked by an earlier release: can sign in and practice, but gets no assignments.
    WITHDRAWN("Withdrawn"),
    REMOVED("Removed");

    private final String label;

    LearnerStatus(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }
}
