package io.faultline.ui.workshop.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.workshop.link.ScenarioLink;
import io.faultline.ui.flows.AbstractBrowserlessFlow;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.WorkshopContext;
import java.util.function.Consumer;
import org.springframework.context.ApplicationContext;

/// Opens the steps of the Advisor and of workshops without a browser, and waits for their designs.
public abstract class FlowFixture extends AbstractBrowserlessFlow {

    private int facilitators;

    protected FlowFixture(ApplicationContext beans) {
        super(beans);
    }

    protected final SimulatedBrowser advisor(Scenario scenario, FlowStep step) {
        return advisor("s=" + ScenarioLink.of(scenario), step);
    }

    protected final SimulatedBrowser advisor(String query, FlowStep step) {
        return awaitDesigns(newBrowser().open("/advisor?" + query + "&step=" + step.segment()));
    }

    protected final SimulatedBrowser workshop(Scenario scenario, FlowStep step) {
        return createWorkshop(context -> context.editScenario(_ -> scenario), step);
    }

    protected final SimulatedBrowser workshop(Inventory inventory, FlowStep step) {
        return createWorkshop(context -> context.facilitation().importInventory(context.id(), inventory), step);
    }

    private SimulatedBrowser createWorkshop(Consumer<WorkshopContext> setup, FlowStep step) {
        facilitators++;
        SimulatedBrowser browser = newLearner("Facilitator " + facilitators)
                .open("/workshops")
                .fill("Workshop name", "Alder Foods")
                .press("Create workshop");
        act(browser, state -> assertThat(state.change(setup)).isEmpty());
        return goTo(browser, step);
    }

    protected final SimulatedBrowser participant(SimulatedBrowser facilitator, String name, FlowStep step) {
        String secret = state(facilitator).workshop().orElseThrow().invitation().orElseThrow();
        return goTo(
                newBrowser()
                        .open("/invitation/" + secret)
                        .fill("Your name", name)
                        .press("Join"),
                step);
    }

    /// Opens the form for the environment.
    protected static SimulatedBrowser enterHardware(SimulatedBrowser browser) {
        return browser.press(state(browser).canEdit() ? "Describe environment" : "Show environment");
    }

    /// Selects the result of a design in a row of Options.
    protected static SimulatedBrowser pressCell(SimulatedBrowser browser, String row, int design) {
        String column = ", " + state(browser).summary().designs().get(design).name();
        return browser.press(browser.attributes(".result-cell button", "aria-label").stream()
                .filter(label -> label.contains(": " + row) && label.endsWith(column))
                .findFirst()
                .orElseThrow());
    }

    protected static SimulatedBrowser goTo(SimulatedBrowser browser, FlowStep step) {
        return awaitDesigns(act(browser, state -> state.goTo(step)));
    }

    /// Returns the state for reading. Changes need a request, which [#act] provides.
    protected static FlowState state(SimulatedBrowser browser) {
        return browser.onView(FlowFrame.class, frame -> frame.state().orElseThrow());
    }

    protected static SimulatedBrowser act(SimulatedBrowser browser, Consumer<FlowState> action) {
        return browser.onView(FlowFrame.class, frame -> {
            action.accept(frame.state().orElseThrow());
            return browser;
        });
    }

    protected static SimulatedBrowser awaitDesigns(SimulatedBrowser browser) {
        return browser.await(() -> act(
                browser, state -> assertThat(state.isOutdated()).as("outdated").isFalse()));
    }

    protected static SimulatedBrowser awaitSimulation(SimulatedBrowser browser) {
        return awaitDesigns(browser)
                .await(() -> assertThat(browser.texts(".flow-progress .simulation-status"))
                        .isEmpty());
    }

    protected static SimulatedBrowser awaitText(SimulatedBrowser browser, String... texts) {
        return browser.await(() -> assertThat(browser.text()).contains(texts));
    }
}
