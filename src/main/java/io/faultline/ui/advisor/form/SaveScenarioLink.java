package io.faultline.ui.advisor.form;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.server.streams.DownloadHandler;
import com.vaadin.flow.server.streams.DownloadResponse;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.format.ScenarioText;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;

/// Downloads a scenario as `scenario.yaml`, which the form and `faultline advise` read.
public final class SaveScenarioLink extends Anchor {

    /// Read by the download request, which does not hold the session lock.
    private volatile Scenario scenario;

    public SaveScenarioLink(Scenario initial) {
        scenario = initial;
        setText("Save scenario file");
        setHref(DownloadHandler.fromInputStream(_ -> {
            byte[] file = ScenarioText.of(scenario).getBytes(StandardCharsets.UTF_8);
            return new DownloadResponse(
                    new ByteArrayInputStream(file), "scenario.yaml", "application/yaml;charset=utf-8", file.length);
        }));
        addClassName("btn");
    }

    public void setScenario(Scenario other) {
        scenario = other;
    }
}
