package io.faultline.ui.lab.inspector;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Header;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.ui.fabric.view.StateView;
import io.faultline.ui.fabric.view.Thing;
import io.faultline.ui.lab.menus.ObjectMenu;
import io.faultline.ui.lab.menus.Place;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.FactList;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.ui.lab.pane.SimulationNote;
import io.faultline.ui.lab.words.BrokerFacts;
import io.faultline.ui.lab.words.DriveFacts;
import io.faultline.ui.lab.words.EnvironmentSize;
import io.faultline.ui.lab.words.Facts;
import io.faultline.ui.lab.words.Things;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.view.Aid;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// The selected thing: how it is believed to be, how it is, its properties, and what can be done to it.
final class ThingCard extends Section implements Pane {
    private static final int LONGEST_INLINE_NAME = 14;

    private final Bench bench;
    private final ObjectMenu menu;
    private final H3 name = new H3();
    private final Span state = new Span();
    private final Paragraph truth = new Paragraph();
    private final FactList facts = new FactList();
    private final Div notes = new Div();
    private final NativeButton actions = new NativeButton("Actions…");
    private @Nullable Glance last;
    private @Nullable Shown shown;

    /// What it shows; the same again needs no work.
    private record Shown(
            Thing thing,
            String title,
            Optional<StateView> belief,
            Optional<StateView> truth,
            SequencedMap<String, String> facts) {}

    ThingCard(Bench bench) {
        this.bench = bench;
        this.menu = new ObjectMenu(bench);
        addClassNames("card", "thing");
        Div gap = new Div();
        gap.addClassName("grow");
        actions.addClassNames("btn", "small");
        actions.getElement().setAttribute("aria-haspopup", "menu");
        actions.getElement()
                .addEventListener(
                        "click",
                        click -> open(
                                click.getEventData().get(Place.LEFT).asInt(),
                                click.getEventData().get(Place.BELOW).asInt()))
                .addEventData(Place.LEFT)
                .addEventData(Place.BELOW);
        NativeButton away = new NativeButton("×", click -> bench.select(Optional.empty()));
        away.addClassNames("btn", "small", "icon", "quiet");
        away.getElement().setAttribute("aria-label", "Clear selection");
        truth.addClassName("thing-truth");
        add(new Header(name, state, gap, actions, away), truth, facts, notes);
        setVisible(false);
    }

    private void open(int x, int y) {
        Glance glance = last;
        if (glance != null) {
            bench.selected().ifPresent(thing -> menu.open(thing, glance, x, y));
        }
    }

    @Override
    public void show(Glance glance) {
        last = glance;
        Optional<Shown> now = bench.selected().flatMap(thing -> shown(glance, thing));
        setVisible(now.isPresent());
        if (now.isPresent() && !now.get().equals(shown)) {
            draw(now.get());
            shown = now.get();
        }
    }

    @Override
    public void pass(Glance later) {
        show(later);
    }

    private Optional<Shown> shown(Glance glance, Thing thing) {
        FabricState state = glance.view().state();
        Optional<SequencedMap<String, String>> facts = switch (thing.kind()) {
            case "host" -> Things.host(state, thing.name()).map(host -> Facts.of(state, host));
            case "vm" -> Things.vm(state, thing.name()).map(vm -> facts(glance, vm));
            case "volume" -> Things.volume(state, thing.name()).map(volume -> Facts.of(state, volume));
            case "drive" -> Things.drive(state, thing.name()).map(drive -> DriveFacts.of(state, drive));
            case "broker" -> Things.broker(state, thing.name()).map(broker -> BrokerFacts.of(state, broker));
            default -> Optional.of(new LinkedHashMap<>());
        };
        return facts.map(rows -> new Shown(
                thing, Things.title(state, thing), Things.belief(state, thing), Things.truth(state, thing), rows));
    }

    private SequencedMap<String, String> facts(Glance glance, Vm vm) {
        BenchView view = glance.view();
        SequencedMap<String, String> all = new LinkedHashMap<>();
        if (EnvironmentSize.isLarge(view.state())) { // its timeline has lanes for only a few VMs
            String time = bench.expectedReturns(glance).get(vm.id());
            if (time != null) {
                all.put("Expected online", time + (vm.isRunning() ? "" : ", if a node can host it"));
            }
        }
        all.putAll(Facts.of(view.state(), vm, view.now()));
        return all;
    }

    private void draw(Shown now) {
        name.setText(now.title());
        setClassName("long-name", now.title().length() > LONGEST_INLINE_NAME);
        state.removeAll();
        now.belief().ifPresent(is -> state.add(Things.word(is)));
        truth.removeAll();
        truth.setVisible(now.truth().isPresent());
        now.truth().ifPresent(is -> truth.add(new Span("This is the cluster view. Actual state: "), Things.word(is)));
        facts.show(now.facts());
        if (shown == null || !shown.thing().equals(now.thing())) {
            notes.removeAll();
            if (bench.allows(Aid.EXPLANATIONS)) {
                SimulationNote.of(LedgerConcerns.of(now.thing())).ifPresent(notes::add);
            }
        }
        actions.getElement().setAttribute("aria-label", "Actions for " + now.title());
    }
}
