package io.faultline.planning.report.word;

import io.faultline.planning.report.ReportBlock;
import io.faultline.planning.report.ReportBlock.DiagramSite;
import io.faultline.planning.result.diagram.DiagramLayer;
import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.poi.xwpf.usermodel.XWPFParagraph;
import org.apache.poi.xwpf.usermodel.XWPFTable;
import org.apache.poi.xwpf.usermodel.XWPFTableCell;
import org.apache.poi.xwpf.usermodel.XWPFTableRow;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTTblGrid;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTTblLook;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.STMerge;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.STTblLayoutType;

/// Writes the tables of a record, and its diagram. The diagram is a table too, so that its text can be edited.
record WordTables(XWPFDocument document) {
    /// The width of the text on an A4 page, in twentieths of a point. Tables also follow another page size.
    static final int TEXT_WIDTH = 9866;

    private static final Pattern AMOUNT = Pattern.compile("[\\d,]+\\.\\d{2,4}( [A-Z]{3})?");

    /// A table with no more rows stays on one page.
    private static final int SHORT_TABLE = 8;

    /// A column gets no more space than a text of this length needs.
    private static final int LONG_CELL = 45;

    void table(ReportBlock.Table content) {
        List<Integer> widths = IntStream.range(0, content.columns().size())
                .mapToObj(column -> width(content, column))
                .toList();
        XWPFTable table = grid(content.columns(), widths);
        int last = content.rows().size() - 1;
        // The last row, which may be a total, never stands alone on a page.
        for (int index = 0; index < content.rows().size(); index++) {
            ReportBlock.TableRow row = content.rows().get(index);
            XWPFTableRow cells = addRow(table);
            for (int column = 0; column < widths.size(); column++) {
                XWPFParagraph text = WordText.write(
                        firstParagraph(cells.createCell()),
                        AMOUNT.matcher(cell(row, column)).matches() ? "TableNumber" : "TableText",
                        cell(row, column));
                text.setKeepNext(!row.note().isEmpty() || (index < last && (last < SHORT_TABLE || index == last - 1)));
            }
            if (!row.note().isEmpty()) {
                XWPFTableCell note = addRow(table).createCell();
                note.getCTTc().addNewTcPr().addNewGridSpan().setVal(BigInteger.valueOf(widths.size()));
                WordText.write(firstParagraph(note), "TableNote", row.note());
            }
        }
    }

    private static String cell(ReportBlock.TableRow row, int column) {
        return column < row.cells().size() ? row.cells().get(column) : "";
    }

    /// Returns a column's share of the width: its longest word, and a part of its longest text.
    private static int width(ReportBlock.Table content, int column) {
        List<String> texts = Stream.concat(
                        Stream.of(content.columns().get(column)),
                        content.rows().stream().map(row -> cell(row, column)))
                .toList();
        int longestText = texts.stream().mapToInt(String::length).max().orElseThrow();
        int longestWord = texts.stream()
                .flatMap(text -> Stream.of(text.split(" ", -1)))
                .mapToInt(String::length)
                .max()
                .orElseThrow();
        return 2 + Math.min(longestWord, LONG_CELL / 2) + Math.min(longestText, LONG_CELL) / 2;
    }

    void signatures(List<String> roles) {
        List<String> columns = Stream.concat(Stream.of("Role"), ReportBlock.Signatures.FIELDS.stream())
                .toList();
        XWPFTable table = grid(columns, List.of(3, 3, 2, 4));
        for (String role : roles) {
            XWPFTableRow row = addRow(table);
            for (int column = 0; column < columns.size(); column++) {
                WordText.write(firstParagraph(row.createCell()), "SignatureLine", column == 0 ? role : "")
                        .setKeepNext(!role.equals(roles.getLast()));
            }
        }
    }

    /// Draws the primary site on the left, and each other site on the right, after its link.
    void diagram(ReportBlock.Diagram diagram) {
        List<DiagramSite> remote = diagram.sites().subList(1, diagram.sites().size());
        XWPFTable table = create("TableNormal", remote.isEmpty() ? List.of(1) : List.of(5, 3, 5));
        table.getCTTbl().getTblPr().addNewTblCaption().setVal("Diagram of the design");
        for (int index = 0; index < Math.max(1, remote.size()); index++) {
            XWPFTableRow row = addRow(table);
            XWPFTableCell primary = row.createCell();
            primary.getCTTc().addNewTcPr().addNewVMerge().setVal(index == 0 ? STMerge.RESTART : STMerge.CONTINUE);
            if (index == 0) {
                site(primary, diagram.sites().getFirst());
                WordText.write(primary.addParagraph(), "DiagramText", diagram.witness())
                        .setKeepNext(false);
            }
            if (!remote.isEmpty()) {
                XWPFTableCell link = row.createCell();
                link.setVerticalAlignment(XWPFTableCell.XWPFVertAlign.CENTER);
                WordText.write(
                        firstParagraph(link), "DiagramText", remote.get(index).link());
                WordText.write(link.addParagraph(), "DiagramText", "──────►");
                site(row.createCell(), remote.get(index));
            }
        }
    }

    private static void site(XWPFTableCell cell, DiagramSite site) {
        WordText.appendStrong(WordText.write(firstParagraph(cell), "DiagramText", ""), site.name());
        for (DiagramLayer layer : site.layers()) {
            XWPFParagraph box = WordText.write(cell.addParagraph(), "DiagramLayer", "");
            WordText.appendStrong(box, layer.label());
            if (!layer.detail().isEmpty()) {
                box.createRun().addBreak();
                WordText.append(box, layer.detail());
            }
        }
    }

    /// Returns a table with a header row, which is repeated on every page.
    private XWPFTable grid(List<String> columns, List<Integer> widths) {
        XWPFTable table = create("TableGrid", widths);
        CTTblLook look = table.getCTTbl().getTblPr().addNewTblLook();
        look.setFirstRow(true);
        look.setNoVBand(true);
        XWPFTableRow header = addRow(table);
        header.setRepeatHeader(true);
        columns.forEach(column -> WordText.write(firstParagraph(header.createCell()), "TableText", column)
                .setKeepNext(true));
        return table;
    }

    /// Returns a table without rows, and without the borders that POI would put before those of the style.
    private XWPFTable create(String style, List<Integer> widths) {
        XWPFTable table = document.createTable();
        table.removeRow(0);
        table.getCTTbl().getTblPr().unsetTblBorders();
        table.setStyleID(style);
        table.setWidth("100%");
        table.getCTTbl().getTblPr().addNewTblLayout().setType(STTblLayoutType.FIXED);
        table.getCTTbl().setTblGrid(CTTblGrid.Factory.newInstance());
        int sum = widths.stream().mapToInt(Integer::intValue).sum();
        widths.forEach(width ->
                table.getCTTbl().getTblGrid().addNewGridCol().setW(BigInteger.valueOf(TEXT_WIDTH * width / sum)));
        return table;
    }

    private static XWPFTableRow addRow(XWPFTable table) {
        XWPFTableRow row = Objects.requireNonNull(table.insertNewTableRow(table.getNumberOfRows()));
        row.setCantSplitRow(true);
        return row;
    }

    private static XWPFParagraph firstParagraph(XWPFTableCell cell) {
        return cell.getParagraphs().getFirst();
    }
}
