package io.faultline.course;

import io.faultline.account.AccountRoom;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentKind;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.SeedKind;
import io.faultline.lab.Mode;
import io.faultline.lab.incident.Incident;
import io.faultline.lab.reader.CustomerSeries;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.rehearsal.Play;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Opening;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.store.AttemptTables;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// A class with one learner, whose final exam opens in an hour and stays open for three.
@NullMarked
final class FinalExamClass {

    final ExamClass school;
    final CourseRoom room;
    final Assignment whole;
    final List<Assignment> parts;

    FinalExamClass() {
        var accounts = new AccountRoom();
        school = new ExamClass(
                new CourseRoom(LabLibrary.shipped(), accounts, new GivenAttempts(accounts.database.sql())));
        room = school.room;
        room.atTheDesk();
        whole = room.assign(AssignmentPlan.ofFinalExam(
                Dates.of(school.at(60), school.at(240), school.at(240)), BigDecimal.valueOf(100)));
        parts = room.assignments.partsOf(whole.id());
    }

    Assignment assignPractice(String lab, Mode mode) {
        room.atTheDesk();
        return room.assign(new AssignmentPlan(
                lab,
                "",
                mode,
                Dates.of(school.opens, school.at(5_000), school.at(9_000)),
                AttemptRule.ANY_NUMBER,
                new LateRule.PerDay(10),
                SeedKind.PER_LEARNER,
                BigDecimal.ONE,
                AssignmentKind.PRACTICE));
    }

    BigDecimal points(Assignment assignment) {
        room.atTheDesk();
        return room.gradebook.rows(assignment.id()).getFirst().points().orElseThrow();
    }

    /// Returns the drawn lab of an attempt, with its secrets.
    Play playOf(AttemptId id) {
        Opening opening =
                new AttemptTables(room.accounts.database.sql()).find(id).orElseThrow();
        return Play.of(
                room.bench.labs.lab(((Task.OfLab) opening.task()).id(), opening.hash()),
                opening.seed(),
                opening.mode());
    }

    /// Runs the commands of the reference solution that a filter accepts, in a build or an incident.
    void solve(Attempt attempt, Predicate<String> wanted) {
        Play play = playOf(attempt.id());
        List<String> lines = play.lab()
                .incident()
                .map(Incident::solution)
                .orElseGet(() -> LabLibrary.shipped()
                        .folder(CustomerSeries.customerOf(
                                        play.lab(), play.variant().seed())
                                .orElse(play.lab().id()))
                        .read("solutions/golden.yaml")
                        .orElseThrow()
                        .lines()
                        .filter(line ->
                                line.startsWith("- ") && !line.startsWith("- answer") && !line.equals("- settle"))
                        .map(line -> play.variant().text(line.substring(2)))
                        .toList());
        room.bench.play(attempt.id(), lines.stream().filter(wanted).toList());
    }
}
