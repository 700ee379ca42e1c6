package io.faultline.ui.advisor;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.server.VaadinSession;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.coordination.gate.TestGates;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkSteps;
import io.faultline.planning.workshop.analysis.CalculationProgress;
import io.faultline.planning.workshop.analysis.ScenarioAnalyses;
import io.faultline.planning.workshop.analysis.ScenarioAnalysis;
import io.faultline.planning.workshop.analysis.SimulationQueue;
import io.faultline.planning.workshop.link.Asking;
import io.faultline.planning.workshop.link.Decision;
import io.faultline.planning.workshop.link.DesignSelection;
import io.faultline.planning.workshop.link.LinkedRecord;
import io.faultline.testing.Screens;
import io.faultline.ui.advisor.record.RecordPage;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/// Opens advisor pages on a queue whose background work the test runs itself.
public final class AnswerFixture {
    public static final LocalDate TODAY = LocalDate.of(2027, 1, 15);

    private final Deque<WorkSteps> work = new ArrayDeque<>();
    private final ScenarioAnalyses queue = new ScenarioAnalyses(new SimulationQueue(TestGates.stepping(work::add)));
    private final List<Scenario> asked = new ArrayList<>();

    /// Takes a scenario file without its `format` line.
    public static Scenario scenario(String yaml) {
        return Scenario.of("test.yaml", "format: faultline/scenario/1\n" + yaml + "\n");
    }

    public static Asking.Answered answered(Scenario scenario) {
        return new Asking.Answered(scenario, Optional.empty(), Optional.empty());
    }

    /// Returns the recommended design of a scenario, not yet simulated.
    public static DesignSelection calculated(Scenario scenario) {
        return new DesignSelection(new ScenarioAnalysis(Advisor.shipped(), scenario, new WorkGate()), 0);
    }

    public static void press(Component within, String label) {
        Screens.click(Screens.all(within, NativeButton.class).stream()
                .filter(button -> button.getText().equals(label))
                .findFirst()
                .orElseThrow());
    }

    public static String textOf(Component within, Class<? extends Component> part) {
        return Screens.text(Screens.all(within, part).getFirst());
    }

    public ScenarioAnalyses.Job open(Scenario scenario) {
        return queue.open(Advisor.shipped(), scenario.withDefaultDate(TODAY), CalculationProgress.NONE);
    }

    /// Returns the scenarios that pages asked to open or to edit.
    public List<Scenario> asked() {
        return asked;
    }

    RecordPage showRecord(Asking.Answered answered, Optional<Decision> decision, LocalDate today) {
        var job = open(answered.scenario());
        return show(new RecordPage(
                new LinkedRecord(job.analysis(), answered, decision, today, Optional.empty()), job, false));
    }

    private static <C extends Component> C show(C page) {
        UI.getCurrent().add(page);
        return page;
    }

    /// Returns how many simulations the queue has started that have not ended.
    public int running() {
        return work.size();
    }

    /// Runs the oldest simulation until it ends, and returns its number of steps.
    public int runOldest() {
        WorkSteps steps = work.removeFirst();
        int count = 1;
        while (steps.next()) {
            count++;
        }
        return count;
    }

    /// Runs all simulations and delivers their progress to the pages.
    public void simulate() {
        while (!work.isEmpty()) {
            runOldest();
        }
        VaadinSession session = VaadinSession.getCurrent();
        session.getService().runPendingAccessTasks(session);
    }
}
