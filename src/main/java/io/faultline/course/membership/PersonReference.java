package io.faultline.course.membership;

import java.util.List;
import java.util.Map;

/// A column that names a learner, and that a merge points to the kept learner. A new foreign key to `person` needs
/// an entry in [#MOVED] or [#NOT_MOVED]; a test checks that.
///
/// @param key the other columns that identify a row among those of one learner. If both learners have a row with
///     the same key, the kept learner's stays and the other is deleted; undoing the merge restores it.
/// @param label what the preview calls the rows, in the plural; empty to leave them out of it
record PersonReference(String table, String column, List<String> key, String label) {

    static final PersonReference ATTEMPTS = of("attempt", "owner_id", "", "id");
    static final PersonReference WORKSHOPS = of("workshop", "owner_id", "", "id");

    static final List<PersonReference> MOVED = List.of(
            ATTEMPTS,
            WORKSHOPS,
            of("saved_environment", "owner_id", "Environments", "id"),
            of("exam_extra_time", "learner_id", "Extra time for exams", "class_id"),
            of("exam_make_up", "learner_id", "Make-up exams", "assignment_id"),
            of("announcement", "learner_id", "Personal announcements", "id"),
            of("announcement_read", "learner_id", "", "announcement_id"),
            of("help_request", "learner_id", "Help requests", "id"),
            of("exam_pause", "learner_id", "", "id"),
            of("lti_score", "learner_id", "", "id"),
            of("assignment_allowance", "learner_id", "Exceptions", "assignment_id"),
            of("grade_award", "learner_id", "Final grade overrides", "assignment_id"),
            of("released_exam_result", "learner_id", "", "assignment_id"),
            of("external_identity", "person_id", "Single sign-on accounts", "issuer", "subject"),
            of("enrolment", "merged_into", "", "person_id"));

    /// The other foreign keys to `person`, each with the reason.
    static final Map<String, String> NOT_MOVED = Map.ofEntries(
            Map.entry("assigned_attempt.learner_id", "follows its attempt, and is renumbered by MergeTables"),
            Map.entry("enrolment.person_id", "stays as the hidden row of the merged account"),
            Map.entry("sign_in.person_id", "is deleted when the merged account is signed out"),
            Map.entry("remembered_computer.person_id", "is deleted when the merged account is signed out"),
            Map.entry("guest_activity.guest_id", "guests only"),
            Map.entry("undoable_action.learner_id", "concerns the account as it was"),
            Map.entry("announcement.author_id", "staff only"),
            Map.entry("authored_lab.owner_id", "staff only"),
            Map.entry("lab_publication_request.person_id", "staff only"),
            Map.entry("lti_staff.person_id", "staff only"),
            Map.entry("class_staff.person_id", "staff only"),
            Map.entry("course.owner_id", "staff only"),
            Map.entry("grade_award.grader_id", "staff only"),
            Map.entry("grade_override.grader_id", "staff only"),
            Map.entry("manual_mark.grader_id", "staff only"),
            Map.entry("regrade_job.who_id", "staff only"),
            Map.entry("staff_invitation.invited_by", "staff only"));

    private static PersonReference of(String table, String column, String label, String... key) {
        return new PersonReference(table, column, List.of(key), label);
    }

    String name() {
        return table + "." + column;
    }
}
