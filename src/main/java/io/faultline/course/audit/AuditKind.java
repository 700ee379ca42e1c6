package io.faultline.course.audit;

/// What can be done that somebody may ask about one day.
public enum AuditKind {
    LEARNER_ENROLLED("enrolled a learner"),
    LEARNER_JOINED("joined the class"),
    KEY_RENEWED("reset a learner's recovery phrase"),
    LEARNER_CHANGED("changed a learner's details"),
    LEARNER_LEFT("marked a learner as withdrawn"),
    LEARNER_RETURNED("re-enrolled a learner"),
    ASSIGNMENT_CREATED("created an assignment"),
    TERMS_CHANGED("changed the assignment settings"),
    ASSIGNMENT_TAKEN_BACK("removed an assignment"),
    DATES_CHANGED("changed the dates"),
    CANVAS_LINKED("linked the assignment to Canvas"),
    ALLOWANCE_GIVEN("added an exception for a learner"),
    ALLOWANCE_TAKEN_BACK("removed an exception"),
    MARK_GIVEN("scored a check"),
    CHECK_OVERRIDDEN("overrode a check"),
    TOTAL_OVERRIDDEN("overrode the total"),
    OVERRIDE_TAKEN_BACK("removed an override"),
    AWARD_GIVEN("overrode the final grade"),
    AWARD_TAKEN_BACK("removed the final grade override"),
    RELEASED("released the grades"),
    RELEASE_TAKEN_BACK("hid the released grades"),
    REGRADE_TRIED("previewed a regrade"),
    REGRADE_PUBLISHED("published a regrade"),
    REGRADE_DISCARDED("discarded a regrade"),
    REGRADE_UNDONE("undid a regrade"),
    EXPORTED("exported grades"),
    GUEST_ACCESS_CHANGED("changed guest access"),
    GUESTS_SIGNED_OUT("signed out all guests");

    private final String words;

    AuditKind(String words) {
        this.words = words;
    }

    /// It may have changed somebody's grade, or when it is seen.
    public boolean concernsLearner() {
        return switch (this) {
            case ASSIGNMENT_CREATED,
                    TERMS_CHANGED,
                    ASSIGNMENT_TAKEN_BACK,
                    DATES_CHANGED,
                    ALLOWANCE_GIVEN,
                    ALLOWANCE_TAKEN_BACK,
                    MARK_GIVEN,
                    CHECK_OVERRIDDEN,
                    TOTAL_OVERRIDDEN,
                    OVERRIDE_TAKEN_BACK,
                    AWARD_GIVEN,
                    AWARD_TAKEN_BACK,
                    RELEASED,
                    RELEASE_TAKEN_BACK,
                    REGRADE_PUBLISHED,
                    REGRADE_UNDONE -> true;
            case LEARNER_ENROLLED,
                    LEARNER_JOINED,
                    KEY_RENEWED,
                    LEARNER_CHANGED,
                    LEARNER_LEFT,
                    LEARNER_RETURNED,
                    CANVAS_LINKED,
                    REGRADE_TRIED,
                    REGRADE_DISCARDED,
                    EXPORTED,
                    GUEST_ACCESS_CHANGED,
                    GUESTS_SIGNED_OUT -> false;
        };
    }

    /// As in "Ines … ": `overrode a check`.
    public String words() {
        return words;
    }
}
