package io.faultline.ui.advisor.form;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.format.ScenarioReader;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.source.SavedText;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.link.ScenarioLink;
import io.faultline.ui.field.FileButton;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A button that opens a scenario file, and the area for that file's errors and warnings.
public final class OpenScenarioFile {

    private static final int MOST_MEGABYTES = 1;
    private static final int MOST_MESSAGES = 10;

    /// Receives a valid scenario. It is not called for a file with errors.
    public interface Listener {
        void opened(Scenario scenario, boolean hasWarnings);
    }

    private final FileButton button;
    private final Div messages = Pieces.div("file-messages");
    private final Listener listener;

    public OpenScenarioFile(Listener listener) {
        this.listener = listener;
        button = new FileButton(
                "Open scenario file", MOST_MEGABYTES, this::open, reason -> refuse("The file", List.of(reason)));
        messages.getElement().setAttribute("role", "alert");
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
            refuse(name, invalid.problems().stream().map(Problem::toString).toList());
            return;
        }
        Optional<String> tooLarge = ScenarioLink.sizeError(scenario);
        if (tooLarge.isPresent()) {
            refuse(name, List.of(tooLarge.get()));
            return;
        }
        List<String> warnings = new ArrayList<>();
        ScenarioReader.warnings(name, file.text()).forEach(warning -> warnings.add(warning.toString()));
        warnings.addAll(scenario.warnings());
        file.guessed()
                .ifPresent(page -> warnings.add(
                        "The file is not Unicode and was read as " + page.words() + ". Check the names in it."));
        show("ours", "Opened " + name + (warnings.isEmpty() ? "." : " with warnings."), warnings);
        listener.opened(scenario, !warnings.isEmpty());
    }

    private void refuse(String name, List<String> errors) {
        show("error", name + " could not be opened.", errors);
    }

    private void show(String style, String summary, List<String> details) {
        var box = Pieces.div("told " + style, Pieces.span("summary", summary));
        int omitted = details.size() - MOST_MESSAGES;
        Stream.concat(
                        details.stream().limit(MOST_MESSAGES),
                        omitted > 0
                                ? Stream.of(omitted
                                        + (omitted == 1
                                                ? " more message is not shown."
                                                : " more messages are not shown."))
                                : Stream.empty())
                .forEach(detail -> box.add(new Paragraph(detail)));
        messages.removeAll();
        messages.add(box);
    }
}
