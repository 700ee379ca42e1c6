package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentResult;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.MyAssignment;
import io.faultline.course.assignments.StartResult;
import io.faultline.course.exams.ExamPolicy;
import io.faultline.course.exams.ExamSettings;
import io.faultline.course.exams.Exams;
import io.faultline.course.exams.MakeUpExams;
import io.faultline.course.export.ExportShape;
import io.faultline.course.grades.FinalExamResult;
import io.faultline.course.grades.FinalExamResult.Outcome;
import io.faultline.course.grades.FinalExamResult.Subject;
import io.faultline.course.grades.GradeSheet;
import io.faultline.course.grades.ReleaseResult;
import io.faultline.course.marks.MarkResult;
import io.faultline.course.marks.OverrideGiven;
import io.faultline.course.regrades.RegradePolicy;
import io.faultline.course.regrades.RegradeResult;
import io.faultline.course.results.TechnologyResult;
import io.faultline.grading.TestResult;
import io.faultline.lab.Guard;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.CustomerSeries;
import io.faultline.rehearsal.Play;
import io.faultline.testing.Screens;
import io.faultline.ui.course.grades.ReadLab;
import io.faultline.ui.course.grades.SheetTable;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.AttemptAccess;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Opening;
import io.faultline.workbench.model.RestrictedException;
import io.faultline.workbench.model.Restrictions;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.store.AttemptTables;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalTime;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("long")
@Tag("database")
class FinalExamTest {

    private static final Task INCIDENTS = new Task.OfLab("incidents-unit-quorum");

    private final FinalExamClass exam = new FinalExamClass();
    private final ExamClass school = exam.school;
    private final CourseRoom room = exam.room;
    private final Assignment build = exam.parts.getFirst();

    @Test
    void practiceIsWithheldOnlyFromTheOpeningUntilTheRelease() {
        Assignment practice = exam.assignPractice("incidents-unit-quorum", Mode.CHALLENGE);
        assertThat(restrictions().ofPractice(INCIDENTS)).isEmpty();
        assertThat(room.get(ExamPolicy.class).restrictionsOfGuests().withheldLabs())
                .isEmpty();

        school.pass(60);
        assertThat(restrictions().ofPractice(INCIDENTS)).isPresent();
        assertThat(room.assignments.start(practice.id())).isInstanceOf(StartResult.Unavailable.class);
        assertThat(room.assignments.mine())
                .filteredOn(one -> one.exam().withheld())
                .extracting(MyAssignment::id)
                .containsExactly(practice.id());
        assertThat(room.get(ExamPolicy.class)
                        .restrictionsOfGuests()
                        .ofPractice(new Task.OfLab(build.lab().id())))
                .isPresent();

        release(exam.parts.getLast());
        assertThat(restrictions().ofPractice(INCIDENTS)).isEmpty();
        assertThat(room.assignments.start(practice.id())).isInstanceOf(StartResult.At.class);
        assertThat(room.assignments.mine()).noneMatch(one -> one.exam().withheld());
    }

    @Test
    void theOpeningClosesAnOpenPracticeIncidentButNoPracticeLab() {
        Attempt incident = school.start(exam.assignPractice("incidents-unit-quorum", Mode.CHALLENGE), school.zoe);
        Attempt lab =
                school.start(exam.assignPractice("migrate-between-processor-generations", Mode.GUIDED), school.zoe);
        assertThat(isWithheld(incident)).isFalse();

        school.pass(60);
        assertThat(isWithheld(incident)).isTrue();
        assertThat(isWithheld(lab)).isFalse();

        release(build);
        assertThat(isWithheld(incident)).isFalse();
    }

    private boolean isWithheld(Attempt attempt) {
        Opening opening = new AttemptTables(room.accounts.database.sql())
                .find(attempt.id())
                .orElseThrow();
        AttemptAccess access =
                room.get(ExamPolicy.class).accessTo(List.of(opening)).get(attempt.id());
        return access != null && access.state() == AttemptAccess.State.WITHHELD;
    }

    @Test
    void anOutageIsNamedAndDoesNotHideTheRepairOfAnIncident() {
        school.pass(60);
        Attempt attempt = school.start(exam.parts.get(1), school.zoe);
        exam.solve(attempt, _ -> true);
        room.bench.play(
                attempt.id(),
                List.of(
                        "Get-ClusterNode | % { Get-VM -ComputerName $_.Name } | ? State -eq Running | Restart-VM -Force"));
        room.bench.handIn(attempt.id());
        school.pass(181);

        assertThat(result().outcome()).isEqualTo(Outcome.BUILD_MISSING);
        assertThat(result().subjects())
                .flatExtracting(Subject::evidence)
                .singleElement()
                .matches(one -> one.met() && one.text().startsWith("Incident repaired: "));
        assertThat(result().harm())
                .singleElement()
                .asString()
                .startsWith(exam.parts.get(1).title())
                .containsPattern("[A-Z]{3,}");
    }

    @Test
    void anOutageCostsTheSameForEachVmInEveryPart() {
        for (Assignment part : exam.parts) {
            Lab series = room.bench.labs.lab(part.lab().id(), part.lab().hash());
            for (long seed = 1; seed <= 30; seed++) {
                assertThat(Play.of(series, seed, Mode.EXAM).lab().guards())
                        .filteredOn(guard -> guard.outage().isPresent())
                        .extracting(Guard::penalty)
                        .containsExactly(15);
            }
        }
    }

    @Test
    void closedBookHoldsFromTheFirstStartToTheLastSubmission() {
        school.pass(60);
        assertThat(restrictions().advisor()).isEmpty();

        for (Assignment part : exam.parts) {
            Attempt attempt = school.start(part, school.zoe);
            assertThat(restrictions().advisor()).isPresent();
            exam.parts.stream()
                    .filter(other -> other.id().value() > part.id().value())
                    .forEach(other ->
                            assertThat(room.assignments.start(other.id())).isInstanceOf(StartResult.Unavailable.class));
            assertThat(room.assignments.mine().getFirst().parts())
                    .allMatch(one -> one.id().value() < part.id().value()
                            || one.exam().withheld()
                                    == one.id().value() > part.id().value());
            room.bench.handIn(attempt.id());

            boolean last = part.equals(exam.parts.getLast());
            assertThat(List.of(
                            restrictions().advisor(),
                            restrictions().sandbox(),
                            restrictions().references(),
                            restrictions().ofPractice(ExamClass.LAB)))
                    .allMatch(closed -> closed.isEmpty() == last);
            assertThat(school.workbench.enter(attempt.id()).handedIn()).isPresent();
        }
    }

    @Test
    void closedBookEndsWithTheLearnersOwnClosingDate() {
        room.atTheDesk();
        room.get(Extensions.class)
                .grant(
                        build.id(),
                        List.of(new Allowance(school.zoe.person().id(), 30, Optional.empty(), "Late train")));
        school.pass(60);
        room.bench.handIn(school.start(build, school.zoe).id());

        school.pass(209);
        assertThat(restrictions().advisor())
                .hasValueSatisfying(reason -> assertThat(reason).contains("last part"));
        school.pass(1);
        assertThat(restrictions().advisor()).isEmpty();
    }

    @Test
    void thePartsShareDatesPausesAndExtraTimeButNotTheirTimers() {
        room.atTheDesk();
        Dates later = Dates.of(school.at(100), school.at(300), school.at(300));
        room.assignments.changeDates(exam.parts.getLast().id(), later);
        school.exams.setExtraTime(
                room.theClass().id(), List.of(school.zoe.person().id()), 50);
        school.pass(100);
        school.exams.setPaused(build.id(), Optional.empty(), true);
        school.pass(10);
        school.exams.setPaused(exam.parts.getLast().id(), Optional.empty(), false);

        room.accounts.actAs(school.zoe);
        assertThat(room.assignments.mine().getFirst().parts())
                .allSatisfy(part -> assertThat(part.dates().closesAt()).contains(school.at(300 + 60 + 10)))
                .extracting(part -> part.exam().timeLimit().orElseThrow().toMinutes())
                .containsExactly(90L, 30L, 30L, 30L);
    }

    @Test
    void aCompleteBuildAndOneIncidentPassAndTheLearnerSeesItAfterTheJointRelease() {
        school.pass(60);
        take(build, _ -> true);
        take(exam.parts.get(1), _ -> true);
        assertThat(result().outcome()).isEqualTo(Outcome.PENDING);
        take(exam.parts.get(2), _ -> false);
        take(exam.parts.get(3), _ -> false);

        assertThat(result().cell().points())
                .hasValueSatisfying(total -> assertThat(total).isEqualByComparingTo("70"));
        assertThat(result().outcome()).isEqualTo(Outcome.PASSED);
        assertThat(result().subjects())
                .extracting(Subject::name)
                .containsExactly(
                        "Live migration",
                        "Processor compatibility",
                        "Failover clustering",
                        "Quorum",
                        "Storage Spaces Direct",
                        "Storage migration",
                        "Hyper-V Replica");
        assertThat(result().subjects().stream()
                        .flatMap(subject -> subject.evidence().stream())
                        .filter(one -> !one.met()))
                .hasSize(2)
                .allMatch(one -> one.text().startsWith("Incident not solved: "));
        assertThat(mine()).isEmpty();
        ReleasedGrades platform = room.get(ReleasedGrades.class);
        assertThat(platform.findByClass(room.theClass().id())).isEmpty();

        release(build);
        assertThat(platform.findByClass(room.theClass().id()))
                .as("one column on the learning platform")
                .filteredOn(grade -> grade.learner().equals(school.zoe.person().id()))
                .extracting(grade -> grade.cell().points().orElseThrow().intValue())
                .containsExactly(70);
        assertThat(room.assignments.of(room.theClass().id())).allMatch(Assignment::isReleased);
        assertThat(mine()).extracting(FinalExamResult::subjects).containsExactly(result().subjects());

        room.gradebook.takeBackRelease(exam.parts.getLast().id(), "Too early.");
        assertThat(mine()).isEmpty();
    }

    @Test
    void aBuildAloneIsBelowThePassMarkOnceTheOtherPartsAreMissing() {
        school.pass(60);
        take(build, _ -> true);
        school.pass(181);

        assertThat(result().outcome()).isEqualTo(Outcome.BELOW_PASS_MARK);
        assertThat(result().subjects())
                .extracting(Subject::label)
                .contains("Met")
                .isSubsetOf("Met", "Not tested");
    }

    @Test
    void threeSolvedIncidentsDoNotMakeUpForABuildThatFails() {
        school.pass(60);
        take(build, line -> !line.startsWith("Add-ClusterVirtualMachineRole"));
        exam.parts.stream().skip(1).forEach(part -> take(part, _ -> true));

        assertThat(result().cell().points().orElseThrow()).isBetween(BigDecimal.valueOf(35), BigDecimal.valueOf(59));
        assertThat(result().unscaledPoints()).isPresent();
        AttemptId attempt = result().parts().getFirst().attempt().orElseThrow();
        Play play = exam.playOf(attempt);
        var lab = new ReadLab(attempt, Optional.of(play.lab()), play.variant(), LocalTime.NOON);
        GradeSheet sheet = room.gradebook.sheet(attempt).sheet();
        assertThat(Screens.text(new SheetTable(sheet, lab, _ -> List.of())))
                .contains("Missed: "
                        + play.lab().scoring().goalsOf(sheet::missesEssential).getFirst());
        assertThat(result().outcome()).isEqualTo(Outcome.BUILD_NOT_PASSED);
        assertThat(result().subjects().get(2).evidence().getFirst()).satisfies(evidence -> {
            assertThat(evidence.met()).isFalse();
            assertThat(evidence.text()).contains("because it was not a clustered role");
        });
        assertThat(result().subjects().getFirst()).satisfies(liveMigration -> {
            assertThat(liveMigration.evidence()).allMatch(FinalExamResult.Evidence::met);
            assertThat(liveMigration.blocked()).isNotEmpty();
            assertThat(liveMigration.label()).isIn("Not tested", "Partly met");
        });
        assertThat(result().harm()).isEmpty();
    }

    @Test
    void theResultsOfTheClassListEachIncidentUnderTheSubjectOfItsLearner() {
        school.pass(60);
        exam.parts.stream().skip(1).forEach(part -> take(part, _ -> true));

        List<String> subjects = result().subjects().stream()
                .filter(subject -> !subject.evidence().isEmpty())
                .map(Subject::name)
                .toList();
        assertThat(subjects).hasSizeBetween(2, 3);
        assertThat(room.get(ClassResults.class).byTechnology(room.theClass().id()))
                .extracting(TechnologyResult::name)
                .containsExactlyInAnyOrderElementsOf(subjects);
    }

    @Test
    void aSubjectWhoseTestEarnedPointsIsNotShownAsUntested() {
        school.pass(60);
        Attempt attempt = school.start(build, school.zoe);
        var roles = new AtomicInteger();
        exam.solve(attempt, line -> !line.startsWith("Add-ClusterVirtualMachineRole") || roles.incrementAndGet() > 1);
        room.bench.handIn(attempt.id());

        List<Subject> subjects = result().subjects();
        List<TestResult> tests = room.gradebook
                .sheet(attempt.id())
                .sheet()
                .inputs()
                .health()
                .result()
                .tests();
        assertThat(tests.stream().filter(test -> test.blocked() && test.points() > 0))
                .isNotEmpty()
                .allSatisfy(test -> assertThat(subjects)
                        .filteredOn(subject -> subject.evidence().stream()
                                .anyMatch(evidence -> evidence.text().equals(test.observed())))
                        .extracting(Subject::label)
                        .containsOnly("Partly met"));
    }

    @Test
    void aRequirementThatHalfOfTheVmsMeetIsPartlyMet() {
        var half = new FinalExamResult.Evidence(false, true, "");
        var none = new FinalExamResult.Evidence(false, false, "");

        assertThat(new Subject("", List.of(half), List.of()).label()).isEqualTo("Partly met");
        assertThat(new Subject("", List.of(none), List.of()).label()).isEqualTo("Not met");
    }

    @Test
    void theEvidenceOfAnIncidentMentionsAnOverride() {
        school.pass(60);
        Attempt attempt = school.start(exam.parts.get(1), school.zoe);
        room.bench.handIn(attempt.id());
        assertThat(result().subjects())
                .flatExtracting(Subject::evidence)
                .singleElement()
                .matches(one -> !one.text().contains("instructor"));

        room.marking.override(attempt.id(), OverrideGiven.total(BigDecimal.TEN, "Found the cause.", 0));

        assertThat(result().subjects())
                .flatExtracting(Subject::evidence)
                .singleElement()
                .matches(one -> one.text().endsWith("The instructor changed its points."));
    }

    @Test
    void theWorkbookHasTheOutcomeWithItsReason() throws IOException {
        school.pass(60);
        take(build, _ -> true);
        school.pass(181);

        assertThat(finalExamRows(List.of(exam.whole)))
                .contains(List.of(school.zoe.person().name(), "Not passed: the total is below the pass mark", "Met"));
    }

    /// Returns the name, the result and the first subject of each row.
    private List<List<String>> finalExamRows(List<Assignment> parts) throws IOException {
        room.atTheDesk();
        var ids = parts.stream().map(Assignment::id).collect(Collectors.toSet());
        byte[] file = room.exports
                .grades(room.theClass().id(), ids, ExportShape.WORKBOOK, Locale.US, false)
                .content();
        try (var workbook = new ReadableWorkbook(new ByteArrayInputStream(file))) {
            var sheet = workbook.findSheet("Final exam");
            return sheet.isEmpty()
                    ? List.of()
                    : sheet.get().read().stream()
                            .map(row -> List.of(row.getCellText(0), row.getCellText(6), row.getCellText(7)))
                            .toList();
        }
    }

    @Test
    void aBuildSurvivesARestartIsSubmittedAtItsLimitAndRegradedWithItsOwnCustomer() {
        school.pass(60);
        Attempt attempt = school.start(build, school.zoe);
        exam.solve(attempt, _ -> true);
        room.bench.rest();
        school.pass(61);
        room.get(Deadlines.class).runPeriodically();
        room.bench.commit();
        assertThat(result().parts().getFirst().cell().points().orElseThrow()).isEqualByComparingTo("100");

        var job = ((RegradeResult.Begun)
                        room.regrades.dryRun(build.id(), build.lab().hash()))
                .job();
        room.work();
        var policy = new RegradePolicy(RegradePolicy.Kind.EXACT, List.of(), List.of("quorum"));
        assertThat(room.regrades.publish(job.id(), policy, "Not taught.")).isInstanceOf(RegradeResult.Done.class);

        assertThat(result().parts().getFirst().cell().points().orElseThrow()).isEqualByComparingTo("100");
        assertThat(result().subjects().get(3).label()).isEqualTo("Not tested");
        assertThat(room.get(ClassResults.class).ofAssignment(build.id()).tasks())
                .isNotEmpty()
                .allMatch(task -> task.counts().correct() == 1);
    }

    @Test
    void aCopyHasAllPartsWithTheirSharesAndTimeLimits() {
        room.atTheDesk();
        var copy = (AssignmentResult.Done) room.assignments.duplicate(build.id(), "Resit", build.dates());

        assertThat(room.assignments.of(room.theClass().id())).containsExactly(exam.whole, copy.assignment());
        assertThat(room.assignmentTables.partsOf(build)).isEqualTo(exam.parts);
        assertThat(room.assignments.partsOf(copy.assignment().id()))
                .extracting(part -> part.title() + " " + part.weight().intValue() + " "
                        + school.exams.settings(part.id()).limitMinutes().orElseThrow())
                .containsExactly(
                        "Resit: build 55 60",
                        "Resit: incident 1 15 20",
                        "Resit: incident 2 15 20",
                        "Resit: incident 3 15 20");
    }

    @Test
    void restrictionsBelongToTheWholeExamAndATimeLimitToItsPart() {
        room.atTheDesk();
        school.exams.configure(build.id(), new ExamSettings(Optional.of(90), true, false, false, false));

        assertThat(room.assignments.withParts(room.theClass().id()))
                .map(one -> school.exams.settings(one.id()))
                .noneMatch(ExamSettings::closeAdvisor)
                .map(settings -> settings.limitMinutes().orElse(0))
                .containsExactlyInAnyOrder(0, 90, 20, 20, 20);
    }

    @Test
    void makeUpsDrawOtherCustomersAndCausesWhileAnyRemain() {
        release(build);
        Set<String> customers = new HashSet<>();
        Set<List<String>> causes = new HashSet<>();
        for (int sitting = 1; sitting <= 6; sitting++) {
            room.atTheDesk();
            assertThat(room.get(MakeUpExams.class)
                            .grant(exam.whole.id(), List.of(school.zoe.person().id()), 2, "Illness"))
                    .isEmpty();
            for (Assignment part : exam.parts.subList(0, sitting <= 3 ? 2 : 1)) {
                Attempt attempt = school.start(part, school.zoe);
                room.bench.handIn(attempt.id());
                var draw =
                        room.attempts.findDraws(part.id(), school.zoe.person().id());
                Lab series = room.bench.labs.lab(part.lab().id(), part.lab().hash());
                draw.forEach(one -> series.incident()
                        .ifPresentOrElse(
                                incident ->
                                        causes.add(incident.keyOf(one.seed()).causeIds()),
                                () -> customers.add(CustomerSeries.customerOf(series, one.seed())
                                        .orElseThrow())));
            }
        }

        assertThat(customers).hasSize(6);
        assertThat(causes).hasSize(3);
    }

    @Test
    void aMakeUpShowsNoResultBeforeItsLastPart() {
        release(build);
        room.get(MakeUpExams.class)
                .grant(build.id(), List.of(school.zoe.person().id()), 2, "Illness");
        Attempt first = school.start(exam.parts.get(1), school.zoe);
        room.bench.handIn(first.id());

        assertThat(isWithheld(first)).isTrue();
        assertThatThrownBy(() -> school.workbench.enter(first.id())).isInstanceOf(RestrictedException.class);
        assertThat(room.get(ExamPolicy.class).restrictionsOfGuests().ofPractice(INCIDENTS))
                .isPresent();

        school.pass(121);
        assertThat(isWithheld(first)).isFalse();
        assertThat(room.get(ExamPolicy.class).restrictionsOfGuests().ofPractice(INCIDENTS))
                .isEmpty();
    }

    @Test
    void theOverrideOfAPartNeitherBlocksNorRaisesALaterSitting() {
        school.pass(60);
        PersonId zoe = school.zoe.person().id();
        room.atTheDesk();
        room.awards.give(build.id(), zoe, OverrideGiven.total(BigDecimal.valueOf(50), "Copied", 0));
        room.awards.give(exam.parts.get(1).id(), zoe, OverrideGiven.total(BigDecimal.valueOf(100), "Oral exam", 0));
        take(exam.parts.get(2), _ -> false);
        release(build);
        assertThat(result().outcome()).isEqualTo(Outcome.BUILD_NOT_PASSED);
        assertThat(result().parts())
                .extracting(FinalExamResult.Part::overridden)
                .containsExactly(true, true, false, false);
        room.get(MakeUpExams.class).grant(exam.whole.id(), List.of(zoe), 24, "Illness");
        assertThat(isRetaking()).isFalse();

        take(build, _ -> true);
        assertThat(isRetaking()).isTrue();
        take(exam.parts.get(1), _ -> false);
        take(exam.parts.get(2), _ -> true);
        take(exam.parts.get(3), _ -> false);

        assertThat(isRetaking()).isFalse();
        assertThat(result().cell().points().orElseThrow()).isEqualByComparingTo("70");
        assertThat(room.awards.give(build.id(), zoe, OverrideGiven.total(BigDecimal.valueOf(90), "Late", 0)))
                .as("the page of the second sitting shows no override")
                .isInstanceOf(MarkResult.Done.class);
        assertThat(room.awards.give(build.id(), zoe, OverrideGiven.total(BigDecimal.valueOf(80), "Stale page", 0)))
                .isInstanceOf(MarkResult.Conflict.class);
    }

    @Test
    void aPartThatTheCountedSittingLacksIsReportedAsReleasedWithoutPoints() {
        school.pass(60);
        Attempt first = school.start(exam.parts.get(1), school.zoe);
        room.bench.handIn(first.id());
        release(build);
        room.get(MakeUpExams.class)
                .grant(build.id(), List.of(school.zoe.person().id()), 2, "Illness");
        take(build, _ -> true);
        school.pass(121);

        room.accounts.actAs(school.zoe);
        assertThat(room.get(AttemptReports.class).find(first.id()).orElseThrow().overall())
                .hasValueSatisfying(row -> {
                    assertThat(row.released()).isTrue();
                    assertThat(row.points()).isEmpty();
                });
    }

    private boolean isRetaking() {
        room.atTheDesk();
        return room.get(Exams.class)
                .status(exam.whole.id())
                .learners()
                .getFirst()
                .retaking();
    }

    private void take(Assignment part, Predicate<String> commands) {
        Attempt attempt = school.start(part, school.zoe);
        exam.solve(attempt, commands);
        room.bench.handIn(attempt.id());
    }

    private void release(Assignment part) {
        room.atTheDesk();
        assertThat(room.gradebook.release(part.id())).isInstanceOf(ReleaseResult.Done.class);
    }

    private Restrictions restrictions() {
        room.accounts.actAs(school.zoe);
        return school.workbench.restrictions();
    }

    private FinalExamResult result() {
        room.atTheDesk();
        return room.get(FinalExamResults.class).of(exam.whole.id()).getFirst();
    }

    private List<FinalExamResult> mine() {
        room.accounts.actAs(school.zoe);
        List<FinalExamResult> own = room.get(FinalExamResults.class).mine();
        room.atTheDesk();
        return own;
    }
}
