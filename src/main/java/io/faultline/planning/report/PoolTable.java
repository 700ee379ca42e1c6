package io.faultline.planning.report;

import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.result.DesignResult;
import java.util.List;

/// Writes the raw and the usable capacity of the stated drives.
final class PoolTable {

    private PoolTable() {}

    static void write(SectionWriter out, DesignResult design) {
        design.figures().drives().ifPresent(pool -> {
            out.subsection("Drive capacity");
            out.table(
                    List.of("Item", "Decimal (binary)"),
                    pool.rows().entrySet().stream()
                            .map(row -> TableRow.of(row.getKey(), row.getValue()))
                            .toList());
        });
    }
}
