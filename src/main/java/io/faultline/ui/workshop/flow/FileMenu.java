package io.faultline.ui.workshop.flow;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.NativeButton;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.UnitPrices;
import io.faultline.advisor.format.PriceFile;
import io.faultline.planning.workshop.link.Asking;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.source.SavedText;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.form.FileMessages;
import io.faultline.ui.advisor.form.OpenScenarioFile;
import io.faultline.ui.advisor.form.SaveScenarioLink;
import io.faultline.ui.field.FileButton;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.Controls;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Opens and saves the scenario and its prices as files.
final class FileMenu extends FlowDialog {
    private static final int MOST_MEGABYTES = 1;

    private final FlowState state;
    private final FileMessages priceMessages = new FileMessages();
    private final ActionStatus status = new ActionStatus();

    FileMenu(FlowState state) {
        super("File");
        this.state = state;
        setWidth("30rem");
        var scenario = new OpenScenarioFile(this::openScenario);
        scenario.button().setVisible(state.inputs().inventory().isEmpty());
        var prices = new FileButton(
                "Open price file",
                MOST_MEGABYTES,
                this::openPrices,
                reason -> priceMessages.refuse("The file", List.of(reason)));
        var newScenario = Pieces.in(new Anchor("/advisor?" + Asking.EDIT, "New scenario"), "btn");
        NativeButton examples = Controls.button("Examples", "", () -> {
            close();
            ScenarioDialog.open(state);
        });
        Stream.of(newScenario, examples)
                .forEach(item -> item.setVisible(state.workshop().isEmpty()));
        var saveScenario = new SaveScenarioLink(state.inputs().given());
        var savePrices = SaveScenarioLink.ofPrices(state.inputs().given());
        state.observe(
                status,
                () -> Stream.of(saveScenario, savePrices)
                        .forEach(link -> link.setScenario(state.inputs().given())));
        add(
                Pieces.div("file-menu", newScenario, examples, scenario.button(), saveScenario, prices, savePrices),
                scenario.messages(),
                priceMessages,
                status);
        state.inputs()
                .inventory()
                .ifPresent(_ ->
                        add(Controls.hint("A scenario file does not contain the hosts and VMs of the inventory.")));
    }

    /// Stays open while there are warnings to read.
    private void openScenario(Scenario scenario, boolean hasWarnings) {
        Optional<String> refusal = state.edit(_ -> scenario);
        status.fail(refusal.orElse(""));
        if (refusal.isEmpty()) {
            state.select(0);
            setOpened(hasWarnings);
        }
    }

    private void openPrices(String name, byte[] content) {
        SavedText file = SavedText.of(content);
        try {
            // An edit would report a problem without its file and line.
            UnitPrices prices =
                    PriceFile.addTo(state.inputs().given(), name, file.text()).prices();
            state.edit(scenario -> scenario.withPrices(prices))
                    .ifPresentOrElse(
                            refusal -> priceMessages.refuse(name, List.of(refusal)),
                            () -> priceMessages.confirm(name, file, List.of()));
        } catch (ProblemException invalid) {
            priceMessages.refuse(
                    name, invalid.problems().stream().map(Problem::toString).toList());
        }
    }
}
