package io.faultline.course.live;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Presence;
import io.faultline.course.incidents.IncidentRecord;
import io.faultline.workbench.model.AttemptAccess;
import io.faultline.workbench.model.AttemptId;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// What the live view needs to know about a class besides its recent attempts.
///
/// @param online the learners who have any page open
/// @param assignmentTitles by attempt; practice has no entry
/// @param openExams the deadline or pause of each exam attempt that is not submitted
/// @param otherExamAttempts those open exam attempts that were not among the attempts asked for
public record ClassActivity(
        Set<PersonId> online,
        Map<AttemptId, String> assignmentTitles,
        Map<AttemptId, AttemptAccess> openExams,
        List<Presence> otherExamAttempts,
        Map<AttemptId, IncidentRecord> incidents) {

    public static final ClassActivity NONE = new ClassActivity(Set.of(), Map.of(), Map.of(), List.of(), Map.of());
}
