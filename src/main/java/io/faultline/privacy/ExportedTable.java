package io.faultline.privacy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// A table whose rows go into a learner's export.
///
/// @param owner the table that `column` leads to: `person`, `attempt` or `workshop`
/// @param section the name of the rows in the export
/// @param order the columns by which the rows are sorted
record ExportedTable(String table, String column, String owner, String section, String order) {

    static final String PERSON = "person";
    static final String ATTEMPT = "attempt";
    static final String WORKSHOP = "workshop";

    static final List<ExportedTable> ALL = List.of(
            new ExportedTable("enrolment", "person_id", PERSON, "enrollment", "class_id"),
            new ExportedTable("external_identity", "person_id", PERSON, "external_identities", "issuer, subject"),
            new ExportedTable("sign_in", "person_id", PERSON, "sign_ins", "expires_at"),
            new ExportedTable("remembered_computer", "person_id", PERSON, "remembered_computers", "used_at"),
            new ExportedTable("assignment_allowance", "learner_id", PERSON, "exceptions", "assignment_id"),
            new ExportedTable("grade_award", "learner_id", PERSON, "final_grade_overrides", "assignment_id"),
            new ExportedTable("exam_extra_time", "learner_id", PERSON, "extra_time", "class_id"),
            new ExportedTable("exam_make_up", "learner_id", PERSON, "make_up_exams", "assignment_id"),
            new ExportedTable("released_exam_result", "learner_id", PERSON, "released_exam_results", "assignment_id"),
            new ExportedTable("exam_pause", "learner_id", PERSON, "exam_pauses", "id"),
            new ExportedTable("lti_score", "learner_id", PERSON, "grades_for_the_learning_platform", "id"),
            new ExportedTable("saved_environment", "owner_id", PERSON, "environments", "id"),
            new ExportedTable("announcement", "learner_id", PERSON, "personal_announcements", "id"),
            new ExportedTable("announcement_read", "learner_id", PERSON, "announcements_read", "announcement_id"),
            new ExportedTable("help_request", "learner_id", PERSON, "help_requests", "id"),
            ofAttempt("assigned_attempt", "assignment", "attempt_no"),
            ofAttempt("attempt_sheet", "result", "attempt_id"),
            ofAttempt("attempt_check", "checks_and_answers", "check_no"),
            ofAttempt("answer_draft", "drafts", "check_id"),
            ofAttempt("manual_mark", "scores_and_comments", "check_id"),
            ofAttempt("grade_override", "overrides", "check_id"),
            ofAttempt("attempt_typed", "typed_commands", "typed_no"),
            ofAttempt("attempt_line", "journal", "seq"),
            ofAttempt("attempt_retry", "retry", "try_no"),
            ofAttempt("sandbox_design", "design", "attempt_id"),
            ofAttempt("regrade_row", "regrade_previews", "job_id"),
            ofAttempt("regrade_result", "published_regrades", "job_id"),
            ofAttempt("attempt_mark", "clock_checkpoints", "mark_no"),
            ofAttempt("attempt_stretch", "simulator_upgrades", "stretch_no"),
            ofAttempt("attempt_kept_check", "results_kept_after_upgrades", "stretch_no, check_id"),
            ofAttempt("attempt_keepsake", "last_view", "attempt_id"),
            new ExportedTable("workshop_action", "workshop_id", WORKSHOP, "actions", "id"),
            new ExportedTable("workshop_cluster", "workshop_id", WORKSHOP, "other_clusters", "cluster_name"),
            new ExportedTable("workshop_tier_rule", "workshop_id", WORKSHOP, "tier_rules", "rule_no"),
            new ExportedTable("workshop_decision", "workshop_id", WORKSHOP, "decisions", "version"),
            new ExportedTable("workshop_sandbox", "workshop_id", WORKSHOP, "sandboxes", "attempt_id"),
            new ExportedTable("workshop_inventory", "workshop_id", WORKSHOP, "inventory", "workshop_id"));

    /// The tables that refer to an exported one but are not exported, each with the reason.
    static final Map<String, String> LEFT_OUT = Map.ofEntries(
            Map.entry("attempt_lease", "records only which server runs an attempt, and since when"),
            Map.entry("attempt_undo_point", "has only positions in the journal, which is exported"),
            Map.entry("guest_activity", "refers only to guests"),
            Map.entry("class_staff", "refers only to staff"),
            Map.entry("course", "refers only to staff"),
            Map.entry("authored_lab", "refers only to staff"),
            Map.entry("lab_publication_request", "refers only to staff"),
            Map.entry("lti_staff", "refers only to staff"),
            Map.entry("regrade_job", "refers only to staff"),
            Map.entry("sandbox_share", "has only a secret and a position in the journal, which is exported"),
            Map.entry("solution_recording", "refers only to the sandboxes of staff"),
            Map.entry("staff_invitation", "refers only to staff"),
            Map.entry("undoable_action", "is kept for a day, and the audit log has the same actions"),
            Map.entry("workshop_participant", "is about other people"));

    private static final Pattern SECRET = Pattern.compile(".*(hash|token|secret|invitation|series).*");
    private static final Set<String> ABOUT_OTHERS = Set.of("workshop_action.owner_name", "workshop_decision.report");

    /// Returns whether a column is left out because it is a secret, or names other people.
    static boolean isWithheld(String table, String column) {
        return SECRET.matcher(column).matches() || ABOUT_OTHERS.contains(table + "." + column);
    }

    private static ExportedTable ofAttempt(String table, String section, String order) {
        return new ExportedTable(table, "attempt_id", ATTEMPT, section, order);
    }
}
