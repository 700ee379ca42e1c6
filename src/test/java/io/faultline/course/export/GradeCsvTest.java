package io.faultline.course.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.Role;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.PinnedLab;
import io.faultline.course.assignments.SeedKind;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.Identity;
import io.faultline.course.classes.Member;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.GradeMatrix;
import io.faultline.course.roster.RosterText;
import io.faultline.lab.Mode;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("database")
class GradeCsvTest {

    private static final Instant NOON = Instant.parse("2026-11-02T12:00:00Z");
    private static final Assignment PATCH = assignment(1, "Patch a host, live", "4711");
    private static final Assignment PLUG = assignment(2, "Pull the plug (2)", "");
    private static final Member ZOE =
            member(1, "Zoë Ek", new Identity("s-1", "zoe", "zoe@example.org", "HA-24", "101"));
    private static final Member ADAM = member(2, "Adam", new Identity("", "", "adam@example.org", "", ""));
    private static final Member EVE = member(3, "=HYPERLINK(\"x\")", new Identity("-1", "@eve", "", "+A", ""));

    private static final GradeCell NONE = GradeCell.of(GradeCell.Status.MISSING);
    private static final List<GradeMatrix.Column> COLUMNS = GradeMatrix.Column.of(List.of(PATCH, PLUG));

    private final GradeMatrix table = new GradeMatrix(
            COLUMNS,
            List.of(
                    GradeMatrix.Row.of(
                            ZOE,
                            COLUMNS,
                            List.of(GradeCell.graded(new BigDecimal("87.5")), GradeCell.graded(BigDecimal.ZERO))),
                    GradeMatrix.Row.of(ADAM, COLUMNS, List.of(NONE, NONE)),
                    GradeMatrix.Row.of(EVE, COLUMNS, List.of(GradeCell.graded(BigDecimal.TEN), NONE))));

    @Test
    void canvasGetsItsFiveColumnsItsNumbersAndTheLineOfPossiblePoints() {
        var export = write("HA-24, group A", table, ExportShape.CANVAS, Locale.ENGLISH);
        assertThat(export.fileName()).isEqualTo("grades-ha-24-group-a-canvas.csv");
        assertThat(export.leftOut()).isEmpty();
        assertThat(export.withoutCanvasIdentity()).containsExactly(ADAM);
        assertThat(csv(export).split("\r\n"))
                .containsExactly(
                        "Student,ID,SIS User ID,SIS Login ID,Section,\"Patch a host, live (4711)\",Pull the plug [2]",
                        "\"    Points Possible\",,,,,100,100",
                        "Zoë Ek,101,s-1,zoe,HA-24,87.50,0.00",
                        "Adam,,,,,,",
                        "\"'=HYPERLINK(\"\"x\"\")\",,'-1,'@eve,'+A,10.00,");
    }

    @Test
    void moodleGetsTheColumnThatItGoesByAndNobodyWithoutIt() {
        var export = write("First class", table, ExportShape.MOODLE_BY_EMAIL, Locale.ENGLISH);
        assertThat(export.leftOut()).containsExactly(EVE);
        assertThat(csv(export).split("\r\n"))
                .containsExactly(
                        "ID number,Username,Email address,Name,Total",
                        "s-1,zoe,zoe@example.org,Zoë Ek,43.75",
                        "\"\",,adam@example.org,Adam,0.00");
        assertThat(write("", table, ExportShape.MOODLE_BY_USERNAME, Locale.ENGLISH)
                        .leftOut())
                .containsExactly(ADAM);
        assertThat(write("", table, ExportShape.MOODLE_BY_ID_NUMBER, Locale.ENGLISH)
                        .leftOut())
                .containsExactly(ADAM);
        assertThat(write("", table, ExportShape.MOODLE_BY_ID_NUMBER, Locale.ENGLISH)
                        .fileName())
                .isEqualTo("grades-moodle.csv");
    }

    @Test
    void equalTitlesGetHeadingsOfTheirOwn() {
        var twice = new GradeMatrix(
                GradeMatrix.Column.of(
                        List.of(PATCH, assignment(3, PATCH.title(), ""), assignment(4, PATCH.title() + " [2]", ""))),
                List.of());
        assertThat(csv(write("", twice, ExportShape.SPREADSHEET, Locale.ENGLISH)))
                .contains("\"Patch a host, live [2]\",\"Patch a host, live [2] [2]\"");
    }

    @Test
    void whatCanvasGetsIsAListThatWeRead() {
        var reading = RosterText.read(csv(write("", table, ExportShape.CANVAS, Locale.ENGLISH)));
        assertThat(reading.problems()).isEmpty();
        assertThat(reading.entries())
                .extracting(entry -> entry.name())
                .containsExactly("Zoë Ek", "Adam", "=HYPERLINK(\"x\")");
        assertThat(reading.entries().getFirst().identity()).isEqualTo(new Identity("s-1", "zoe", "", "HA-24", "101"));
    }

    @Test
    void aLargeClassIsWrittenWhole() {
        var columns = GradeMatrix.Column.of(IntStream.rangeClosed(1, 20)
                .mapToObj(i -> assignment(i, "Lab " + i, ""))
                .toList());
        var rows = IntStream.rangeClosed(1, 2_000)
                .mapToObj(i -> {
                    var cells = columns.stream()
                            .map(column -> GradeCell.graded(BigDecimal.valueOf(
                                    i * column.assignment().id().value(), 2)))
                            .toList();
                    return GradeMatrix.Row.of(member(i, "Learner " + i, Identity.NONE), columns, cells);
                })
                .toList();
        var csv = csv(write("", new GradeMatrix(columns, rows), ExportShape.CANVAS, Locale.ENGLISH));
        assertThat(csv.lines().count()).isEqualTo(2_002);
        assertThat(csv)
                .endsWith("Learner 2000,,,,,20.00,40.00,60.00,80.00,100.00,120.00,140.00,160.00,180.00,200.00,"
                        + "220.00,240.00,260.00,280.00,300.00,320.00,340.00,360.00,380.00,400.00\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+1", "-1", "@A1", " =1", "\u00A0=1", "＝1", "\t=1", "Ann;=1+1", "A\n=1", "A;\"=1"})
    void noCsvCellStartsAFormulaWhicheverSeparatorTheSpreadsheetExpects(String text) {
        for (var shape : EnumSet.complementOf(EnumSet.of(ExportShape.WORKBOOK))) {
            for (var country : List.of(Locale.UK, Locale.GERMANY)) {
                var export = write(text, everywhere(text), shape, country);
                assertThat(export.fileName()).matches("[a-z0-9-]+\\.csv");
                assertThat(csv(export)).contains("'").doesNotContainPattern("[,;\\t\\n]\"*[ \\u00A0]*[=＝+@-]");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"007", "1.50", "1,5", "12:30", "50%", "(5)", "1E-5", "TRUE", "1 March", "March 1"})
    void aSpreadsheetConvertsNoHeadingAndNoIdentifier(String text) {
        assertThat(csv(write("", everywhere(text), ExportShape.SPREADSHEET, Locale.GERMANY))
                        .split(Pattern.quote("\"=\"\"" + text + "\"\"\""), -1))
                .as("a heading and five cells")
                .hasSize(7);
    }

    private static GradeMatrix everywhere(String text) {
        var columns = GradeMatrix.Column.of(List.of(assignment(1, text, "")));
        var learner = member(1, text, new Identity(text, text, text, text, text));
        return new GradeMatrix(columns, List.of(GradeMatrix.Row.of(learner, columns, List.of(NONE))));
    }

    private static GradeExport write(String className, GradeMatrix matrix, ExportShape shape, Locale country) {
        return GradeFiles.write(className, matrix, List.of(), shape, country, NOON);
    }

    private static String csv(GradeExport export) {
        assertThat(export.content()).startsWith(0xEF, 0xBB, 0xBF);
        return new String(export.content(), StandardCharsets.UTF_8).substring(1);
    }

    private static Member member(long id, String name, Identity identity) {
        return new Member(new Person(new PersonId(id), name, Role.LEARNER), NOON, identity, Optional.empty());
    }

    private static Assignment assignment(long id, String title, String canvasId) {
        return new Assignment(
                new AssignmentId(id),
                new ClassId(1),
                title,
                new PinnedLab("patch-a-host-without-downtime", 1, "", 100),
                Mode.ASSISTED,
                Dates.from(NOON),
                AttemptRule.ONCE,
                new LateRule.NotAccepted(),
                SeedKind.PER_LEARNER,
                BigDecimal.ONE,
                canvasId,
                Optional.empty());
    }

    @Test
    void aSpreadsheetLeavesTextAsItIs() {
        var rows = List.of(List.of("0012345", "202600000017", "12E5", "10-12", "MAR1", "=1+1", "Zoë, Ek", "HA-24"));
        assertThat(SpreadsheetCsv.write(rows, Locale.UK)).isEqualTo("""
                        "=""0012345\""","=""202600000017\""","=""12E5\""","=""10-12\""","=""MAR1\""",'=1+1,"Zoë, Ek",HA-24\r
                        """);
        var list = SpreadsheetCsv.write(List.of(List.of("Name", "ID number"), List.of("Ann", "007")), Locale.GERMANY);
        assertThat(list).startsWith("Name;ID number");
        assertThat(RosterText.read(list).entries().getFirst().identity().studentId())
                .isEqualTo("007");
        assertThat(SpreadsheetCsv.bytes("Zoë")).startsWith(0xEF, 0xBB, 0xBF);
    }

    @Test
    void aSpreadsheetGetsTheSignsOfItsCountryAndTheListComesBackIn() {
        var german = csv(write("", table, ExportShape.SPREADSHEET, Locale.GERMANY));
        assertThat(german.lines().findFirst().orElseThrow()).startsWith("Name;ID number;Username;");
        assertThat(german).contains(";10,00");
        assertThat(csv(write("", table, ExportShape.SPREADSHEET, Locale.UK))).contains(",10.00");
        assertThat(RosterText.read(german).entries())
                .extracting(entry -> entry.name())
                .containsExactly("Zoë Ek", "Adam", "=HYPERLINK(\"x\")");
    }
}
