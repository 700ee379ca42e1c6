package io.faultline.ui.report;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.server.streams.DownloadHandler;
import com.vaadin.flow.server.streams.DownloadResponse;
import io.faultline.planning.report.Report;
import io.faultline.planning.report.ReportMarkdown;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;

/// Saves a report as `decision.md`, as it is when the link is selected.
public final class SaveMarkdown extends Anchor {

    private volatile String text = "";

    public SaveMarkdown(Report report) {
        set(report, "");
        setText("Save as Markdown");
        setHref(DownloadHandler.fromInputStream(_ -> {
            byte[] now = text.getBytes(StandardCharsets.UTF_8);
            return new DownloadResponse(
                    new ByteArrayInputStream(now), "decision.md", "text/markdown;charset=utf-8", now.length);
        }));
        addClassNames("btn", "small");
    }

    /// @param address opens the record again; empty if there is none
    public void set(Report report, String address) {
        text = ReportMarkdown.write(report, address);
    }

    public String text() {
        return text;
    }
}
