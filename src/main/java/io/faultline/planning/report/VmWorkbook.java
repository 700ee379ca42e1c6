package io.faultline.planning.report;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/// Writes a [VmTable] as an xlsx file. Text goes into string cells, so a name such as `=1+1` is never a formula.
public final class VmWorkbook {

    private static final int NAME_WIDTH = 32;
    private static final int WIDTH = 22;

    /// Excel's limit for one cell.
    private static final int LONGEST_TEXT = 32_767;

    private VmWorkbook() {}

    public static byte[] write(VmTable table) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Workbook workbook = new Workbook(bytes, "Faultline", "1.0")) {
            Worksheet sheet = workbook.newWorksheet("VMs");
            int last = table.columns().size() - 1;
            for (int column = 0; column <= last; column++) {
                sheet.value(0, column, table.columns().get(column));
                sheet.width(column, column == 0 ? NAME_WIDTH : WIDTH);
            }
            sheet.range(0, 0, 0, last).style().bold().wrapText(true).set();
            sheet.freezePane(1, 1);
            sheet.setAutoFilter(0, 0, table.rows().size(), last);
            for (int row = 0; row < table.rows().size(); row++) {
                write(sheet, row + 1, table.rows().get(row));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("Cannot write the VM table", failure);
        }
        return bytes.toByteArray();
    }

    private static void write(Worksheet sheet, int row, List<VmTable.Value> values) {
        for (int column = 0; column < values.size(); column++) {
            switch (values.get(column)) {
                case VmTable.Amount(double amount) -> sheet.value(row, column, amount);
                case VmTable.Text(String text) -> {
                    if (!text.isEmpty()) {
                        sheet.value(row, column, text.substring(0, Math.min(text.length(), LONGEST_TEXT)));
                    }
                }
            }
        }
    }
}
