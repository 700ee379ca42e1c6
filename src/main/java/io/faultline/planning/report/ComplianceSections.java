package io.faultline.planning.report;

import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.result.compliance.ComplianceRow;
import io.faultline.planning.result.compliance.ComplianceTable;
import io.faultline.planning.result.compliance.ComplianceTable.Column;
import io.faultline.planning.result.compliance.PolicyCompliance;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Writes compliance tables, for the record and for `audit`.
public final class ComplianceSections {

    /// More clusters do not fit side by side on a terminal.
    private static final int CLUSTERS_PER_TABLE = 3;

    private ComplianceSections() {}

    /// Returns the result of an audit: the answer, the table, and the reason for each violation and unknown result.
    public static Report audit(ComplianceTable table, String basis) {
        var out = new SectionWriter();
        out.section("Compliance");
        List<Column> columns = table.columns();
        for (int first = 0; first < columns.size(); first += CLUSTERS_PER_TABLE) {
            table(columns.subList(first, Math.min(columns.size(), first + CLUSTERS_PER_TABLE)), _ -> "", out);
        }
        out.section("Details");
        for (Column column : columns) {
            out.subsection(column.name());
            out.bullets(column.compliance().rows().stream()
                    .filter(ComplianceRow::needsAttention)
                    .map(row ->
                            row.title() + " (" + row.state().title() + "): " + row.detail() + " (" + row.rule() + ")")
                    .toList());
        }
        return new Report(
                table.headline(), basis, "", out.finish(), List.of(), List.of(), Optional.empty(), Optional.empty());
    }

    /// Writes the section of a record, unless there is no limit.
    ///
    /// @param today empty without an inventory
    static void record(Optional<PolicyCompliance> today, PolicyCompliance design, SectionWriter out) {
        out.section("Policy");
        List<Column> columns = Stream.concat(
                        today
                                .filter(existing ->
                                        existing.rows().size() == design.rows().size())
                                .map(existing -> new Column("Today", existing))
                                .stream(),
                        Stream.of(new Column("This design", design)))
                .toList();
        table(columns, ComplianceSections::note, out);
    }

    private static void table(List<Column> columns, Function<ComplianceRow, String> note, SectionWriter out) {
        List<ComplianceRow> limits = columns.getLast().compliance().rows();
        out.table(
                Stream.concat(Stream.of("Limit", "Required"), columns.stream().map(Column::name))
                        .toList(),
                IntStream.range(0, limits.size())
                        .mapToObj(index -> new TableRow(
                                Stream.concat(
                                                Stream.of(
                                                        limits.get(index).title(),
                                                        limits.get(index).required()),
                                                columns.stream()
                                                        .map(column -> column.compliance()
                                                                .rows()
                                                                .get(index)
                                                                .result()))
                                        .toList(),
                                Optional.empty(),
                                note.apply(limits.get(index))))
                        .toList());
    }

    /// Returns why a design does not keep a limit, or what it needs to keep it; may be empty.
    private static String note(ComplianceRow row) {
        if (row.needsAttention()) {
            return row.detail();
        }
        return row.changes().isEmpty() ? "" : "This limit requires: " + String.join("; ", row.changes()) + ".";
    }
}
