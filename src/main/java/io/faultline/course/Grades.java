package io.faultline.course;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.AssignedAttempt;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.Lateness;
import io.faultline.course.assignments.PinnedLab;
import io.faultline.course.exams.ExamSchedule;
import io.faultline.course.exams.ExamSchedules;
import io.faultline.course.exams.LearnerTiming;
import io.faultline.course.grades.AttemptGrade;
import io.faultline.course.grades.AutomaticResult;
import io.faultline.course.grades.GradeInputs;
import io.faultline.course.grades.GradeSheet;
import io.faultline.course.grades.HealthGrade;
import io.faultline.course.grades.PassMark;
import io.faultline.course.marks.GradeOverride;
import io.faultline.course.marks.ManualMark;
import io.faultline.course.store.AssignedAttempts;
import io.faultline.course.store.AssignmentTables;
import io.faultline.course.store.Chunks;
import io.faultline.course.store.MarkTables;
import io.faultline.course.store.RegradeTables;
import io.faultline.source.ProblemException;
import io.faultline.workbench.Standings;
import io.faultline.workbench.library.Labs;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Standing;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Works out what attempts are worth, from what is kept of them: a handful of queries, however many there are.
final class Grades {

    private final AssignedAttempts attempts;
    private final AssignmentTables assignments;
    private final Standings standings;
    private final AutomaticResults results;
    private final MarkTables marks;
    private final ExamSchedules schedules;
    private final RegradeTables regrades;
    private final Labs labs;

    Grades(
            AssignedAttempts attempts,
            AssignmentTables assignments,
            Standings standings,
            AutomaticResults results,
            MarkTables marks,
            ExamSchedules schedules,
            RegradeTables regrades,
            Labs labs) {
        this.regrades = regrades;
        this.labs = labs;
        this.schedules = schedules;
        this.attempts = attempts;
        this.assignments = assignments;
        this.standings = standings;
        this.results = results;
        this.marks = marks;
    }

    /// All that a grade depends on, of one attempt.
    record Basis(
            AssignedAttempt attempt,
            Standing standing,
            Optional<Lateness> late,
            GradeInputs inputs,
            Optional<PassMark> keptPassMark) {

        AttemptGrade grade() {
            return new AttemptGrade(attempt, standing, late, GradeSheet.of(inputs), keptPassMark);
        }

        /// As it would be if the machine said something else.
        Basis with(AutomaticResult other) {
            return new Basis(attempt, standing, late, inputs.with(other), keptPassMark);
        }

        /// As the machine alone would have it.
        Basis withoutPeople() {
            return new Basis(attempt, standing, late, inputs.withoutManualChanges(), keptPassMark);
        }

        AutomaticResult automatic() {
            return new AutomaticResult(inputs.checks(), inputs.deductions(), inputs.voided(), inputs.health());
        }
    }

    /// Returns the deadlines of all learners, after extra time, pauses and downtime.
    ExamSchedule schedule(Assignment assignment) {
        return schedules.of(assignment);
    }

    /// Returns a schedule that is complete for these learners.
    ExamSchedule schedule(Assignment assignment, Set<PersonId> learners) {
        return learners.size() == 1
                ? schedules.of(assignment, learners.iterator().next())
                : schedule(assignment);
    }

    /// Learner by learner, each one's attempts in their order.
    List<Basis> of(Assignment assignment) {
        return basis(assignment, attempts.of(assignment.id()));
    }

    List<Basis> of(Assignment assignment, PersonId learner) {
        return basis(assignment, attempts.of(assignment.id(), learner));
    }

    List<Basis> of(Assignment assignment, Set<PersonId> learners) {
        return learners.size() == 1
                ? of(assignment, learners.iterator().next())
                : basis(
                        assignment,
                        attempts.of(assignment.id()).stream()
                                .filter(attempt -> learners.contains(attempt.learner()))
                                .toList());
    }

    Basis of(Assignment assignment, AssignedAttempt attempt) {
        return basis(assignment, List.of(attempt)).getFirst();
    }

    List<Basis> basis(Assignment assignment, List<AssignedAttempt> all) {
        var stands = new LinkedHashMap<AttemptId, Standing>();
        var given = new LinkedHashMap<AttemptId, List<ManualMark>>();
        var overrides = new LinkedHashMap<AttemptId, List<GradeOverride>>();
        for (var some : Chunks.of(all.stream().map(AssignedAttempt::id).toList())) {
            standings.of(some).forEach(one -> stands.put(one.attempt(), one));
            given.putAll(marks.marks(some));
            overrides.putAll(marks.overrides(some));
        }
        var automatic = results.of(stands.values());
        if (!all.isEmpty()) {
            regrades.lastingPolicies(assignment.id())
                    .forEach((attempt, policy) ->
                            automatic.computeIfPresent(attempt, (_, result) -> policy.applied(result)));
        }
        Optional<PassMark> completion = assignment.isPractice() ? Optional.of(passMark(assignment)) : Optional.empty();
        Map<AttemptId, String> kept = all.isEmpty() ? Map.of() : attempts.keptPassMarks(assignment.id());
        var allowances = assignments.allowances(assignment.id()).stream()
                .collect(Collectors.toMap(Allowance::learner, Function.identity()));
        var schedule = all.size() == 1 ? schedules.of(assignment, all.getFirst().learner()) : schedule(assignment);
        return all.stream()
                .flatMap(attempt -> Optional.ofNullable(stands.get(attempt.id()))
                        .map(standing -> basis(
                                assignment,
                                attempt,
                                standing,
                                Optional.ofNullable(automatic.get(attempt.id()))
                                        .orElse(new AutomaticResult(List.of(), List.of(), false, HealthGrade.NONE)),
                                given.getOrDefault(attempt.id(), List.of()),
                                overrides.getOrDefault(attempt.id(), List.of()),
                                completion.filter(_ -> standing.handedIn().isPresent()),
                                Optional.ofNullable(kept.get(attempt.id()))
                                        .map(hash -> passMark(assignment.lab().id(), hash)),
                                schedule.of(attempt, Optional.ofNullable(allowances.get(attempt.learner())))))
                        .stream())
                .toList();
    }

    PassMark passMark(Assignment assignment) {
        return passMark(assignment.lab().id(), assignment.lab().hash());
    }

    /// Returns whether the present attempts keep their pass mark if the assignment moves to another revision. They do
    /// if no other revision could judge them alike, or if the instructor has no choice but to move it.
    boolean keepsPassMark(Assignment assignment) {
        return !passMark(assignment).apart().isEmpty()
                || labs.isUnplayable(assignment.lab().id(), assignment.lab().hash());
    }

    /// Moves an assignment to another revision of its lab. Call it in a transaction.
    void pin(Assignment assignment, PinnedLab revision) {
        if (keepsPassMark(assignment)) {
            attempts.keepPassMark(assignment.id(), assignment.lab().hash());
        }
        assignments.pin(assignment.id(), revision);
    }

    PassMark passMark(String lab, String hash) {
        try {
            return PassMark.of(labs.lab(lab, hash));
        } catch (ProblemException unreadable) {
            return PassMark.of(Optional.empty());
        }
    }

    private static Basis basis(
            Assignment assignment,
            AssignedAttempt attempt,
            Standing standing,
            AutomaticResult automatic,
            List<ManualMark> given,
            List<GradeOverride> overrides,
            Optional<PassMark> completion,
            Optional<PassMark> kept,
            LearnerTiming timing) {
        var late = standing.handedIn().flatMap(receipt -> timing.lateness(receipt.at()));
        return new Basis(
                attempt,
                standing,
                late,
                new GradeInputs(
                        automatic.checks(),
                        automatic.deductions(),
                        automatic.voided(),
                        given,
                        overrides,
                        attempt.creditNumber(),
                        assignment.attempts().factor(attempt.creditNumber()),
                        late,
                        automatic.health(),
                        completion.map(kept::orElse)),
                kept);
    }
}
