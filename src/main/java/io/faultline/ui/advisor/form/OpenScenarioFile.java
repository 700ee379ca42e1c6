package io.faultline.ui.advisor.form;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.format.ScenarioReader;
import io.faultline.planning.workshop.link.ScenarioLink;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.source.SavedText;
import io.faultline.ui.field.FileButton;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A button that opens a scenario file, and the area for that file's errors and warnings.
public final class OpenScenarioFile {

    private static final int MOST_MEGABYTES = 1;

    /// Receives a valid scenario. It is not called for a file with errors.
    public interface Listener {
        void opened(Scenario scenario, boolean hasWarnings);
    }

    private final FileButton button;
    private final FileMessages messages = new FileMessages();
    private final Listener listener;

    public OpenScenarioFile(Listener listener) {
        this.listener = listener;
        button = new FileButton(
                "Open scenario file",
                MOST_MEGABYTES,
                this::open,
                reason -> messages.refuse("The file", List.of(reason)));
    }

    public Component button() {
        return button;
    }

    public Div messages() {
        return messages;
    }

    void open(String name, byte[] content) {
        SavedText file = SavedText.of(content);
        Scenario scenario;
        try {
            scenario = Scenario.of(name, file.text());
        } catch (ProblemException invalid) {
            messages.refuse(
                    name, invalid.problems().stream().map(Problem::toString).toList());
            return;
        }
        Optional<String> tooLarge = ScenarioLink.sizeError(scenario);
        if (tooLarge.isPresent()) {
            messages.refuse(name, List.of(tooLarge.get()));
            return;
        }
        List<String> warnings = new ArrayList<>();
        ScenarioReader.warnings(name, file.text()).forEach(warning -> warnings.add(warning.toString()));
        warnings.addAll(scenario.warnings());
        listener.opened(scenario, messages.confirm(name, file, warnings));
    }
}
