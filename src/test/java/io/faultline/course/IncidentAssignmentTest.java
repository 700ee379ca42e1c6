package io.faultline.course;

import static io.faultline.course.IncidentClass.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.course.administration.ClassLifecycle;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.ClassCopyPlan;
import io.faultline.course.assignments.SeedKind;
import io.faultline.course.classes.ClassResult;
import io.faultline.course.incidents.IncidentSeeds;
import io.faultline.course.incidents.IncidentStatus;
import io.faultline.course.regrades.RegradeJob;
import io.faultline.course.regrades.RegradePolicy;
import io.faultline.course.regrades.RegradeResult;
import io.faultline.grading.HealthResult;
import io.faultline.grading.TestResult;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.SubmissionLine;
import io.faultline.workbench.replay.Tasks;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The draws of assigned incidents, and what a changed catalog does to them.
@NullMarked
@Tag("database")
@Tag("long")
class IncidentAssignmentTest extends IncidentClassFixture {
    IncidentAssignmentTest(@TempDir Path folder) {
        super(new IncidentClass(folder, "down-a, unreachable-a"));
    }

    @Test
    void thirtyLearnersGetThirtyDrawsEvenIfOneOfThemRetriesFirst() {
        Assignment assignment = school.assign(TOPIC, Mode.CHALLENGE);
        room.accounts.actAs(zoe);
        AttemptId first = school.start(assignment);
        room.bench.handIn(first);
        AttemptId retry = school.start(assignment);
        assertThat(school.draw(retry).causeIds())
                .isNotEqualTo(school.draw(first).causeIds());
        List<AttemptId> attempts = new ArrayList<>(List.of(first, retry));
        for (int i = 1; i < 30; i++) {
            room.learner("Learner " + i);
            attempts.add(school.start(assignment));
        }
        assertThat(attempts).extracting(school::draw).doesNotHaveDuplicates();
    }

    @Test
    void aClassThatStartsAtOnceSharesTheDrawsOfTheSmallestShippedSeriesEvenly() {
        var shipped = new CourseRoom().started();
        var learners = shipped.learners(
                IntStream.range(0, 30).mapToObj(i -> "Learner " + i).toArray(String[]::new));
        Lab smallest = shipped.bench.labs.incidentSeries().stream()
                .filter(lab -> !lab.incident().orElseThrow().series().isOfUnit())
                .min(Comparator.comparingInt(IncidentSeeds::countDraws))
                .orElseThrow();
        Assignment exam = IncidentClass.assign(shipped, smallest.id(), Mode.EXAM, SeedKind.PER_LEARNER);
        List<Long> seeds = learners.stream()
                .map(learner -> shipped.get(IncidentSeeds.class).forAssignment(exam, learner.id(), 1, index -> index))
                .toList();
        assertThat(seeds).doesNotHaveDuplicates();
        assertThat(seeds.stream().map(smallest.incident().orElseThrow()::keyOf).distinct())
                .hasSize(30);
    }

    @Test
    void aClassCanDiscussTheSameIncident() {
        Assignment assignment = IncidentClass.assign(room, TOPIC, Mode.CHALLENGE, SeedKind.SAME_FOR_ALL);
        room.accounts.actAs(zoe);
        long seed = school.opening(school.start(assignment)).seed();
        room.learner("Ben");
        assertThat(school.opening(school.start(assignment)).seed()).isEqualTo(seed);
    }

    @Test
    void anAttemptIsNotRegradedWithOtherCausesInItsUnit() {
        Assignment assignment = school.assign(IncidentClass.UNIT, Mode.CHALLENGE);
        room.accounts.actAs(zoe);
        AttemptId id = school.start(assignment);
        school.solve(id);
        school.restartWithUnitCauses("down-b, unreachable-b");

        assertThat(regrade(assignment).diverged()).isOne();
        assertThat(school.room().gradebook.sheet(id).sheet().points()).isEqualByComparingTo("100");
    }

    @ParameterizedTest
    @ValueSource(strings = {TOPIC, IncidentClass.UNIT})
    void aRegradeWithCorrectedTestsChangesTheGradeAndTheStatus(String series) {
        Assignment assignment = school.assign(series, Mode.CHALLENGE);
        room.accounts.actAs(zoe);
        AttemptId id = school.start(assignment);
        room.bench.handIn(id);
        school.restartWithLenientTests();

        assertThat(regrade(assignment).diverged()).isZero();
        assertThat(school.room().gradebook.sheet(id).sheet().points()).isEqualByComparingTo("100");
        assertThat(school.status(id)).isEqualTo(IncidentStatus.UNAIDED);
    }

    @Test
    void aRegradeWithTheSameTestsKeepsTheStoredResult() {
        Assignment assignment = school.assign(TOPIC, Mode.CHALLENGE);
        room.accounts.actAs(zoe);
        AttemptId id = school.start(assignment);
        school.solve(id);
        room.atTheDesk();
        TestResult test = room.gradebook
                .sheet(id)
                .sheet()
                .inputs()
                .health()
                .result()
                .tests()
                .getFirst();
        // Running the test again would replace this observation.
        var stored = new TestResult(test.check(), test.title(), test.outcome(), "Seen by an earlier simulator.");
        var health = new HealthResult(HealthResult.Status.CHECKED, List.of(), List.of(), List.of(stored));
        school.restartWithSymptoms("Please check", "Please look at");
        room.accounts
                .database
                .batches()
                .update(
                        "update attempt_line set line = ? where attempt_id = ? and kind = 'HAND_IN'",
                        new SubmissionLine("ABCD-EFGH", Optional.of(health)).text(),
                        id.value());

        assertThat(regrade(assignment).diverged()).isZero();
        assertThat(school.room().gradebook.sheet(id).sheet().inputs().health().result())
                .isEqualTo(health);
    }

    @Test
    void attemptsAndCopiesKeepTheirCatalogAfterItChanged() {
        Assignment assignment = school.assign(TOPIC, Mode.CHALLENGE);
        room.accounts.actAs(zoe);
        AttemptId id = school.start(assignment);
        school.repair(id);
        school.replaceObjects();
        school.restartWithLenientTests();
        CourseRoom restarted = school.room();

        assertThat(new Tasks(restarted.bench.labs).now(school.opening(id)).title())
                .isEqualTo(school.opening(id).title());
        restarted.bench.handIn(id);
        assertThat(school.incidents().progress().solved()).isEqualTo(1);
        restarted.atTheDesk();
        var copy = (ClassResult.Created) restarted
                .get(ClassLifecycle.class)
                .copy(assignment.classId(), new ClassCopyPlan("Next", 0, ZoneOffset.UTC, false));
        assertThat(restarted.assignments.of(copy.created().id()))
                .extracting(Assignment::lab)
                .containsExactly(assignment.lab());
        assertThat(regrade(assignment).diverged()).isEqualTo(1);
        assertThat(restarted.gradebook.sheet(id).sheet().points()).isEqualByComparingTo("100");
    }

    private RegradeJob regrade(Assignment assignment) {
        CourseRoom server = school.room();
        server.atTheDesk();
        server.accounts.clock.pass(Duration.ofMinutes(1));
        String latest = server.regrades.revisions(assignment.id()).getFirst().hash();
        assertThat(latest).isNotEqualTo(assignment.lab().hash());
        var begun = (RegradeResult.Begun) server.regrades.dryRun(assignment.id(), latest);
        server.work();
        return ((RegradeResult.Done) server.regrades.publish(begun.job().id(), RegradePolicy.EXACT, "Corrected."))
                .job();
    }
}
