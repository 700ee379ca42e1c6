package io.faultline.lti;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.account.Admission;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.course.CourseRoom;
import io.faultline.course.Extensions;
import io.faultline.course.FinalExamResults;
import io.faultline.course.ReportCards;
import io.faultline.course.administration.Undo;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.AssignmentResult;
import io.faultline.course.assignments.AssignmentTerms;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.StartResult;
import io.faultline.course.classes.ClassId;
import io.faultline.course.exams.MakeUpExams;
import io.faultline.course.export.ExportShape;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.GradeMatrix;
import io.faultline.course.grades.ReleaseResult;
import io.faultline.course.grades.ReportCard;
import io.faultline.course.grades.WeightedTotal;
import io.faultline.course.marks.OverrideGiven;
import io.faultline.lti.FinalExamModel.Learner;
import io.faultline.lti.FinalExamModel.Result;
import io.faultline.testing.TestLtiGradebook;
import io.faultline.testing.TestLtiPlatform;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Applies random operations to a final exam, each through the ID of the exam or of any part. After each, the outcome,
/// the gradebook, the learners' pages, the exports and the platform must agree with the [FinalExamModel].
@NullMarked
@Tag("database")
@Tag("long")
class FinalExamTermTest {

    private static final int OPERATIONS = 90;
    private static final int HOMEWORK_PERCENT = 50;
    private static final List<Integer> POINTS = List.of(0, 35, 59, 60, 73, 100, 100);

    private final LtiFixture lti = new LtiFixture().linked();
    private final CourseRoom room = lti.room;
    private final ClassId classId = lti.courseClass.id();
    private final Instant opens = room.accounts.clock.instant();
    private final FinalExamModel model = new FinalExamModel();
    private final Map<String, Learner> learners = Map.of("3", new Learner(), "4", new Learner());
    private final Map<String, Admission> admissions = new TreeMap<>();
    private final Assignment homework = room.assign(room.plan());
    private final Assignment exam = room.assign(AssignmentPlan.ofFinalExam(closingAt(240), BigDecimal.TWO));
    private final List<Assignment> parts = room.assignments.partsOf(exam.id());
    private final List<String> log = new ArrayList<>();
    private Random random = new Random(0);

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Sweep.of(1, 12));
    }

    @AfterEach
    void stop() {
        lti.close();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyPlaceAgreesWithTheModel(long seed) {
        random = new Random(seed * 7_919);
        model.closes = 240;
        model.weight = 2;
        learners.keySet().stream()
                .sorted()
                .forEach(user -> admissions.put(
                        user, lti.launch(user, TestLtiPlatform.PLAIN_LAUNCH).admission()));
        room.atTheDesk();
        BigDecimal half = BigDecimal.valueOf((long) homework.lab().possible() * HOMEWORK_PERCENT, 2);
        admissions
                .values()
                .forEach(one ->
                        room.awards.give(homework.id(), one.person().id(), OverrideGiven.total(half, "Oral exam", 0)));
        room.gradebook.release(homework.id());

        for (int i = 0; i < OPERATIONS; i++) {
            String user = random.nextBoolean() ? "3" : "4";
            log.add(model.now + " min, user " + user + ": " + operate(user));
            // The platform learns of a deadline within five minutes.
            pass(5);
            room.accounts.actAsNobody();
            room.get(ScorePublisher.class).publish();
            admissions.keySet().forEach(this::check);
            room.atTheDesk();
        }
    }

    private String operate(String user) {
        Learner learner = Objects.requireNonNull(learners.get(user));
        Admission admission = Objects.requireNonNull(admissions.get(user));
        if (model.removed) {
            Undo undo = room.get(Undo.class);
            assertThat(undo.undo(undo.list().getFirst().id())).isEmpty();
            model.removed = false;
            return "undo the removal";
        }
        int index = random.nextInt(parts.size() + 1);
        AssignmentId id = index == parts.size() ? exam.id() : parts.get(index).id();
        return switch (random.nextInt(5)) {
            case 0, 1 -> take(admission, learner);
            case 2 -> changeExam(id) + " through " + index;
            case 3 -> changeLearner(id, admission.person().id(), learner) + " through " + index;
            default ->
                random.nextBoolean()
                        ? changeRelease(id)
                        : grantMakeUp(id, admission.person().id(), learner);
        };
    }

    private String take(Admission admission, Learner learner) {
        List<String> taken = new ArrayList<>();
        int first = random.nextInt(parts.size());
        for (int i = 0, count = 1 + random.nextInt(parts.size()); i < count; i++) {
            int part = (first + i) % parts.size();
            room.accounts.actAs(admission);
            StartResult started = room.assignments.start(parts.get(part).id());
            assertThat(started instanceof StartResult.At)
                    .as("%s at part %d after %s", started, part, log)
                    .isEqualTo(model.sittingFor(learner, part) > 0);
            if (started instanceof StartResult.At at) {
                int points = anyPoints();
                room.bench.handIn(at.attempt());
                room.atTheDesk();
                room.marking.override(at.attempt(), OverrideGiven.total(BigDecimal.valueOf(points), "Reviewed", 0));
                model.take(learner, part, points);
                taken.add(part + "=" + points);
            }
        }
        return "take " + taken;
    }

    private String changeExam(AssignmentId id) {
        return switch (random.nextInt(6)) {
            case 0 -> {
                model.closes = Math.max(1, model.now + random.nextInt(-30, 240));
                room.assignments.changeDates(id, closingAt(model.closes));
                yield "close at " + model.closes;
            }
            case 1 -> {
                model.attempts = 1 + random.nextInt(3);
                room.assignments.change(
                        id, new AssignmentTerms("", new AttemptRule(model.attempts, List.of(1.0)), exam.late()));
                yield "attempts " + model.attempts;
            }
            case 2 -> {
                boolean changed = room.assignments
                        .changeWeights(classId, Map.of(parts.getFirst().id(), BigDecimal.ONE))
                        .isEmpty();
                assertThat(changed).as("the share of a part is fixed").isFalse();
                model.weight = 3 * random.nextInt(3);
                room.assignments.changeWeights(classId, Map.of(exam.id(), BigDecimal.valueOf(model.weight)));
                yield "weight " + model.weight;
            }
            case 3 -> {
                assertThat(room.assignments.takeBack(id, "By mistake")).isEmpty();
                model.removed = true;
                yield "remove";
            }
            case 4 -> {
                var copy = (AssignmentResult.Done)
                        room.assignments.duplicate(id, "Copy", Dates.from(opens.plus(Duration.ofDays(99))));
                assertThat(room.assignments.takeBack(copy.assignment().id(), "By mistake"))
                        .isEmpty();
                yield "copy";
            }
            default -> {
                pass(random.nextInt(20, 120));
                yield "wait";
            }
        };
    }

    private String changeLearner(AssignmentId id, PersonId person, Learner learner) {
        int part = random.nextInt(parts.size());
        return switch (random.nextInt(5)) {
            case 0 -> {
                learner.extraMinutes = random.nextInt(200);
                Optional<Integer> attempts = Optional.of(1 + random.nextInt(3)).filter(_ -> random.nextBoolean());
                learner.attempts = attempts.map(OptionalInt::of).orElse(OptionalInt.empty());
                room.get(Extensions.class)
                        .grant(id, List.of(new Allowance(person, learner.extraMinutes, attempts, "Illness")));
                yield "extension of " + learner.extraMinutes + " min and " + attempts;
            }
            case 1 -> {
                learner.extraMinutes = 0;
                learner.attempts = OptionalInt.empty();
                room.get(Extensions.class).remove(id, Set.of(person));
                yield "remove the extension";
            }
            case 2 -> {
                if (learner.makeUpSitting == 0) {
                    learner.makeUpCloses = OptionalInt.empty();
                }
                room.get(MakeUpExams.class).revoke(id, List.of(person));
                yield "revoke the make-up";
            }
            default -> {
                room.awards.takeBack(parts.get(part).id(), person, "Reviewed");
                learner.overrides.remove(part);
                if (random.nextInt(3) == 0) {
                    int points = anyPoints();
                    learner.overrides.put(part, new FinalExamModel.PartOverride(points, learner.sittings.size()));
                    room.awards.give(
                            parts.get(part).id(),
                            person,
                            OverrideGiven.total(BigDecimal.valueOf(points), "Oral exam", 0));
                }
                yield "overrides " + learner.overrides;
            }
        };
    }

    private String changeRelease(AssignmentId id) {
        assertThat(model.released ? room.gradebook.takeBackRelease(id, "Too early") : room.gradebook.release(id))
                .isInstanceOf(ReleaseResult.Done.class);
        model.released = !model.released;
        return model.released ? "release" : "hide";
    }

    private String grantMakeUp(AssignmentId id, PersonId person, Learner learner) {
        assertThat(room.get(MakeUpExams.class)
                        .grant(id, List.of(person), 1, "Illness")
                        .isEmpty())
                .isEqualTo(model.released);
        if (model.released) {
            learner.makeUpCloses = OptionalInt.of(model.now + 60);
            learner.makeUpSitting = 0;
        }
        return "make-up";
    }

    private void check(String user) {
        Learner learner = Objects.requireNonNull(learners.get(user));
        Admission admission = Objects.requireNonNull(admissions.get(user));
        Optional<Result> result = model.result(learner).filter(_ -> !model.removed);
        String expected = result.map(one ->
                        plain(BigDecimal.valueOf(one.hundredths(), 2)) + (one.passed() ? " Passed" : " Not passed"))
                .orElse("Not finished");
        int weight = result.isPresent() ? model.weight : 0;
        BigDecimal total = BigDecimal.valueOf(HOMEWORK_PERCENT * 100L
                        + (long) weight * result.map(Result::hundredths).orElse(0))
                .divide(BigDecimal.valueOf(100L * (1 + weight)), 2, RoundingMode.HALF_UP);
        String context = "user " + user + " after " + String.join("\n", log);

        room.atTheDesk();
        GradeMatrix.Row row = room.gradebook.matrix(classId).rows().stream()
                .filter(one -> one.learner().person().equals(admission.person()))
                .findFirst()
                .orElseThrow();
        assertThat(row.cells()).as(context).hasSize(model.removed ? 1 : 2);
        assertThat(row.total().percent()).as(context).contains(total);
        if (!model.removed) {
            assertThat(describe(row.cells().getLast())).as(context).isEqualTo(expected);
            assertThat(describe(room.get(FinalExamResults.class)
                            .of(exam.id(), admission.person().id())
                            .cell()))
                    .as(context)
                    .isEqualTo(expected);
            assertThat(exported(admission.person())).as(context).isEqualTo(expected);
        }
        if (model.released || model.removed || model.weight == 0) {
            TestLtiGradebook platform = lti.services.gradebook();
            assertThat(platform.total(user)).as(context).contains(total);
            assertThat(platform.grades(user, exam.title()))
                    .as(context)
                    .isEqualTo(weight > 0 ? List.of(expected) : List.of());
        }

        room.accounts.actAs(admission);
        boolean closedBook = model.isClosedBook(learner);
        assertThat(room.bench.workbench.restrictions().advisor().isPresent())
                .as(context)
                .isEqualTo(closedBook);
        assertThat(room.assignments.mine()).as(context).hasSize(model.removed ? 1 : 2);
        boolean shown = model.released && !model.removed && !closedBook;
        assertThat(room.get(FinalExamResults.class).mine().stream().map(one -> describe(one.cell())))
                .as(context)
                .isEqualTo(shown ? List.of(expected) : List.of());
        if (!closedBook) {
            ReportCard card = room.get(ReportCards.class).mine().getFirst();
            assertThat(card.total().flatMap(WeightedTotal::percent).orElseThrow())
                    .as(context)
                    .isEqualByComparingTo(shown ? total : BigDecimal.valueOf(HOMEWORK_PERCENT));
        }
    }

    private String exported(Person learner) {
        byte[] file = room.exports
                .grades(classId, Set.of(exam.id()), ExportShape.SPREADSHEET, Locale.US, true)
                .content();
        String[] cells = new String(file, StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith(learner.name() + ","))
                .findFirst()
                .orElseThrow()
                .split(",", -1);
        return (cells[5].isEmpty() ? "" : plain(new BigDecimal(cells[5])) + " ") + cells[6];
    }

    private static String describe(GradeCell cell) {
        return cell.countedPoints().map(points -> plain(points) + " ").orElse("")
                + cell.outcome().orElseThrow().shortLabel();
    }

    private static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }

    private int anyPoints() {
        return POINTS.get(random.nextInt(POINTS.size()));
    }

    private void pass(int minutes) {
        model.now += minutes;
        room.accounts.clock.pass(Duration.ofMinutes(minutes));
    }

    private Dates closingAt(int minutes) {
        Instant closes = opens.plus(Duration.ofMinutes(minutes));
        return Dates.of(opens, closes, closes);
    }
}
