package io.faultline.ui.advisor.form;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.server.streams.DownloadHandler;
import com.vaadin.flow.server.streams.DownloadResponse;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.format.PolicyText;
import io.faultline.advisor.format.PriceFile;
import io.faultline.advisor.format.ScenarioText;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/// Downloads a scenario, or only its policy or its prices, as a file that the form and the commands read.
public final class SaveScenarioLink extends Anchor {

    /// Read by the download request, which does not hold the session lock.
    private volatile Scenario scenario;

    public SaveScenarioLink(Scenario initial) {
        this(initial, "scenario", ScenarioText::of);
    }

    /// Returns a link that saves the policy and the exceptions.
    public static SaveScenarioLink ofPolicy(Scenario initial) {
        return new SaveScenarioLink(initial, "policy", saved -> PolicyText.file(saved.policy(), saved.exemptions()));
    }

    public static SaveScenarioLink ofPrices(Scenario initial) {
        return new SaveScenarioLink(initial, "price", saved -> PriceFile.write(saved.prices()));
    }

    private SaveScenarioLink(Scenario initial, String kind, Function<Scenario, String> writer) {
        scenario = initial;
        setText("Save " + kind + " file");
        setHref(DownloadHandler.fromInputStream(_ -> {
            byte[] file = writer.apply(scenario).getBytes(StandardCharsets.UTF_8);
            return new DownloadResponse(
                    new ByteArrayInputStream(file), kind + ".yaml", "application/yaml;charset=utf-8", file.length);
        }));
        addClassName("btn");
    }

    public void setScenario(Scenario other) {
        scenario = other;
    }
}
