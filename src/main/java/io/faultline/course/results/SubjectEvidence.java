package io.faultline.course.results;

import io.faultline.course.grades.AttemptGrade;
import io.faultline.course.grades.CheckLine;
import io.faultline.course.grades.FinalExamResult.Evidence;
import io.faultline.course.grades.FinalExamResult.Subject;
import io.faultline.course.incidents.IncidentRecord;
import io.faultline.grading.TestResult;
import io.faultline.lab.course.CoursePlan;
import io.faultline.lab.course.CourseUnit;
import io.faultline.workbench.model.AttemptId;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Sorts what the attempts of a final exam showed by subject. The subjects are the units that have incidents: a check
/// of the build has the ID of its unit, and an incident belongs to the unit that teaches its cause.
@NullMarked
public record SubjectEvidence(CoursePlan course, Map<AttemptId, IncidentRecord> incidents) {

    /// Returns all subjects, given the attempts of one learner that count.
    public List<Subject> of(List<AttemptGrade> attempts) {
        return course.units().stream()
                .filter(unit -> !unit.causes().isEmpty())
                .map(unit -> new Subject(
                        unit.title(),
                        attempts.stream()
                                .flatMap(attempt -> evidence(unit, attempt))
                                .distinct()
                                .toList()))
                .toList();
    }

    private Stream<Evidence> evidence(CourseUnit unit, AttemptGrade attempt) {
        IncidentRecord incident = incidents.get(attempt.attempt().id());
        if (incident == null) {
            return attempt.sheet().check(unit.id()).stream().flatMap(line -> ofBuild(line, attempt));
        }
        boolean solved = incident.status().isSolved();
        return incident.causes().stream()
                .filter(cause -> unit.causes().contains(cause.id()))
                .map(cause -> new Evidence(
                        solved, "Incident " + (solved ? "solved" : "not solved") + ": " + cause.title() + "."));
    }

    private static Stream<Evidence> ofBuild(CheckLine line, AttemptGrade attempt) {
        boolean full = line.counts().compareTo(BigDecimal.valueOf(line.result().possible())) >= 0;
        List<TestResult> tests = attempt.sheet().inputs().health().result().tests().stream()
                .filter(test -> test.check().equals(line.result().check()))
                .toList();
        if (tests.isEmpty() || full != tests.stream().allMatch(TestResult::hasPassed)) {
            return Stream.of(new Evidence(
                    full,
                    tests.isEmpty() ? line.result().seen() : "The instructor set the points of this requirement."));
        }
        return tests.stream()
                .map(test ->
                        new Evidence(test.hasPassed(), test.observed().isEmpty() ? test.title() : test.observed()));
    }
}
