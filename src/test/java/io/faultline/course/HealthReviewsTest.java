package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.course.audit.AuditKind;
import io.faultline.course.grades.GradeRow;
import io.faultline.course.grades.GradeSheet;
import io.faultline.course.grades.PassMark;
import io.faultline.course.marks.MarkResult;
import io.faultline.grading.HealthResult;
import io.faultline.lab.Mode;
import io.faultline.ui.course.grades.LearnerTableTexts;
import io.faultline.ui.result.ResultTexts;
import io.faultline.workbench.Standings;
import io.faultline.workbench.model.AttemptId;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.security.core.context.SecurityContextHolder;

/// Waivers and the review of an unfinished health check.
@Tag("long")
@Tag("database")
class HealthReviewsTest {

    private final Path folder;

    HealthReviewsTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @AfterEach
    void signOut() {
        SecurityContextHolder.clearContext();
    }

    @Test
    void criticalDamageLimitsTheStoredGradeUntilItIsWaived() {
        var school = new HealthClass(folder, Mode.ASSISTED);
        AttemptId id = school.submit(
                "Stop-VM FILE01 -TurnOff",
                HealthClass.UNCLUSTER,
                "Get-VM FILE01 -ComputerName HV01, HV02, HV03 | Remove-VM -Force");

        assertThat(school.grade(id).points()).isEqualByComparingTo("30");
        assertThat(school.room.get(Standings.class).of(List.of(id)).getFirst().earned())
                .isEqualTo(30);

        school.room.get(HealthReviews.class).waive(id, "vm-data", "Agreed.");
        assertThat(school.grade(id).points()).isGreaterThan(BigDecimal.valueOf(79));
    }

    @Test
    void aLeftoverCostsFivePercent() {
        var school = new HealthClass(folder, Mode.ASSISTED);
        AttemptId id = school.submit("Get-VM FILE01 -ComputerName HV01, HV02, HV03 | Checkpoint-VM");

        assertThat(school.grade(id).points()).isEqualByComparingTo("95");
    }

    @Test
    void aWaiverReachesEveryGradeSurvivesARegradeAndCanBeRemoved() {
        var school = new HealthClass(folder, Mode.ASSISTED);
        CourseRoom room = school.room;
        var reviews = room.get(HealthReviews.class);
        var released = room.get(ReleasedGrades.class);
        var classId = room.theClass().id();
        AttemptId id = school.submit(HealthClass.UNCLUSTER);
        String deduction = school.grade(id).inputs().damage().getFirst().id();
        room.gradebook.release(school.assignment.id());
        String revision = released.revision(classId);

        assertThat(reviews.waive(id, deduction, " ")).isInstanceOf(MarkResult.Refused.class);
        assertThat(reviews.waive(id, "unknown", "Agreed.")).isInstanceOf(MarkResult.Refused.class);
        assertThat(reviews.waive(id, deduction, "Agreed.")).isInstanceOf(MarkResult.Done.class);
        assertThat(reviews.waive(id, deduction, "Again.")).isInstanceOf(MarkResult.Refused.class);

        assertThat(released.revision(classId)).isNotEqualTo(revision);
        assertThat(released.findByClass(classId).getFirst().cell().points().orElseThrow())
                .isEqualByComparingTo("100");
        assertThat(room.gradebook
                        .matrix(classId)
                        .rows()
                        .getFirst()
                        .cells()
                        .getFirst()
                        .points()
                        .orElseThrow())
                .isEqualByComparingTo("100");
        school.regrade(school.revise("title: A draft", "title: Revised"));
        assertThat(school.grade(id).points()).isEqualByComparingTo("100");
        room.accounts.actAs(school.learner);
        assertThat(ResultTexts.of(room, id)).contains("Waived by", "Agreed.", "waived a deduction");

        room.atTheDesk();
        reviews.restore(id, deduction, "Wrong learner.");
        assertThat(school.grade(id).points()).isEqualByComparingTo("85");
        assertThat(room.audited()).containsOnlyOnce(AuditKind.DEDUCTION_WAIVED, AuditKind.DEDUCTION_RESTORED);
    }

    @Test
    void aWaiverReturnsOnlyThePointsThatWereLost() {
        var school = new HealthClass(folder, Mode.ASSISTED);
        var reviews = school.room.get(HealthReviews.class);
        AttemptId id = school.submit();
        school.store(
                id,
                new HealthResult(
                        HealthResult.Status.CHECKED,
                        List.of(
                                new HealthResult.Deduction("data", "SQL01 was deleted.", 100),
                                new HealthResult.Deduction("off", "DC01 is off.", 15)),
                        List.of()));

        reviews.waive(id, "off", "Agreed.");
        assertThat(school.grade(id).points()).isZero();
        assertThat(PassMark.of(60).passes(school.grade(id))).isFalse();

        reviews.restore(id, "off", "Wrong deduction.");
        reviews.waive(id, "data", "Agreed.");
        GradeSheet grade = school.grade(id);
        assertThat(grade.points()).isEqualByComparingTo("85");
        assertThat(grade.automatic()).isZero();
        assertThat(grade.byHand().orElseThrow()).isEqualByComparingTo("85");
        assertThat(PassMark.of(60).passes(grade)).isTrue();
        assertThat(grade.needsLook()).isFalse();

        school.regrade(school.revise("points: 20", "points: 120"));
        assertThat(school.grade(id).points()).isEqualByComparingTo("170");
        assertThat(school.grade(id).needsLook()).isTrue();
    }

    @Test
    void anUnfinishedCheckIsFlaggedUntilItIsReviewed() {
        var school = new HealthClass(folder, Mode.ASSISTED);
        var reviews = school.room.get(HealthReviews.class);
        AttemptId id = school.submit();
        assertThat(reviews.markReviewed(id, "Fine.")).isInstanceOf(MarkResult.Refused.class);
        school.store(id, HealthResult.NOT_CHECKED);
        assertThat(school.room.gradebook.rows(school.assignment.id())).anyMatch(GradeRow::needsLook);
        assertThat(LearnerTableTexts.reviewFlags(school.room, school.assignment.id()))
                .containsExactly("Needs review: health not checked");

        reviews.markReviewed(id, "Fine.");

        assertThat(school.room.gradebook.rows(school.assignment.id())).noneMatch(GradeRow::needsLook);
        assertThat(LearnerTableTexts.reviewFlags(school.room, school.assignment.id()))
                .containsExactly("");
        assertThat(school.grade(id).points()).isEqualByComparingTo("100");
        assertThat(ResultTexts.of(school.room, id)).contains("Not checked", "Reviewed by");
    }
}
