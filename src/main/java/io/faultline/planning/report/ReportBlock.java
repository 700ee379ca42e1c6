package io.faultline.planning.report;

import io.faultline.planning.result.diagram.DesignDiagram;
import io.faultline.planning.result.diagram.DiagramLayer;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.List;
import java.util.Optional;

/// One piece of content in a [ReportSection].
public sealed interface ReportBlock {

    record Prose(String text) implements ReportBlock {}

    /// A statement that the reader must not miss.
    record Notice(String text) implements ReportBlock {}

    /// A person's reason or objection, which may have several lines. Marking relies on nothing else being quoted.
    record Quote(String text) implements ReportBlock {}

    record Bullets(List<Bullet> items) implements ReportBlock {}

    /// Items that other text refers to by their numbers, from 1.
    record Numbered(List<String> items) implements ReportBlock {}

    record Bullet(String text, List<String> details) {}

    record Table(List<String> columns, List<TableRow> rows) implements ReportBlock {}

    /// One row of a table.
    ///
    /// @param verdict what the last cell states, if it is a verdict
    /// @param note    explains the row; may be empty
    record TableRow(List<String> cells, Optional<VerdictState> verdict, String note) {

        static TableRow of(String... cells) {
            return of(List.of(cells));
        }

        static TableRow of(List<String> cells) {
            return new TableRow(List.copyOf(cells), Optional.empty(), "");
        }
    }

    /// The diagram of a design.
    ///
    /// @param sites   the primary site first
    /// @param witness empty without one
    record Diagram(List<DiagramSite> sites, String witness) implements ReportBlock {
        static Diagram of(DesignDiagram design) {
            return new Diagram(
                    design.sites().stream()
                            .map(site -> new DiagramSite(site.role().title(), site.link(), site.layers()))
                            .toList(),
                    design.witness());
        }
    }

    /// One site of a diagram.
    ///
    /// @param link   what connects it to the primary site; empty for that site
    /// @param layers from top to bottom: VMs, hosts, storage
    record DiagramSite(String name, String link, List<DiagramLayer> layers) {}

    record Links(List<String> addresses) implements ReportBlock {}

    record ScenarioFile(String yaml) implements ReportBlock {}

    /// Blank lines for the name, date and signature of each role.
    record Signatures(List<String> roles) implements ReportBlock {
        public static final List<String> FIELDS = List.of("Name", "Date", "Signature");
    }

    /// Starts the next section on a new printed page. Only frozen records of 0.7.0 and earlier have it.
    record NewPage() implements ReportBlock {}

    /// Ends a printed page of the summary after this section. Only frozen records of earlier releases have it.
    record PageBreak() implements ReportBlock {}
}
