package io.faultline.report;

import io.faultline.report.ReportBlock.TableRow;
import io.faultline.result.DesignResult;
import io.faultline.result.hardware.PoolBreakdown;
import java.util.List;

/// Writes the raw and the usable capacity of the stated drives.
final class PoolTable {

    private PoolTable() {}

    static void write(SectionWriter out, DesignResult design) {
        PoolBreakdown.of(design.design()).ifPresent(pool -> {
            out.subsection("Drive capacity");
            out.table(
                    List.of("Item", "Decimal (binary)"),
                    pool.rows().entrySet().stream()
                            .map(row -> TableRow.of(row.getKey(), row.getValue()))
                            .toList());
        });
    }
}
