package io.faultline.ui.report;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.server.streams.DownloadHandler;
import com.vaadin.flow.server.streams.DownloadResponse;
import io.faultline.planning.report.Report;
import io.faultline.planning.report.word.ReportWord;
import java.io.ByteArrayInputStream;

/// Saves a report as `decision.docx`, which is written when the link is selected.
public final class SaveWord extends Anchor {
    private static final String DOCX = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";

    private volatile Report report;

    public SaveWord(Report report) {
        this.report = report;
        setText("Save as Word");
        setHref(DownloadHandler.fromInputStream(_ -> {
            byte[] document = ReportWord.write(this.report, "");
            return new DownloadResponse(new ByteArrayInputStream(document), "decision.docx", DOCX, document.length);
        }));
        addClassNames("btn", "small");
    }

    public void setReport(Report report) {
        this.report = report;
    }
}
