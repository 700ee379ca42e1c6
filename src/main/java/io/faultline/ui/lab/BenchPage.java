package io.faultline.ui.lab;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.router.QueryParameters;
import io.faultline.fabric.VmId;
import io.faultline.lab.Step;
import io.faultline.ui.fabric.view.Thing;
import io.faultline.ui.lab.inspector.Inspector;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// What the bench of now and the bench of the past share: map, lanes, inspector, and what is selected in them.
abstract sealed class BenchPage extends BenchFace permits OpenBench, PastBench {
    private final MapPane map;
    private final Inspector inspector;
    private final ObjectMenu menu;
    private Optional<Thing> selected = Optional.empty();

    /// @param above     what stands over the map
    /// @param decisions checks that were decided by then
    BenchPage(Attempt attempt, Component above, Function<Glance, List<Decision>> decisions) {
        super(attempt);
        menu = new ObjectMenu(this);
        inspector = slot(new Inspector(this, attempt, glance -> explains(attempt, glance)));
        LanesPane lanes = slot(new LanesPane(this, attempt.startsAt(), decisions, inspector::revealCauses));
        BreakMenu breaking = slot(new BreakMenu(this));
        ClusterMenu cluster = slot(new ClusterMenu(this));
        ListTwin list = slot(new ListTwin(this, attempt, inspector::why));
        map = slot(new MapPane(
                attempt.startsAt(),
                list,
                slot(new PoolPane(this, attempt)),
                slot(new ReplicaPane(this, attempt)),
                cluster,
                breaking));
        map.showOnlyListUnless(this::showsMap);
        if (!attempt.showsAids()) {
            map.setWithheldNote(
                    "The map, the timeline and all forecasts are hidden until you have answered or skipped the exam's last question.");
        }
        map.addBelowTools(slot(new VmSearchBar(this, list, () -> map.selectView("list"))));
        map.map().onMenu(asked -> menu(asked.thing(), asked.x(), asked.y()));
        map.map().onSelect(thing -> select(Optional.of(thing)));
        lanes.onMoment(this::openHistory);
        layout().map(above, map);
        layout().lanes(lanes);
        attempt.lab().ifPresent(layout()::fitCommandsOf);
        layout().inspector(inspector);
    }

    /// Returns whether causes may be shown. Only a view of the present has a sheet.
    private static boolean explains(Attempt attempt, Glance glance) {
        return glance.view().sheet().map(attempt::explains).orElseGet(attempt::explainsHistory);
    }

    @Override
    public void turned(Step step) {
        map.selectView(step.view().orElse(""));
        inspector.adaptTo(step);
    }

    @Override
    public Map<VmId, String> expectedReturns(Glance glance) {
        return ExpectedReturns.of(glance.view(), attempt().startsAt());
    }

    @Override
    public boolean showsMap() {
        return attempt().showsMap();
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
