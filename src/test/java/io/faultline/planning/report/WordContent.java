package io.faultline.planning.report;

import io.faultline.planning.report.word.ReportWord;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.poi.xwpf.usermodel.XWPFParagraph;
import org.apache.poi.xwpf.usermodel.XWPFTableCell;

/// The Word file of a record, read back from its bytes.
public record WordContent(XWPFDocument document) {
    public static WordContent of(Report report) {
        return read(ReportWord.write(report, ""));
    }

    public static WordContent read(byte[] file) {
        try {
            return new WordContent(new XWPFDocument(new ByteArrayInputStream(file)));
        } catch (IOException invalid) {
            throw new UncheckedIOException(invalid);
        }
    }

    /// Returns the paragraphs outside of tables that have a style.
    public List<String> paragraphs(String style) {
        return document.getParagraphs().stream()
                .filter(paragraph -> style.equals(paragraph.getStyle()))
                .map(XWPFParagraph::getText)
                .toList();
    }

    /// Returns the cells of every row of every table.
    public List<List<String>> rows() {
        return document.getTables().stream()
                .flatMap(table -> table.getRows().stream())
                .map(row ->
                        row.getTableCells().stream().map(XWPFTableCell::getText).toList())
                .toList();
    }
}
