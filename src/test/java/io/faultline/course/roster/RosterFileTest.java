package io.faultline.course.roster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.Role;
import io.faultline.course.classes.Identity;
import io.faultline.course.classes.Member;
import io.faultline.source.ProblemException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("database")
class RosterFileTest {

    @Test
    void aWorkbookGivesNamesIdsAndAddresses() throws IOException {
        try (InputStream file = Objects.requireNonNull(getClass().getResourceAsStream("/rosters/workbook.xlsx"))) {
            assertThat(people(file.readAllBytes()))
                    .containsExactly("Zoë Adler/04711/zoe@example.org", "Bo Lind/4712/bo@example.org");
        }
    }

    @Test
    void aWindowsCsvWithoutAHeaderSaysHowItWasRead() {
        byte[] file = "Adler;Zoë;zoe@example.org\r\nLind;Bo;bo@example.org\r\n".getBytes(StandardCharsets.ISO_8859_1);

        assertThat(people(file)).containsExactly("Zoë Adler//zoe@example.org", "Bo Lind//bo@example.org");
        assertThat(read(file).assumption()).endsWith("Surname, First name, Email address.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Zoë,Adler,zoe@example.org           | Zoë Adler//zoe@example.org
            Zoë;Adler;zadler2@example.org       | Zoë Adler//zadler2@example.org
            007;Adler;Zoë;s007@example.org      | Zoë Adler/007/s007@example.org
            zoe@example.org;Zoë Adler;4711      | Zoë Adler/4711/zoe@example.org
            Adler, Zoë\tzoe@example.org         | Zoë Adler//zoe@example.org
            Zoë Adler;Evening;zoe@example.org   | ''
            """)
    void columnsWithoutAHeaderAreInferred(String line, String expected) {
        assertThat(String.join("", people(line.getBytes(StandardCharsets.UTF_8))))
                .isEqualTo(expected);
    }

    @Test
    void numbersAreReadAsExcelShowsThemFromTheSheetWithAHeader() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var workbook = new Workbook(bytes, "Test", "1.0")) {
            workbook.newWorksheet("Notes").value(0, 0, "Autumn term");
            Worksheet sheet = workbook.newWorksheet("Learners");
            sheet.value(2, 1, "Name");
            sheet.value(2, 3, "ID number");
            List<Number> ids = List.of(7, 4711.0, 123_456_789_012L, 1.23456789012346E17);
            for (int i = 0; i < ids.size(); i++) {
                sheet.value(3 + i, 1, "Ann\n" + (char) ('A' + i));
                sheet.value(3 + i, 3, ids.get(i));
            }
            sheet.style(3, 3).format("000").set();
        }

        assertThat(people(bytes.toByteArray())).containsExactly("Ann A/007/", "Ann B/4711/", "Ann C/123456789012/");
        assertThat(read(bytes.toByteArray()).problems()).singleElement().satisfies(problem -> {
            assertThat(problem.line()).isEqualTo(7);
            assertThat(problem.message()).contains("scientific notation");
        });
        assertThat(RosterFile.read(bytes.toByteArray()).note()).contains("“Learners”");
    }

    @Test
    void aTextCellThatLooksLikeAPowerOfTenIsAnId() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var workbook = new Workbook(bytes, "Test", "1.0")) {
            Worksheet sheet = workbook.newWorksheet("Learners");
            sheet.value(0, 0, "Name");
            sheet.value(0, 1, "ID number");
            sheet.value(1, 0, "Ann");
            sheet.value(1, 1, "1E5");
            sheet.value(2, 0, "Bo");
            sheet.value(2, 1, 1E17);
        }

        assertThat(people(bytes.toByteArray())).containsExactly("Ann/1E5/");
        assertThat(read(bytes.toByteArray()).problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem.message()).contains("1E+17", "scientific notation"));
    }

    @Test
    void exportedCellsAreText() throws IOException {
        var member = new Member(
                new Person(new PersonId(1), "=1+A1", Role.LEARNER),
                Instant.EPOCH,
                new Identity("007", "@x", "a@example.org", "10-12", "31"),
                Optional.empty());

        try (var workbook =
                new ReadableWorkbook(new ByteArrayInputStream(RosterWorkbookWriter.write(List.of(member))))) {
            assertThat(workbook.getFirstSheet().read().getLast().stream().map(Cell::asString))
                    .containsExactly("=1+A1", "007", "@x", "a@example.org", "10-12", "31");
        }
    }

    @Test
    void oversizedDamagedAndForeignFilesAreRefusedWithTheCause() throws IOException {
        assertRefused(zip("[Content_Types].xml", RosterSheet.MAX_UNPACKED_BYTES + 1), "too large when unpacked");
        assertRefused(zip("[Content_Types].xml", 10), "damaged");
        assertRefused(Arrays.copyOf(RosterWorkbookWriter.write(List.of()), 300), "damaged");
        assertRefused(zip("mimetype", 10), "not an Excel workbook");
        assertRefused(HexFormat.of().parseHex("d0cf11e0a1b11ae1"), "password");
        assertRefused(new byte[RosterFile.MAX_BYTES + 1], "larger than 2 MB");
    }

    private static void assertRefused(byte[] file, String cause) {
        assertThatThrownBy(() -> RosterFile.read(file))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining(cause);
    }

    private static byte[] zip(String name, int size) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry(name));
            zip.write(new byte[size]);
        }
        return bytes.toByteArray();
    }

    private static RosterText.Reading read(byte[] file) {
        return RosterText.read(RosterFile.read(file).text());
    }

    private static List<String> people(byte[] file) {
        return read(file).entries().stream()
                .map(entry -> entry.name() + "/" + entry.identity().studentId() + "/"
                        + entry.identity().email())
                .toList();
    }
}
