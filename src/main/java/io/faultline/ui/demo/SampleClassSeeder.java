package io.faultline.ui.demo;

import io.faultline.account.DemoAccounts;
import io.faultline.account.person.PersonId;
import io.faultline.course.Assignments;
import io.faultline.course.Gradebook;
import io.faultline.course.administration.ClassLifecycle;
import io.faultline.course.administration.Courses;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.AssignmentResult;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.SeedKind;
import io.faultline.course.assignments.StartResult;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.JoinResult;
import io.faultline.course.enrollment.Joining;
import io.faultline.course.grades.ReleaseResult;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.rehearsal.Play;
import io.faultline.rehearsal.SolutionPlayer;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.Workbench;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Fills the class of a new server with learners, assignments and attempts, through the services that the pages use.
final class SampleClassSeeder {
    private final DemoAccounts accounts;
    private final Courses courses;
    private final ClassLifecycle lifecycle;
    private final Joining joining;
    private final Assignments assignments;
    private final Gradebook gradebook;
    private final Workbench workbench;
    private final InstantSource clock;

    SampleClassSeeder(
            DemoAccounts accounts,
            Courses courses,
            ClassLifecycle lifecycle,
            Joining joining,
            Assignments assignments,
            Gradebook gradebook,
            Workbench workbench,
            InstantSource clock) {
        this.accounts = accounts;
        this.courses = courses;
        this.lifecycle = lifecycle;
        this.joining = joining;
        this.assignments = assignments;
        this.gradebook = gradebook;
        this.workbench = workbench;
        this.clock = clock;
    }

    record SampleClass(CourseClass courseClass, PersonId firstLearner) {}

    private record RunningAssignment(Assignment assignment, boolean release, List<CompletableFuture<Void>> attempts) {}

    /// Creates the data. The caller must be the first instructor.
    SampleClass seed(Consumer<String> progress) {
        progress.accept("Enrolling " + SampleAssignment.LEARNERS + " sample learners");
        CourseClass courseClass = courses.classes().getFirst();
        lifecycle.rename(courseClass.id(), "Sample class").ifPresent(refusal -> {
            throw new IllegalStateException(refusal);
        });
        List<PersonId> learners = IntStream.rangeClosed(1, SampleAssignment.LEARNERS)
                .mapToObj(number -> enroll(courseClass, number))
                .toList();
        // Each action waits for the journal's next commit, so all attempts are played at the same time.
        try (var threads = Executors.newCachedThreadPool()) {
            List<RunningAssignment> running = SampleAssignment.ALL.stream()
                    .map(sample -> start(sample, assign(courseClass, sample), learners, threads))
                    .toList();
            running.forEach(assignment -> finish(assignment, progress));
        }
        return new SampleClass(courses.classes().getFirst(), learners.getFirst());
    }

    private RunningAssignment start(
            SampleAssignment sample, Assignment assignment, List<PersonId> learners, Executor threads) {
        List<CompletableFuture<Void>> attempts = new ArrayList<>();
        for (int index = 0; index < sample.work().size(); index++) {
            SampleAssignment.Work work = sample.work().get(index);
            PersonId learner = learners.get(index);
            attempts.add(CompletableFuture.runAsync(
                    () -> play(accounts.callAs(learner, () -> open(assignment)), sample.lab(), work), threads));
        }
        return new RunningAssignment(assignment, sample.released(), attempts);
    }

    private void finish(RunningAssignment running, Consumer<String> progress) {
        Assignment assignment = running.assignment();
        progress.accept("Playing and grading " + running.attempts().size() + " attempts: " + assignment.title());
        running.attempts().forEach(CompletableFuture::join);
        if (running.release()) {
            expect(ReleaseResult.Done.class, gradebook.release(assignment.id()));
        }
    }

    private PersonId enroll(CourseClass courseClass, int number) {
        String name = String.format(Locale.ROOT, "Sample learner %02d", number);
        JoinResult result = joining.join(courseClass.code().toString(), name, "127.0.0.1");
        return expect(JoinResult.Joined.class, result).admission().person().id();
    }

    private Assignment assign(CourseClass courseClass, SampleAssignment sample) {
        Instant opens = clock.instant().truncatedTo(ChronoUnit.HOURS);
        var plan = new AssignmentPlan(
                sample.lab(),
                "",
                Mode.ASSISTED,
                new Dates(opens, Optional.of(opens.plus(Duration.ofDays(sample.dueInDays()))), Optional.empty()),
                AttemptRule.ANY_NUMBER,
                new LateRule.PerDay(10),
                SeedKind.PER_LEARNER,
                BigDecimal.ONE);
        return expect(AssignmentResult.Done.class, assignments.create(courseClass.id(), plan))
                .assignment();
    }

    private Attempt open(Assignment assignment) {
        return workbench.enter(
                expect(StartResult.At.class, assignments.start(assignment.id())).attempt());
    }

    private static void play(Attempt attempt, String lab, SampleAssignment.Work work) {
        var stepped = new SteppedAttempt(attempt);
        LabLibrary library = LabLibrary.shipped();
        var play = new Play(library.lab(lab), attempt.variant(), attempt.mode());
        SolutionPlayer.play(library.folder(lab), play, work.solution(), work.percent(), stepped);
        if (work.submitted()) {
            stepped.submit();
        }
    }

    private static <T> T expect(Class<T> success, Object result) {
        if (!success.isInstance(result)) {
            throw new IllegalStateException("The sample data was refused: " + result);
        }
        return success.cast(result);
    }
}
