package io.faultline.planning.report.word;

import io.faultline.planning.report.Report;
import io.faultline.planning.report.ReportBlock;
import io.faultline.planning.report.ReportSection;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.Stream;
import org.apache.poi.wp.usermodel.HeaderFooterType;
import org.apache.poi.xwpf.usermodel.XWPFAbstractNum;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.poi.xwpf.usermodel.XWPFNumbering;
import org.apache.poi.xwpf.usermodel.XWPFParagraph;
import org.apache.poi.xwpf.usermodel.XWPFTable;
import org.apache.xmlbeans.XmlException;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTAbstractNum;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTInd;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTLvl;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTPageMar;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTPageSz;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTSectPr;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTSimpleField;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.STNumberFormat;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.StylesDocument;

/// Writes a report as a Word document, with the content of the printed record. All formatting is in named styles, so
/// that a company's template can replace it.
public final class ReportWord {
    private static final int PAGE_WIDTH = 11906;
    private static final int PAGE_HEIGHT = 16838;
    private static final int INDENT = 360;

    private final XWPFDocument document;
    private final WordTables tables;
    private final XWPFNumbering numbering;
    private final BigInteger bullets;
    private boolean startsPage;
    private boolean keepsTogether;

    private ReportWord(XWPFDocument document) {
        this.document = document;
        tables = new WordTables(document);
        numbering = document.createNumbering();
        bullets = newList(STNumberFormat.BULLET, "•", "–");
    }

    /// Returns the content of a docx file.
    ///
    /// @param notice stands below the title; may be empty
    public static byte[] write(Report report, String notice) {
        try (var document = new XWPFDocument();
                InputStream styles = ReportWord.class.getResourceAsStream("/word/styles.xml")) {
            document.createStyles()
                    .setStyles(StylesDocument.Factory.parse(styles).getStyles());
            new ReportWord(document).add(report, notice);
            var file = new ByteArrayOutputStream();
            document.write(file);
            return file.toByteArray();
        } catch (IOException | XmlException failure) {
            throw new IllegalStateException("Cannot write the Word document", failure);
        }
    }

    private void add(Report report, String notice) {
        document.getProperties().getCoreProperties().setTitle(report.title());
        document.getProperties().getCoreProperties().setCreator("");
        paragraph("Title", report.title());
        Stream.of(report.subject(), report.byline())
                .filter(line -> !line.isEmpty())
                .forEach(line -> paragraph("Subtitle", line));
        if (!notice.isEmpty()) {
            add(new ReportBlock.Notice(notice));
        }
        for (ReportSection section : report.summary()) {
            keepsTogether = report.closing().contains(section);
            add(section);
        }
        keepsTogether = false;
        startsPage = true;
        report.details().forEach(this::add);
        // A document cannot end with a table. A paragraph of normal size could start a blank page.
        if (endsWithTable()) {
            paragraph("DocumentEnd", "");
        }
        setUpPages(report.subject());
    }

    private void add(ReportSection section) {
        XWPFParagraph heading = paragraph(section.level() == 2 ? "Heading1" : "Heading2", section.title());
        if (startsPage) {
            heading.setPageBreak(true);
            startsPage = false;
        }
        section.blocks().forEach(this::add);
    }

    private void add(ReportBlock block) {
        // Word joins two tables that have no paragraph between them.
        if (endsWithTable()
                && (block instanceof ReportBlock.Table
                        || block instanceof ReportBlock.Diagram
                        || block instanceof ReportBlock.Signatures)) {
            paragraph("TableText", "");
        }
        switch (block) {
            case ReportBlock.Prose(String text) -> paragraph(bodyStyle(), text);
            case ReportBlock.Notice(String text) -> WordText.appendStrong(paragraph(bodyStyle(), ""), text);
            case ReportBlock.Quote(String text) ->
                text.lines().filter(line -> !line.isBlank()).forEach(line -> paragraph("Quote", line));
            case ReportBlock.Bullets(List<ReportBlock.Bullet> items) ->
                items.forEach(item -> {
                    listItem("ListBullet", bullets, 0, item.text());
                    item.details().forEach(detail -> listItem("ListBullet2", bullets, 1, detail));
                });
            case ReportBlock.Numbered(List<String> items) -> {
                BigInteger list = newList(STNumberFormat.DECIMAL, "%1.");
                items.forEach(item -> listItem("ListNumber", list, 0, item));
            }
            case ReportBlock.Links(List<String> addresses) ->
                addresses.forEach(address -> listItem("ListBullet", bullets, 0, address));
            case ReportBlock.ScenarioFile(String yaml) ->
                yaml.lines().forEach(line -> paragraph("HTMLPreformatted", line));
            case ReportBlock.Table table -> tables.table(table);
            case ReportBlock.Diagram diagram -> tables.diagram(diagram);
            case ReportBlock.Signatures(List<String> roles) -> tables.signatures(roles);
            case ReportBlock.NewPage _, ReportBlock.PageBreak _ -> startsPage = true;
        }
    }

    private boolean endsWithTable() {
        return document.getBodyElements().getLast() instanceof XWPFTable;
    }

    private String bodyStyle() {
        return endsWithTable() ? "AfterTable" : "Normal";
    }

    private XWPFParagraph paragraph(String style, String text) {
        XWPFParagraph paragraph = WordText.write(document.createParagraph(), style, text);
        if (keepsTogether) {
            paragraph.setKeepNext(true);
        }
        return paragraph;
    }

    private void listItem(String style, BigInteger list, int level, String text) {
        XWPFParagraph item = paragraph(style, text);
        item.setNumILvl(BigInteger.valueOf(level));
        item.setNumID(list);
    }

    /// Defines a list that starts at 1, and returns its ID.
    ///
    /// @param markers one for each level
    private BigInteger newList(STNumberFormat.Enum format, String... markers) {
        CTAbstractNum list = CTAbstractNum.Factory.newInstance();
        list.setAbstractNumId(BigInteger.valueOf(numbering.getAbstractNums().size()));
        for (int index = 0; index < markers.length; index++) {
            CTLvl level = list.addNewLvl();
            level.setIlvl(BigInteger.valueOf(index));
            level.addNewStart().setVal(BigInteger.ONE);
            level.addNewNumFmt().setVal(format);
            level.addNewLvlText().setVal(markers[index]);
            CTInd indent = level.addNewPPr().addNewInd();
            indent.setLeft(BigInteger.valueOf(INDENT * (index + 1L)));
            indent.setHanging(BigInteger.valueOf(INDENT));
        }
        return numbering.addNum(numbering.addAbstractNum(new XWPFAbstractNum(list)));
    }

    /// Sets A4 paper, and a footer with the subject and the page number.
    private void setUpPages(String subject) {
        XWPFParagraph footer = WordText.write(
                document.createFooter(HeaderFooterType.DEFAULT).createParagraph(), "Footer", subject + " · Page ");
        CTSimpleField pageNumber = footer.getCTP().addNewFldSimple();
        pageNumber.setInstr("PAGE");
        pageNumber.addNewR().addNewT().setStringValue("1");
        CTSectPr section = document.getDocument().getBody().getSectPr();
        CTPageSz paper = section.addNewPgSz();
        paper.setW(BigInteger.valueOf(PAGE_WIDTH));
        paper.setH(BigInteger.valueOf(PAGE_HEIGHT));
        var margin = BigInteger.valueOf((PAGE_WIDTH - WordTables.TEXT_WIDTH) / 2);
        CTPageMar margins = section.addNewPgMar();
        margins.setTop(margin);
        margins.setRight(margin);
        margins.setBottom(margin);
        margins.setLeft(margin);
        margins.setHeader(margin.shiftRight(1));
        margins.setFooter(margin.shiftRight(1));
        margins.setGutter(BigInteger.ZERO);
    }
}
