package io.faultline.course.audit;

/// What can be done that somebody may ask about one day.
public enum AuditKind {
    LEARNER_ENROLLED("enrolled a learner"),
    LEARNER_JOINED("joined the class"),
    KEY_RENEWED("reset a learner's recovery phrase"),
    LEARNER_CHANGED("changed a learner's details"),
    LEARNER_LEFT("removed a learner from the class"),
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
    DEDUCTION_WAIVED("waived a deduction"),
    DEDUCTION_RESTORED("restored a deduction"),
    HEALTH_CHECK_REVIEWED("reviewed an attempt whose health check did not finish"),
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
    GUESTS_SIGNED_OUT("signed out all guests"),
    CLASS_CHANGED("changed the class settings"),
    CLASS_COPIED("copied the class"),
    CLASS_DELETED("deleted the class"),
    CLASS_RESTORED("restored the class"),
    CLASS_ERASED("permanently deleted another class of this course"),
    STAFF_INVITED("invited a staff member"),
    INVITATION_REVOKED("revoked an invitation"),
    STAFF_JOINED("joined the staff"),
    STAFF_CHANGED("changed a staff member's role"),
    STAFF_REMOVED("removed a staff member"),
    LEARNERS_MERGED("merged two learners"),
    MERGE_UNDONE("undid a merge of two learners"),
    ROSTER_EXPORTED("exported the roster"),
    SIGN_IN_CODE_ISSUED("issued a first sign-in code"),
    LEARNER_DATA_EXPORTED("exported a learner's data"),
    LEARNER_DELETION_SCHEDULED("scheduled the deletion of a learner"),
    LEARNER_DELETION_CANCELED("canceled the deletion of a learner"),
    LEARNER_DELETED("deleted a learner's data"),
    ASSIGNMENT_RESTORED("restored an assignment"),
    RUBRIC_CHANGED("changed a rubric"),
    EXAM_SET_UP("set up an exam"),
    EXAM_SETTINGS_CHANGED("changed the exam settings"),
    EXAM_PAUSED("paused an exam"),
    EXAM_RESUMED("resumed an exam"),
    EXTRA_TIME_CHANGED("changed a learner's extra time"),
    MAKE_UP_GRANTED("granted a make-up exam"),
    MAKE_UP_REVOKED("revoked a make-up exam"),
    LAB_PUBLISHED("published a lab"),
    LAB_UNPUBLISHED("unpublished a lab"),
    PLATFORM_LINKED("linked a learning platform"),
    PLATFORM_UNLINKED("unlinked a learning platform"),
    PLATFORM_ROSTER_SYNCED("synchronized the roster with the learning platform");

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
                    DEDUCTION_WAIVED,
                    DEDUCTION_RESTORED,
                    HEALTH_CHECK_REVIEWED,
                    AWARD_GIVEN,
                    AWARD_TAKEN_BACK,
                    RELEASED,
                    RELEASE_TAKEN_BACK,
                    REGRADE_PUBLISHED,
                    REGRADE_UNDONE,
                    ASSIGNMENT_RESTORED,
                    RUBRIC_CHANGED,
                    EXAM_SET_UP,
                    EXAM_SETTINGS_CHANGED,
                    EXAM_PAUSED,
                    EXAM_RESUMED,
                    MAKE_UP_GRANTED,
                    MAKE_UP_REVOKED,
                    EXTRA_TIME_CHANGED -> true;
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
                    GUESTS_SIGNED_OUT,
                    CLASS_CHANGED,
                    CLASS_COPIED,
                    CLASS_DELETED,
                    CLASS_RESTORED,
                    CLASS_ERASED,
                    STAFF_INVITED,
                    INVITATION_REVOKED,
                    STAFF_JOINED,
                    STAFF_CHANGED,
                    STAFF_REMOVED,
                    LEARNERS_MERGED,
                    MERGE_UNDONE,
                    ROSTER_EXPORTED,
                    SIGN_IN_CODE_ISSUED,
                    LEARNER_DATA_EXPORTED,
                    LEARNER_DELETION_SCHEDULED,
                    LEARNER_DELETION_CANCELED,
                    LEARNER_DELETED,
                    LAB_PUBLISHED,
                    LAB_UNPUBLISHED,
                    PLATFORM_LINKED,
                    PLATFORM_UNLINKED,
                    PLATFORM_ROSTER_SYNCED -> false;
        };
    }

    /// Returns whether entries of this kind set or change a learner's name or IDs, and so need [AuditTerms].
    public boolean recordsIdentity() {
        return this == LEARNER_ENROLLED || this == LEARNER_JOINED || this == LEARNER_CHANGED;
    }

    /// As in "Ines … ": `overrode a check`.
    public String words() {
        return words;
    }
}
