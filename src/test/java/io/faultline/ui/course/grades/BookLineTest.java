package io.faultline.ui.course.grades;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.GradeCell.Status;
import io.faultline.course.grades.LearnerGrade;
import io.faultline.course.grades.PassMark;
import io.faultline.ui.course.grades.BookFilter.Only;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BookLineTest {

    private static final List<BookLine> LINES = Stream.of(
                    Rows.notBegun("Ada"),
                    Rows.begun("Bo"),
                    Rows.handedIn("Cy", 24),
                    Rows.handedIn("Di", 23),
                    Rows.waiting("Ed"),
                    Rows.set("Flo", "12.5"))
            .map(row -> BookLine.of(row, PassMark.of(60)))
            .toList();

    @Test
    void aLineSaysHowFarSomebodyIs() {
        assertThat(LINES)
                .extracting(BookLine::status)
                .containsExactly(
                        Status.NOT_DUE,
                        Status.IN_PROGRESS,
                        Status.GRADED,
                        Status.GRADED,
                        Status.TO_GRADE,
                        Status.GRADED);
        assertThat(LINES.getLast().notes()).containsExactly("overridden");
        assertThat(LINES).extracting(BookLine::steps).containsExactly(-1, 2, 2, 2, 2, -1);
    }

    @Test
    void belowThePassLineIsOnlyWhoseGradeIsComplete() {
        assertThat(LINES.stream().filter(BookLine::belowPass).map(BookLine::name))
                .containsExactly("Di", "Flo");
    }

    @Test
    void filtersAndFiguresAgree() {
        assertThat(named(Only.NOT_HANDED_IN)).containsExactly("Ada", "Bo");
        assertThat(named(Only.WAITS)).containsExactly("Ed");
        assertThat(Only.ALL.count(LINES)).isEqualTo(6);
        assertThat(Only.BELOW_PASS.count(LINES)).isEqualTo(2);
    }

    @Test
    void practiceThatDidNotPassWasStillSubmitted() {
        var failed = Rows.handedIn("Cy", 0).row();
        var begun = Rows.begun("Bo").row();

        assertThat(Stream.of(
                                new LearnerGrade(failed, GradeCell.of(Status.IN_PROGRESS)),
                                new LearnerGrade(failed, GradeCell.of(Status.NOT_DONE)),
                                new LearnerGrade(begun, GradeCell.of(Status.OVERDUE)))
                        .map(grade -> BookLine.of(grade, PassMark.of(60))))
                .extracting(Only.NOT_HANDED_IN::fits)
                .containsExactly(false, false, true);
    }

    @Test
    void aTextIsFoundInNamesWhateverTheirCase() {
        assertThat(LINES.stream().filter(BookFilter.NONE.with(" FLO ")::fits)).hasSize(1);
        assertThat(LINES.stream().filter(BookFilter.NONE.toggle(Only.WAITS).with("flo")::fits))
                .isEmpty();
    }

    @Test
    void aReleaseSaysWhoSeesWhatAndWhatIsNotFinished() {
        assertThat(words(Rows.handedIn("Cy", 24))).startsWith("1 learner will see their grade,");
        assertThat(words(Rows.handedIn("Cy", 24), Rows.waiting("Ed"), Rows.notBegun("Ada")))
                .startsWith("2 learners will see their grade, the score for each check")
                .contains("1 learner has no grade yet.")
                .contains("1 learner has ungraded answers");
    }

    private static String words(LearnerGrade... rows) {
        return ReleaseEffects.of(List.of(rows), Optional.empty()).describe();
    }

    private static List<String> named(Only only) {
        return LINES.stream().filter(only::fits).map(BookLine::name).toList();
    }
}
