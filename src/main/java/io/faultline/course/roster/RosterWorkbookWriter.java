package io.faultline.course.roster;

import io.faultline.course.classes.Identity;
import io.faultline.course.classes.Member;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/// Writes a roster as an xlsx file. All cells are text, so `007` keeps its zeros and `=1+1` is never a formula.
public final class RosterWorkbookWriter {

    private static final List<String> HEADER =
            List.of(Column.EXACT_NAME.heading(), "ID number", "Username", "Email address", "Section", "Canvas ID");
    private static final int WIDTH = 28;

    private RosterWorkbookWriter() {}

    public static byte[] write(List<Member> members) {
        var bytes = new ByteArrayOutputStream();
        try (var workbook = new Workbook(bytes, "Faultline", "1.0")) {
            Worksheet sheet = workbook.newWorksheet("Roster");
            write(sheet, 0, HEADER);
            for (int i = 0; i < members.size(); i++) {
                Identity ids = members.get(i).identity();
                String name = members.get(i).person().name();
                write(
                        sheet,
                        i + 1,
                        List.of(name, ids.studentId(), ids.login(), ids.email(), ids.section(), ids.canvasId()));
            }
            int last = HEADER.size() - 1;
            for (int column = 0; column <= last; column++) {
                sheet.width(column, WIDTH);
            }
            // The text format keeps a cell as it is when somebody edits it.
            sheet.range(0, 0, members.size(), last).style().format("@").set();
            sheet.range(0, 0, 0, last).style().bold().set();
            sheet.freezePane(0, 1);
        } catch (IOException failure) {
            throw new UncheckedIOException("Cannot write the roster", failure);
        }
        return bytes.toByteArray();
    }

    private static void write(Worksheet sheet, int row, List<String> cells) {
        for (int column = 0; column < cells.size(); column++) {
            if (!cells.get(column).isEmpty()) {
                sheet.value(row, column, cells.get(column));
            }
        }
    }
}
