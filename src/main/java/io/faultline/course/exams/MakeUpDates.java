package io.faultline.course.exams;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Dates;
import io.faultline.workbench.model.AttemptId;
import java.util.Map;

/// The dates of the make-ups of one exam, which replace its own dates and any exception.
///
/// @param granted those in which this exam or part has not been started, including expired ones
/// @param sittings the sitting of each of those in which another part has been started
record MakeUpDates(Map<PersonId, Dates> granted, Map<PersonId, Integer> sittings, Map<AttemptId, Dates> started) {

    static final MakeUpDates NONE = new MakeUpDates(Map.of(), Map.of(), Map.of());
}
