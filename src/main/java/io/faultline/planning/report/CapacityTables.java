package io.faultline.planning.report;

import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.hardware.DesignSizing;
import io.faultline.planning.result.hardware.StorageChain;
import java.util.List;

/// Writes the storage chains and the capacity of the stated drives.
final class CapacityTables {

    private CapacityTables() {}

    static void write(SectionWriter out, DesignResult design) {
        DesignSizing figures = design.figures();
        for (StorageChain chain : figures.storage()) {
            out.subsection(chain.title());
            out.table(
                    StorageChain.COLUMNS,
                    chain.rows().stream().map(TableRow::of).toList());
            out.prose(chain.note());
        }
        out.prose(figures.storage().isEmpty() ? "" : StorageChain.UNITS);
        out.subsection("Drive capacity");
        out.table(
                List.of("Item", "Decimal (binary)"),
                figures.driveRows().entrySet().stream()
                        .filter(_ -> design.hasPool() || out.isFull())
                        .map(row -> TableRow.of(row.getKey(), row.getValue()))
                        .toList());
    }
}
