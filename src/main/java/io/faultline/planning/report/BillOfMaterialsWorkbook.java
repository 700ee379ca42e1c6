package io.faultline.planning.report;

import io.faultline.planning.result.bill.BillLine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.List;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/// Writes a bill of materials as an xlsx file. Figures are numbers, unknown ones are empty, and no cell is a formula.
public final class BillOfMaterialsWorkbook {

    private static final List<String> COLUMNS =
            List.of("Item", "Specification", "Site", "Quantity", "Unit", "Unit price", "Amount", "Currency", "Note");
    private static final List<Integer> WIDTHS = List.of(32, 44, 14, 10, 14, 14, 16, 10, 60);

    private BillOfMaterialsWorkbook() {}

    public static byte[] write(BillOfMaterials bill) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Workbook workbook = new Workbook(bytes, "Faultline", "1.0")) {
            Worksheet sheet = workbook.newWorksheet("Bill of materials");
            for (int column = 0; column < COLUMNS.size(); column++) {
                sheet.value(0, column, COLUMNS.get(column));
                sheet.width(column, WIDTHS.get(column));
                sheet.style(0, column).bold().set();
            }
            sheet.freezePane(0, 1);
            boolean recurs = !bill.recurring().items().isEmpty();
            int row = writePart(sheet, 1, bill.oneTime(), recurs ? "One-time total" : "Total");
            if (recurs) {
                sheet.value(row + 1, 0, "Recurring charges, per " + bill.period());
                sheet.style(row + 1, 0).bold().set();
                row = writePart(sheet, row + 2, bill.recurring(), "Recurring total");
            }
            sheet.value(row + 1, 0, BillOfMaterialsText.total(bill));
            sheet.value(row + 2, 0, "Design: " + bill.design());
            for (int note = 0; note < bill.notes().size(); note++) {
                sheet.value(row + 3 + note, 0, bill.notes().get(note));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("Cannot write the bill of materials", failure);
        }
        return bytes.toByteArray();
    }

    /// Writes the items and their total, and returns the next free row.
    private static int writePart(Worksheet sheet, int firstRow, BillOfMaterials part, String label) {
        int row = firstRow;
        for (BillLine item : part.items()) {
            writeItem(sheet, row++, part, item);
        }
        if (part.total().isPresent()) {
            sheet.value(row, 0, BillOfMaterialsText.label(part, label));
            sheet.style(row, 0).bold().set();
            writeAmount(sheet, row++, part.total().orElseThrow(), part);
        }
        return row;
    }

    private static void writeItem(Worksheet sheet, int row, BillOfMaterials bill, BillLine item) {
        writeText(sheet, row, "Item", item.title());
        writeText(sheet, row, "Specification", item.specification());
        writeText(sheet, row, "Site", item.site().title());
        writeText(sheet, row, "Unit", item.kind().unit());
        String excluded = bill.amount(item)
                .filter(_ -> item.disputed())
                .map(amount -> "Not in the total: " + BillOfMaterialsText.number(amount) + ". ")
                .orElse("");
        writeText(sheet, row, "Note", excluded + BillOfMaterialsText.note(bill, item));
        if (item.isQuantified()) {
            sheet.value(row, COLUMNS.indexOf("Quantity"), item.quantity());
        }
        bill.unitPrice(item).ifPresent(price -> writeMoney(sheet, row, "Unit price", price));
        bill.amount(item).filter(_ -> !item.disputed()).ifPresent(amount -> writeAmount(sheet, row, amount, bill));
    }

    private static void writeAmount(Worksheet sheet, int row, BigDecimal amount, BillOfMaterials bill) {
        writeMoney(sheet, row, "Amount", amount);
        writeText(sheet, row, "Currency", bill.currency());
    }

    private static void writeText(Worksheet sheet, int row, String column, String text) {
        sheet.value(row, COLUMNS.indexOf(column), text);
        sheet.style(row, COLUMNS.indexOf(column)).wrapText(true).set();
    }

    private static void writeMoney(Worksheet sheet, int row, String column, BigDecimal amount) {
        sheet.value(row, COLUMNS.indexOf(column), amount);
        sheet.style(row, COLUMNS.indexOf(column)).format("#,##0.00##").set();
    }
}
