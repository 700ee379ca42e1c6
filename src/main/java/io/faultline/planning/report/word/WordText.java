package io.faultline.planning.report.word;

import org.apache.poi.xwpf.usermodel.XWPFParagraph;
import org.apache.poi.xwpf.usermodel.XWPFRun;

/// Writes text with the styles of `word/styles.xml`. It never becomes a field, a link or markup.
final class WordText {
    private WordText() {}

    static XWPFParagraph write(XWPFParagraph paragraph, String style, String text) {
        paragraph.setStyle(style);
        append(paragraph, text);
        return paragraph;
    }

    static XWPFRun append(XWPFParagraph paragraph, String text) {
        XWPFRun run = paragraph.createRun();
        run.setText(text.replaceAll("\\p{Cc}", " "));
        return run;
    }

    static void appendStrong(XWPFParagraph paragraph, String text) {
        append(paragraph, text).setStyle("Strong");
    }
}
