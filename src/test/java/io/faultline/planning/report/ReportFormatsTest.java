package io.faultline.planning.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.planning.report.ReportBlock.Bullet;
import io.faultline.planning.report.ReportBlock.DiagramSite;
import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.result.diagram.DiagramLayer;
import io.faultline.planning.result.verdict.VerdictState;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.junit.jupiter.api.Test;

class ReportFormatsTest {

    private static final Report REPORT = TestReports.WORKSHOP;

    private static Report of(ReportBlock... blocks) {
        return new Report(
                "T", "S", "B", List.of(new ReportSection(2, "H", List.of(blocks))), List.of(), Optional.empty());
    }

    @Test
    void aNoteFollowsItsCellAfterOneFullStop() {
        List<TableRow> rows = List.of(
                new TableRow(List.of("It returns."), Optional.empty(), "Note."),
                new TableRow(List.of("Met"), Optional.empty(), "Note."));

        assertThat(ReportMarkdown.write(of(new ReportBlock.Table(List.of("c"), rows))))
                .contains("| It returns. Note. |", "| Met. Note. |");
    }

    @Test
    void aFrozenReportIsReadBackUnchanged() {
        Report read = ReportJson.read(ReportJson.write(REPORT));

        // A frozen bill keeps what it prints, but not the sizes of its lines.
        assertThat(read)
                .usingRecursiveComparison()
                .ignoringFields("billOfMaterials")
                .isEqualTo(REPORT);
        assertThat(ReportJson.write(read)).isEqualTo(ReportJson.write(REPORT));
    }

    /// Stored decisions have this form. Do not change the text.
    @Test
    void versionOneStaysReadable() {
        Report read = ReportJson.read("""
                {"version":1,"title":"T","subject":"S","byline":"B","summary":[{"level":2,"title":"H","blocks":[
                  {"type":"paragraph","text":"p"},{"type":"notice","text":"n"},{"type":"quote","text":"q"},
                  {"type":"scenario","text":"y"},{"type":"links","addresses":["a"]},
                  {"type":"list","items":[{"text":"i","details":["d"]}]},
                  {"type":"table","columns":["c"],"rows":[{"cells":["x"],"verdict":"metIf","note":"n"}]},
                  {"type":"diagram","witness":"w","sites":[
                    {"name":"s","link":"l","layers":[{"label":"h","detail":"d","hosts":2}]}]}]}],
                 "details":[{"level":3,"title":"D","blocks":[]}],
                 "vmTable":{"columns":["a","b","c"],"rows":[["1",1.5,""]]}}
                """);
        Report expected = of(
                new ReportBlock.Prose("p"),
                new ReportBlock.Notice("n"),
                new ReportBlock.Quote("q"),
                new ReportBlock.ScenarioFile("y"),
                new ReportBlock.Links(List.of("a")),
                new ReportBlock.Bullets(List.of(new Bullet("i", List.of("d")))),
                new ReportBlock.Table(
                        List.of("c"), List.of(new TableRow(List.of("x"), Optional.of(VerdictState.MET_IF), "n"))),
                new ReportBlock.Diagram(
                        List.of(new DiagramSite("s", "l", List.of(new DiagramLayer("h", "d", 2)))), "w"));
        VmTable table = new VmTable(
                List.of("a", "b", "c"),
                List.of(List.of(new VmTable.Text("1"), new VmTable.Amount(1.5), VmTable.UNKNOWN)));
        assertThat(read)
                .isEqualTo(new Report(
                        "T",
                        "S",
                        "B",
                        expected.summary(),
                        List.of(new ReportSection(3, "D", List.of())),
                        Optional.of(table)));
    }

    @Test
    void anUnreadableReportIsRefusedWithoutQuotingIt() {
        assertThatThrownBy(() -> ReportJson.read("{\"version\":2}")).hasMessageContaining("format version 2");
        assertThatThrownBy(() -> ReportJson.read("{\"title\": SQL01"))
                .hasMessage("The stored report is not valid JSON.")
                .hasNoCause();
    }

    @Test
    void markdownKeepsWhatMarkingParses() {
        List<String> lines = ReportMarkdown.write(REPORT).lines().toList();
        assertThat(lines).filteredOn(line -> line.startsWith("# ")).containsExactly("# " + REPORT.title());
        assertThat(lines)
                .filteredOn(line -> line.startsWith("> "))
                .containsExactly("> Decided by cost.", "> \\# No heading", "> Too slow. \\[2J");
        assertThat(lines)
                .filteredOn(line -> line.startsWith("Decided by"))
                .containsExactly("Decided by Ada on 3 December 2026.");
        assertThat(lines)
                .contains("| Grace | Prefers Backup | \\> =1+1 \\<b\\>\\*x\\*\\</b\\> \\| \"y\" second line |")
                .containsOnlyOnce("## Decision", "## Objections", "```yaml");
    }

    @Test
    void onlyARecordWithoutAnInventoryHasALink() {
        assertThat(ReportMarkdown.write(of(), "http://host/r?s=1")).contains("[Open this record](http://host/r?s=1)");
        assertThat(ReportMarkdown.write(REPORT, "http://host/r?s=1")).doesNotContain("http://host");
    }

    @Test
    void mermaidLabelsCannotBecomeSyntax() {
        DiagramSite site = new DiagramSite("a\"]\nend", "|%%`", List.of(new DiagramLayer("<b>#", "Zürich", 0)));
        assertThat(ReportMarkdown.write(of(new ReportBlock.Diagram(List.of(site, site), ""))))
                .contains(
                        "subgraph site0[\"a#34;#93; end\"]\n",
                        "site0layer0[\"#60;b#62;#35;<br/>Zürich\"]\n",
                        "site0 ---|\"#124;#37;#37;#96;\"| site1\n");
    }

    @Test
    void textFitsATerminalAndHasNoControlCharacters() {
        List<String> many = Collections.nCopies(9, "x".repeat(30));
        String text = ReportText.write(REPORT)
                + ReportText.write(of(
                        new ReportBlock.Table(
                                List.of("A", "B"), List.of(TableRow.of("y".repeat(300), "z ".repeat(99)))),
                        new ReportBlock.Table(many, List.of(TableRow.of(many))),
                        new ReportBlock.Prose("東".repeat(60))));
        assertThat(text.lines().filter(line -> !line.startsWith("https://"))).allMatch(line -> line.length() <= 100);
        assertThat(text)
                .contains("Order memory  Linus  15 January 2027", "\n" + "東".repeat(50) + "\n")
                .doesNotContain("\u001b");
        assertThat(text.chars().filter(character -> character == 'y').count()).isGreaterThan(300);
    }

    @Test
    void theWorkbookHasNumbersAsNumbersUnknownsAsEmptyAndNamesAsText() throws IOException {
        VmTable table = REPORT.vmTable().orElseThrow();
        List<Row> rows;
        try (ReadableWorkbook workbook = new ReadableWorkbook(new ByteArrayInputStream(VmWorkbook.write(table)))) {
            rows = workbook.getFirstSheet().read();
        }
        assertThat(rows).extracting(row -> row.getCellText(0)).containsExactly("VM", "SQL1", "007", "=1+1", "Golden");
        assertThat(rows).allMatch(row -> row.getCell(0).getType() == CellType.STRING);
        assertThat(cells(rows.get(1), table, "Host", "Tier", "Memory (GB)", "Writes (MB/s)"))
                .containsExactly("esx1", "Gold", 64.0, "empty");
        assertThat(cells(
                        rows.get(1),
                        table,
                        "Current, host failure: result",
                        "Current, host failure: recovery time (s)",
                        "Design, host failure: recovery time (s)",
                        "Design, site failure: result"))
                .containsExactly("Does not return", "empty", 295.5, "Recovery not simulated");
        assertThat(cells(rows.get(1), table, "Target generation", "Guest support"))
                .containsExactly("empty", "Supported");
        assertThat(cells(rows.get(4), table, "Guest support")).containsExactly("empty");
        assertThat(cells(rows.get(2), table, "Memory (GB)")).containsExactly("empty");
        assertThat(cells(rows.get(4), table, "Status")).containsExactly("Left out: Template");
    }

    private static List<Object> cells(Row row, VmTable table, String... columns) {
        return List.of(columns).stream()
                .map(column -> row.getOptionalCell(table.columns().indexOf(column))
                        .map(ReportFormatsTest::value)
                        .orElse("empty"))
                .toList();
    }

    private static Object value(Cell cell) {
        if (cell.getType() == CellType.NUMBER) {
            return cell.asNumber().doubleValue();
        }
        return cell.getType() == CellType.EMPTY ? "empty" : cell.asString();
    }

    @Test
    void aFrozenBillKeepsEveryDigitAndDoesNotSumUncertainItems() {
        Report report = frozen("""
                {"item": "Host", "site": "Primary site", "quantity": 1, "priceKey": "host", "unitPrice": %1$s},
                {"item": "Windows Server Standard (to confirm)", "site": "Second site", "quantity": 8,
                 "priceKey": "standardCorePack", "unitPrice": %1$s, "disputed": true},
                {"item": "Memory", "site": "Primary site", "priceKey": "memoryPerGb", "unitPrice": %1$s}
                """.formatted("999999999999.0003"));

        assertThat(ReportJson.read(ReportJson.write(report))).isEqualTo(report);
        assertThat(BillOfMaterialsText.total(report.billOfMaterials().orElseThrow()))
                .startsWith("Partial total: 999,999,999,999.0003 EUR")
                .endsWith("Windows Server Standard (to confirm), Memory (quantity unknown).");
    }

    @Test
    void aFrozenBillOpensWithEveryReleasedTitleAndKeepsItsOneTimeItems() {
        String titles = "Second site,Azure subscription,Host,Boot drive,Processor,Memory,Capacity drive,Cache drive,"
                + "Network adapter,Network switch,Shared storage,Storage capacity,Conversion storage,WAN link,"
                + "Windows Server Datacenter,Windows Server Standard,Second application instance,Azure Site Recovery,"
                + "Off-site backup,Project work,Witness";
        for (String site : List.of("Primary site", "Second site", "Third location", "Azure")) {
            for (String title : titles.split(",", -1)) {
                Report report = frozen("{\"item\": \"" + title + "\", \"site\": \"" + site + "\"}");

                assertThat(report.billOfMaterials().orElseThrow().oneTime().items())
                        .extracting(line -> line.title() + " at " + line.site().title())
                        .containsExactly(title + " at " + site);
            }
        }
    }

    private static Report frozen(String items) {
        return ReportJson.read(
                "{\"version\": 1, \"billOfMaterials\": {\"currency\": \"EUR\", \"items\": [" + items + "]}}");
    }

    @Test
    void aFrozenReportKeepsItsListsOfVmsAndItsScenarioForTheDownloadOnly() {
        Report frozen = ReportJson.read(ReportJson.write(REPORT));

        assertThat(ReportMarkdown.write(frozen)).contains("Template: Golden.", "(FC-001)", "## Sources", "```yaml");
        assertThat(ReportMarkdown.write(frozen.asPrinted()))
                .contains("Template: 1 VM.")
                .doesNotContain("Golden", "FC-001", "## Sources", "```yaml");
    }
}
