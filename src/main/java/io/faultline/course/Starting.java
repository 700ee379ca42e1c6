package io.faultline.course;

import io.faultline.account.CurrentPerson;
import io.faultline.course.access.Teaching;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.AssignedAttempt;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.ClassState;
import io.faultline.course.assignments.ExamConditions;
import io.faultline.course.assignments.MyAssignment;
import io.faultline.course.assignments.MyAttempt;
import io.faultline.course.assignments.SeedKind;
import io.faultline.course.assignments.StartResult;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.exams.CustomerSeeds;
import io.faultline.course.exams.ExamPolicy;
import io.faultline.course.exams.ExamSchedule;
import io.faultline.course.exams.ExamSchedules;
import io.faultline.course.exams.ExamTables;
import io.faultline.course.exams.LearnerTiming;
import io.faultline.course.exams.MakeUpTable;
import io.faultline.course.incidents.IncidentSeeds;
import io.faultline.course.store.AssignedAttempts;
import io.faultline.course.store.AssignmentTables;
import io.faultline.course.store.CourseTables;
import io.faultline.lab.Mode;
import io.faultline.source.ProblemException;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.library.Labs;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.AttemptRow;
import io.faultline.workbench.model.Receipt;
import io.faultline.workbench.model.RestrictedException;
import io.faultline.workbench.model.Restrictions;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.model.Terms;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.transaction.support.TransactionOperations;

/// Lists a learner's assignments, and opens their attempts.
final class Starting {

    private final AssignmentTables assignments;
    private final AssignedAttempts attempts;
    private final CourseTables courses;
    private final Workbench workbench;
    private final Labs labs;
    private final ExamSchedules schedules;
    private final ExamTables exams;
    private final MakeUpTable makeUps;
    private final IncidentSeeds incidentSeeds;
    private final CustomerSeeds customerSeeds;
    private final TransactionOperations transactions;
    private final CurrentPerson current;
    private final RandomGenerator random;
    private final InstantSource clock;

    /// Two clicks of one learner come one after the other, and those of others do not wait. Between servers,
    /// the unique attempt number decides: the loser rolls back and finds the attempt of the winner.
    private final List<Object> turns = Stream.generate(Object::new).limit(64).toList();

    Starting(
            AssignmentTables assignments,
            AssignedAttempts attempts,
            CourseTables courses,
            Workbench workbench,
            Labs labs,
            ExamSchedules schedules,
            ExamTables exams,
            MakeUpTable makeUps,
            IncidentSeeds incidentSeeds,
            CustomerSeeds customerSeeds,
            TransactionOperations transactions,
            CurrentPerson current,
            RandomGenerator random,
            InstantSource clock) {
        this.assignments = assignments;
        this.attempts = attempts;
        this.courses = courses;
        this.workbench = workbench;
        this.labs = labs;
        this.schedules = schedules;
        this.exams = exams;
        this.makeUps = makeUps;
        this.incidentSeeds = incidentSeeds;
        this.customerSeeds = customerSeeds;
        this.transactions = transactions;
        this.current = current;
        this.random = random;
        this.clock = clock;
    }

    StartResult start(AssignmentId id) {
        var learner = current.require().id();
        var given = assignments.of(learner).stream()
                .filter(one -> one.id().equals(id) && !one.isFinalExam())
                .findFirst()
                .orElseThrow(() -> Teaching.noSuch("assignment"));
        synchronized (turns.get((int) (learner.value() % turns.size()))) {
            try {
                return start(given);
            } catch (DuplicateKeyException startedOnAnotherServer) {
                return start(given);
            } catch (RestrictedException refused) {
                return new StartResult.Unavailable(String.valueOf(refused.getMessage()));
            }
        }
    }

    /// Returns the caller's assignments with the dates and conditions that hold for them now.
    List<MyAssignment> mine() {
        var learner = current.require().id();
        var classes =
                courses.classesWith(learner).stream().collect(Collectors.toMap(CourseClass::id, CourseClass::name));
        var allowances = assignments.allowances(learner);
        var tried = tried();
        Function<Assignment, MyAssignment> describe = given -> describe(
                given,
                classes.getOrDefault(given.classId(), ""),
                Optional.ofNullable(allowances.get(given.wholeId())),
                tried.getOrDefault(given.id(), List.of()));
        return assignments.of(learner).stream()
                .filter(given -> classes.containsKey(given.classId()) && !given.isPartOfFinalExam())
                .map(given -> given.isFinalExam()
                        ? MyAssignment.ofFinalExam(
                                given,
                                assignments.partsOf(given).stream()
                                        .map(describe)
                                        .toList())
                        : describe.apply(given))
                .toList();
    }

    private MyAssignment describe(
            Assignment given, String className, Optional<Allowance> allowance, List<MyAttempt> tried) {
        var courseClass = classOf(given);
        var state = courseClass.isArchived()
                ? ClassState.ARCHIVED
                : courseClass.isOpen() ? ClassState.OPEN : ClassState.CLOSED;
        var mine = MyAssignment.of(given, className, allowance, tried);
        if (given.mode() != Mode.EXAM) {
            return mine.with(mine.dates(), state, ExamConditions.ofOtherWork(isWithheldForFinalExam(given)));
        }
        var learner = current.require().id();
        var schedule = schedules.of(given, learner);
        var timing = timing(given, schedule, allowance);
        var settings = exams.settings(given);
        int used = schedule.used(learner, tried.size());
        return mine.withAttempts(schedule.attempts(learner, allowance, used), used)
                .with(
                        timing.dates(),
                        state,
                        new ExamConditions(
                                timing.timeLimit(),
                                mine.open().flatMap(_ -> timing.access().remaining(clock.instant())),
                                timing.isPaused(),
                                settings.closeAdvisor(),
                                settings.closeSandbox(),
                                settings.closeOtherAttempts(),
                                schedule.isEndedByRelease(learner),
                                given.isPartOfFinalExam()
                                        && mine.open().isEmpty()
                                        && (schedule.awaitsOtherParts(learner)
                                                || workbench
                                                        .restrictions()
                                                        .ofNextPart(given.lab().id())
                                                        .isPresent())));
    }

    /// A deleted class is refused as if its assignments did not exist.
    private CourseClass classOf(Assignment given) {
        return courses.classesWith(current.require().id()).stream()
                .filter(one -> one.id().equals(given.classId()))
                .findFirst()
                .orElseThrow(() -> Teaching.noSuch("assignment"));
    }

    /// Returns the deadlines of the caller's unsubmitted attempt, or else of their next one.
    private LearnerTiming timing(Assignment given, ExamSchedule schedule, Optional<Allowance> allowance) {
        var learner = current.require().id();
        return attempts.unsubmitted(given.id(), learner)
                .map(open -> schedule.of(open, allowance))
                .orElseGet(() -> schedule.beforeStart(learner, allowance));
    }

    /// The caller's own attempts, by assignment; those that we lost are left out.
    private Map<AssignmentId, List<MyAttempt>> tried() {
        var rows = rows();
        return attempts.of(current.require().id()).stream()
                .filter(attempt -> rows.containsKey(attempt.id()))
                .collect(Collectors.groupingBy(
                        AssignedAttempt::assignment,
                        Collectors.mapping(
                                attempt -> new MyAttempt(
                                        attempt.id(),
                                        attempt.number(),
                                        attempt.openedAt(),
                                        Objects.requireNonNull(rows.get(attempt.id()))
                                                .handedIn()
                                                .map(Receipt::at)),
                                Collectors.toList())));
    }

    /// Those of the workbench that are handed in, or can be gone on with.
    private Map<AttemptId, AttemptRow> rows() {
        return workbench.mine().stream()
                .filter(row -> row.handedIn().isPresent() || row.closed().isEmpty())
                .collect(Collectors.toMap(AttemptRow::id, Function.identity()));
    }

    private StartResult start(Assignment given) {
        var learner = current.require().id();
        var courseClass = classOf(given);
        if (courseClass.isArchived()) {
            return new StartResult.Unavailable(ExamPolicy.ARCHIVED);
        }
        // Read first, so that an exam that another server starts in between is not refused because of itself.
        var restrictions = workbench.restrictions();
        var closedByExam = given.isPartOfFinalExam()
                ? restrictions.ofNextPart(given.lab().id())
                : restrictions
                        .duringExam(given.lab().id())
                        .or(() -> Optional.of(ExamConditions.WITHHELD).filter(_ -> isWithheldForFinalExam(given)));
        if (given.mode() != Mode.EXAM
                || attempts.unsubmitted(given.id(), learner).isEmpty()) {
            RestrictedException.throwIf(closedByExam);
        }
        var allowance = assignments.allowance(given.id(), learner);
        var schedule = schedules.of(given, learner);
        var timing = timing(given, schedule, allowance);
        var dates = timing.dates();
        var now = clock.instant();
        if (now.isBefore(dates.opensAt())) {
            return new StartResult.NotYet(dates.opensAt());
        }
        var end = timing.closedSince();
        if (end.isPresent()) {
            return new StartResult.Closed(end.get());
        }
        // In this order, an attempt that another server starts in between is not taken for a lost one.
        var all = attempts.of(given.id(), learner);
        var tried = tried().getOrDefault(given.id(), List.of());
        var open =
                tried.stream().filter(attempt -> attempt.handedIn().isEmpty()).findFirst();
        if (open.isPresent()) {
            return new StartResult.At(open.get().id(), open.get().number(), false);
        }
        var lost = all.stream().filter(attempt -> isLost(attempt, tried)).findFirst();
        if (lost.isPresent()) {
            return goOn(lost.get()).orElseGet(() -> start(given));
        }
        var closed = courseClass.closedAt();
        if (closed.isPresent()) {
            return new StartResult.Closed(closed.get());
        }
        if (schedule.isEndedByRelease(learner)) {
            return new StartResult.Unavailable(ExamConditions.RELEASED);
        }
        if (timing.isPaused()) {
            return new StartResult.Unavailable("Your supervisor has paused the exam. Start it when it is resumed.");
        }
        if (labs.isUnplayable(given.lab().id(), given.lab().hash())) {
            return new StartResult.Unavailable(
                    "This version of the lab cannot be completed since Faultline was upgraded. You can start when your instructor has updated the assignment.");
        }
        int used = schedule.used(learner, all.size());
        var rule = schedule.attempts(learner, allowance, used);
        if (!rule.allows(used + 1)) {
            return new StartResult.NoneLeft(rule.most());
        }
        return schedule.awaitsOtherParts(learner)
                ? new StartResult.Unavailable("Submit the other parts of the exam before you take it again.")
                : open(given, all.size() + 1, schedule.nextSitting(learner), schedule.hasMakeUp(learner));
    }

    /// Any other assignment stays available while its lab is withheld.
    private boolean isWithheldForFinalExam(Assignment given) {
        return given.isPractice()
                && Restrictions.groupOf(given.lab().id()).equals(Restrictions.INCIDENTS)
                && assignments.withLabs(given.classId()).stream()
                        .filter(part -> part.isPartOfFinalExam() && !part.isReleased())
                        .filter(part -> !clock.instant().isBefore(part.dates().opensAt()))
                        .anyMatch(part -> Restrictions.closeTogether(
                                        part.lab().id(), given.lab().id())
                                && exams.settings(part).withholdLab());
    }

    private static boolean isLost(AssignedAttempt attempt, List<MyAttempt> tried) {
        return tried.stream().noneMatch(one -> one.id().equals(attempt.id()));
    }

    /// The simulator has become another one, and an attempt cannot be gone on with. That is our doing: it
    /// goes on as a new one, in its place.
    ///
    /// @return empty if another server has just replaced it
    private Optional<StartResult> goOn(AssignedAttempt lost) {
        return Objects.requireNonNull(transactions.<Optional<StartResult>>execute(_ -> {
            if (!attempts.lock(lost.id())) {
                return Optional.empty();
            }
            var again = workbench.goOnFrom(lost.id());
            attempts.replace(lost.id(), again);
            return Optional.of(new StartResult.At(again, lost.number(), false));
        }));
    }

    private StartResult open(Assignment given, int number, int sitting, boolean makeUp) {
        var learner = current.require().id();
        var secret = courses.secret(courses.courseOf(given.classId()), random);
        try {
            long seed = incidentSeeds.isSeries(given)
                    ? incidentSeeds.forAssignment(
                            given,
                            learner,
                            number,
                            index -> Seeds.seed(secret, SeedKind.SAME_FOR_ALL, given.id(), learner, index))
                    : customerSeeds.choose(
                            given,
                            learner,
                            number,
                            index -> Seeds.seed(secret, given.seeds(), given.id(), learner, index));
            var attempt = workbench.open(
                    new Task.OfLab(given.lab().id()),
                    new Terms(given.mode(), seed, given.lab().hash()),
                    added -> {
                        var assigned =
                                new AssignedAttempt(added, given.id(), learner, number, clock.instant(), sitting);
                        attempts.add(assigned);
                        exams.applyLimit(added);
                        if (makeUp) {
                            makeUps.start(assigned);
                        }
                    });
            return new StartResult.At(attempt, number, true);
        } catch (ProblemException unreadable) {
            return new StartResult.OurFault(String.valueOf(unreadable.getMessage()));
        }
    }
}
