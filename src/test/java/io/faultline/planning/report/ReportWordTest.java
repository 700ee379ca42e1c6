package io.faultline.planning.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.junit.jupiter.api.Test;

class ReportWordTest {
    private final Report report = TestReports.WORKSHOP;
    private final WordContent word = WordContent.of(report);

    @Test
    void everySectionIsAHeadingAndEveryTableKeepsItsCells() {
        List<ReportSection> sections = Stream.concat(report.summary().stream(), report.details().stream())
                .toList();
        for (int level = 2; level <= 3; level++) {
            int wanted = level;
            assertThat(word.paragraphs("Heading" + (level - 1)))
                    .isNotEmpty()
                    .isEqualTo(sections.stream()
                            .filter(section -> section.level() == wanted)
                            .map(ReportSection::title)
                            .toList());
        }
        assertThat(word.rows())
                .containsSubsequence(sections.stream()
                        .flatMap(section -> section.blocks().stream())
                        .flatMap(block ->
                                block instanceof ReportBlock.Table table ? table.rows().stream() : Stream.empty())
                        .map(row -> row.cells().stream()
                                .map(cell -> cell.replace('\n', ' '))
                                .toList())
                        .toList());
        assertThat(word.rows())
                .anyMatch(cells -> cells.getFirst().startsWith("Primary site")
                        && cells.getFirst().contains(" hosts"));
    }

    @Test
    void allFormattingIsInStylesThatTheDocumentDefines() {
        XWPFDocument document = word.document();
        String body = document.getDocument().xmlText();
        assertThat(Pattern.compile("(?:p|r|tbl)Style [^>]*val=\"(\\w+)\"")
                        .matcher(body)
                        .results()
                        .map(match -> match.group(1)))
                .isNotEmpty()
                .allMatch(document.getStyles()::styleExist);
        assertThat(body)
                .as("formatting that a template could not replace")
                .doesNotContainPattern(":(sz|b|color|rFonts|tblBorders)[ />]");
    }

    @Test
    void awkwardTextStaysText() {
        String awkward = TestReports.MARKUP + " { HYPERLINK \"x\" } & 名前";
        var section = new ReportSection(
                2,
                awkward,
                List.of(
                        new ReportBlock.Quote("a\u001b\u0000b\n" + awkward),
                        new ReportBlock.Table(
                                List.of(awkward),
                                List.of(new ReportBlock.TableRow(List.of(awkward), Optional.empty(), "")))));
        WordContent read =
                WordContent.of(new Report(awkward, awkward, "", List.of(section), List.of(), Optional.empty()));

        assertThat(read.paragraphs("Title")).containsExactly(awkward);
        assertThat(read.paragraphs("Quote")).containsExactly("a  b", awkward);
        assertThat(read.rows()).containsExactly(List.of(awkward), List.of(awkward));
        assertThat(read.document().getDocument().xmlText()).doesNotContain("fldSimple", "instrText");
    }

    @Test
    void aFrozenRecordExportsAsItWasFrozen() {
        assertThat(WordContent.of(ReportJson.read(ReportJson.write(report)))
                        .document()
                        .getDocument()
                        .xmlText())
                .isEqualTo(word.document().getDocument().xmlText());
    }
}
