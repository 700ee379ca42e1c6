package io.faultline.ui.lab;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.router.QueryParameters;
import io.faultline.fabric.VmId;
import io.faultline.lab.Lab;
import io.faultline.lab.Step;
import io.faultline.lab.Step.Panel;
import io.faultline.ui.fabric.view.Thing;
import io.faultline.ui.lab.inspector.EventTab;
import io.faultline.ui.lab.inspector.Inspector;
import io.faultline.ui.lab.inspector.QuorumTopic;
import io.faultline.ui.lab.inspector.WhyTab;
import io.faultline.ui.lab.map.ListTwin;
import io.faultline.ui.lab.map.MapPane;
import io.faultline.ui.lab.map.VmSearchBar;
import io.faultline.ui.lab.menus.BreakMenu;
import io.faultline.ui.lab.menus.ClusterMenu;
import io.faultline.ui.lab.menus.ObjectMenu;
import io.faultline.ui.lab.pane.Decision;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.replica.ReplicaPane;
import io.faultline.ui.lab.storage.PoolPane;
import io.faultline.ui.lab.time.ExpectedReturns;
import io.faultline.ui.lab.time.LanesPane;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.view.Aid;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// What the bench of now and the bench of the past share: map, inspector, tabs, and what is selected in them.
abstract sealed class BenchPage extends BenchFace permits OpenBench, PastBench {
    private final MapPane map;
    private final Inspector inspector;
    private final LabPanels panels = slot(new LabPanels());
    private final ObjectMenu menu;
    private Optional<Thing> selected = Optional.empty();

    /// @param above     what stands over the map
    /// @param decisions checks that were decided by then
    BenchPage(Attempt attempt, Component above, Function<Glance, List<Decision>> decisions) {
        super(attempt);
        menu = new ObjectMenu(this);
        inspector = slot(new Inspector(this, attempt));
        panels.tab(Panel.EVENTS, "Events", _ -> true, () -> new EventTab(attempt, this::showCauses, this::explains));
        panels.tab(Panel.TIMELINE, "Timeline", _ -> allows(Aid.MAP), () -> {
            var lanes = new LanesPane(this, attempt.startsAt(), decisions, this::showCauses);
            lanes.onMoment(this::openHistory);
            return lanes;
        });
        panels.tab(Panel.WHY, "Why", this::explains, () -> new WhyTab(this, attempt.startsAt(), this::explains));
        BreakMenu breaking = slot(new BreakMenu(this));
        ClusterMenu cluster = slot(new ClusterMenu(this));
        ListTwin list = slot(new ListTwin(this, attempt, this::showCauses));
        map = slot(new MapPane(
                attempt.startsAt(),
                list,
                slot(new PoolPane(this, attempt)),
                slot(new ReplicaPane(this, attempt)),
                cluster,
                breaking));
        map.showAsAllowedBy(this::view);
        map.setSimplified(attempt.lab().filter(Lab::simplifiedMap).isPresent());
        if (!attempt.view().allows(Aid.SIMULATOR_HELP)) {
            map.setWithheldNote(
                    "The map, the timeline and all forecasts are hidden until you have answered or skipped the exam's last question.");
        }
        map.addBelowTools(slot(new VmSearchBar(this, list, () -> map.selectView("list"))));
        map.map().onMenu(asked -> menu(asked.thing(), asked.x(), asked.y()));
        map.map().onSelect(thing -> select(Optional.of(thing)));
        layout().notices(above);
        layout().map(map);
        layout().inspector(inspector);
        layout().panels(panels);
    }

    private boolean explains(Glance glance) {
        return allows(this instanceof PastBench ? Aid.PAST_CAUSES : Aid.CAUSES);
    }

    /// Opens Why at one event. An event from before an upgrade has a negative number, and no known causes.
    private void showCauses(long seq) {
        if (seq >= 0 && panels.open(Panel.WHY).orElse(null) instanceof WhyTab why) {
            why.ask(seq);
            panels.focusTab();
        }
    }

    @Override
    public void openPanel(Panel panel) {
        if (panel == Panel.QUORUM) {
            inspector.requestQuorum(true);
        } else {
            panels.open(panel);
        }
    }

    @Override
    public void turned(Step step) {
        // What the last step opened would take space from this one.
        map.selectView(step.view().orElse(""));
        panels.close();
        selected = Optional.empty();
        map.map().select(null);
        inspector.closeReports();
        inspector.requestQuorum(QuorumTopic.isIn(attempt(), step));
    }

    @Override
    public Map<VmId, String> expectedReturns(Glance glance) {
        return ExpectedReturns.of(glance.view(), attempt().startsAt());
    }

    MapPane map() {
        return map;
    }

    private void openHistory(long second) {
        QueryParameters at = QueryParameters.of("at", Long.toString(second));
        getUI().ifPresent(ui -> ui.navigate("bench/" + attempt().id(), at));
    }

    private void menu(Thing thing, int x, int y) {
        last().ifPresent(glance -> menu.open(thing, glance, x, y));
    }

    @Override
    public void select(Optional<Thing> thing) {
        if (!thing.equals(selected)) {
            selected = thing;
            map.map().select(thing.orElse(null));
            showAgain();
        }
    }

    @Override
    public Optional<Thing> selected() {
        return selected;
    }
}
