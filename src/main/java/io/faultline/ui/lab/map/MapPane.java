package io.faultline.ui.lab.map;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.fabric.state.FabricState;
import io.faultline.ui.fabric.FabricMap;
import io.faultline.ui.fabric.Glyph;
import io.faultline.ui.fabric.view.MapView;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.fabric.view.SeenBy;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.ui.lab.pane.Segments;
import io.faultline.ui.lab.words.ReplicaWords;
import io.faultline.workbench.view.Aid;
import io.faultline.workbench.view.LearnerView;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The middle of the bench: the living map, its list twin, the pages of its pool and of what is replicated, the switch
/// between belief and truth, and the legend.
public final class MapPane extends Div implements Pane {
    /// Ways to show one fabric.
    enum Way {
        LOGICAL,
        LIST,
        STORAGE,
        REPLICA
    }

    private static final String TO_WHAT_IS_SHOWN = """
            const drawn = this.querySelector('fabric-map:not([hidden]), .pool-pane:not([hidden]) storage-pool,'
                    + '.replica-pane:not([hidden]) replica-grounds')
                ?.shadowRoot?.querySelector('[tabindex="0"]');
            (drawn ?? this.querySelector('[role=tab][aria-selected=true]'))?.focus({preventScroll: true});""";

    private final FabricMap map = new FabricMap();
    private final Segments<Way> ways = new Segments<Way>("View", this::showAs)
            .with(Way.LOGICAL, "Map")
            .with(Way.LIST, "List")
            .with(Way.STORAGE, "Storage")
            .with(Way.REPLICA, "Replica");
    private final NativeButton actualState = new NativeButton("Actual state", _ -> toggleActualState());
    private final Map<Way, Component> pages;

    private final Map<Mark, Span> rare = new EnumMap<>(Mark.class);
    private final List<Span> clusterOnly = new ArrayList<>();
    private final UsersStatus users = new UsersStatus();
    private final Div legend = legend();
    private final LocalTime startsAt;
    private Way way = Way.LOGICAL;
    private boolean showsActualState;
    private boolean simplified;
    private final Paragraph withheld = new Paragraph("The map is hidden until you have answered the open questions.");
    private Supplier<LearnerView> viewer = () -> LearnerView.SANDBOX;
    /// The view of the current step, until it can be shown or the user selects another.
    private @Nullable Way requested;

    private @Nullable MapView shown;
    private @Nullable Glance last;

    /// @param pool    shown for a fabric that has one
    /// @param replica shown where something is replicated, or could be
    public MapPane(LocalTime startsAt, Component list, Component pool, Component replica, Component... buttons) {
        this.startsAt = startsAt;
        this.pages = Map.of(Way.LIST, list, Way.STORAGE, pool, Way.REPLICA, replica);
        addClassName("map-pane");
        Div tools = new Div();
        tools.addClassName("tools");
        actualState.addClassNames("btn", "small", "quiet");
        actualState.setTitle("Show what is really happening instead of what the cluster has detected");
        actualState.getElement().setAttribute("aria-pressed", "false");
        ways.setTitle("Press Shift+W for the next view");
        tools.add(ways, users, actualState);
        tools.add(buttons);
        ways.offer(Way.STORAGE, false);
        ways.offer(Way.REPLICA, false);
        withheld.addClassName("withheld-note");
        withheld.setVisible(false);
        add(tools, withheld, map);
        for (Component page : List.of(list, pool, replica)) {
            page.setVisible(false);
            add(page);
        }
        add(legend);
    }

    public FabricMap map() {
        return map;
    }

    /// Sets whether the logical view is a [SimplifiedMap]. Call it before the first view is shown.
    public void setSimplified(boolean simplified) {
        this.simplified = simplified;
    }

    public void addBelowTools(Component bar) {
        addComponentAtIndex(1, bar);
    }

    /// Hides what would answer an open question. Without the map, only the list is offered.
    public void showAsAllowedBy(Supplier<LearnerView> view) {
        viewer = view;
    }

    /// Replaces the sentence that is shown while the map is withheld.
    public void setWithheldNote(String text) {
        withheld.setText(text);
    }

    public void swap() {
        ways.choose(ways.after(way));
        getElement().executeJs(TO_WHAT_IS_SHOWN);
    }

    /// Selects the view `logical`, `sites`, `list`, `storage` or `replica`; any other name keeps the current one.
    ///
    /// Sites are drawn in the logical view. A view that the environment lacks is selected only if it appears before
    /// another is selected, as when a step enables Storage Spaces Direct.
    public void selectView(String name) {
        requested = switch (name) {
            case "logical", "sites" -> Way.LOGICAL;
            case "list" -> Way.LIST;
            case "storage" -> Way.STORAGE;
            case "replica" -> Way.REPLICA;
            default -> null;
        };
        Glance glance = last;
        if (glance != null) {
            show(glance);
        }
    }

    private void showAs(Way next) {
        requested = null;
        way = next;
        boolean drawn = next == Way.LOGICAL;
        Glance glance = last;
        if (drawn && glance != null) {
            draw(glance);
        }
        map.setVisible(drawn);
        legend.setVisible(drawn);
        showViewSwitch();
        pages.forEach((way, page) -> page.setVisible(way == next));
    }

    private void toggleActualState() {
        showsActualState = !showsActualState;
        actualState.getElement().setAttribute("aria-pressed", Boolean.toString(showsActualState));
        map.seenBy(showsActualState ? SeenBy.TRUTH : SeenBy.CLUSTER);
    }

    /// Offers the actual state while it differs from what the cluster has detected.
    private void showViewSwitch() {
        Glance glance = last;
        boolean clustered = glance == null || !glance.view().state().clusters().isEmpty();
        MapView view = shown;
        actualState.setVisible(
                way == Way.LOGICAL && clustered && (showsActualState || (view != null && differs(view))));
        clusterOnly.forEach(entry -> entry.setVisible(clustered));
    }

    private static boolean differs(MapView view) {
        return view.hosts().values().stream()
                        .anyMatch(host -> host.truth() != null
                                || (host.counts() != null && host.counts().truth() != null))
                || view.vms().values().stream().anyMatch(vm -> vm.truth() != null)
                || view.volumes().values().stream().anyMatch(volume -> volume.truth() != null);
    }

    @Override
    public void show(Glance glance) {
        last = glance;
        FabricState state = glance.view().state();
        boolean drawn = viewer.get().allows(Aid.MAP);
        users.show(glance.view(), viewer.get());
        withheld.setVisible(!drawn);
        ways.offer(Way.LOGICAL, drawn);
        boolean pooled = drawn && !state.storage().pools().isEmpty();
        boolean replicated = drawn && ReplicaWords.isOffered(state);
        ways.offer(Way.STORAGE, pooled);
        ways.offer(Way.REPLICA, replicated);
        showViewSwitch();
        Predicate<Way> offered = view -> (view != Way.STORAGE || pooled) && (view != Way.REPLICA || replicated);
        Way next = requested;
        if (!drawn) {
            if (way != Way.LIST) {
                Way afterwards = next == null ? way : next;
                ways.choose(Way.LIST);
                requested = afterwards;
            }
        } else if (next != null && offered.test(next)) {
            ways.choose(next);
        } else if (!offered.test(way)) {
            ways.choose(Way.LOGICAL);
        } else if (way == Way.LOGICAL) {
            draw(glance);
        }
    }

    private void draw(Glance glance) {
        MapView view = MapViews.of(glance, startsAt, viewer.get());
        shown = view;
        send(view, glance);
        showViewSwitch();
        rare.forEach((mark, entry) -> entry.setVisible(
                view.hosts().values().stream().anyMatch(host -> host.belief().mark() == mark)));
    }

    @Override
    public void pass(Glance later) {
        last = later;
        users.pass(later.view(), viewer.get());
        MapView before = shown;
        if (before != null && way == Way.LOGICAL) {
            shown = MapViews.later(before, later, viewer.get());
            send(shown, later);
        }
    }

    private void send(MapView view, Glance glance) {
        map.show(simplified ? SimplifiedMap.of(view, glance.view().state()) : view);
        map.setClassName("without-io-mode", simplified && !SimplifiedMap.hasRedirectedIo(view));
    }

    /// Explained while it is on the map.
    private Span rarely(Mark mark, String word) {
        Span entry = entry(mark, word);
        entry.setVisible(false);
        rare.put(mark, entry);
        return entry;
    }

    private Span inCluster(Mark mark, String word) {
        Span entry = entry(mark, word);
        clusterOnly.add(entry);
        return entry;
    }

    private Div legend() {
        Div legend = new Div(
                entry(Mark.UP, "Up"),
                inCluster(Mark.PAUSED, "Paused"),
                inCluster(Mark.ISOLATED, "Isolated"),
                entry(Mark.DOWN, "Down"),
                rarely(Mark.JOINING, "Joining"),
                rarely(Mark.QUARANTINED, "Quarantined"),
                space(),
                entry(Mark.RUNNING, "Running"),
                entry(Mark.BOOTING, "Starting"),
                inCluster(Mark.UNMONITORED, "Unmonitored"),
                entry(Mark.MOVING, "Moving"),
                entry(Mark.OFF, "Off"));
        legend.addClassName("legend");
        return legend;
    }

    private static Span space() {
        Span space = new Span();
        space.addClassName("grow");
        return space;
    }

    private static Span entry(Mark mark, String word) {
        return new Span(new Glyph(mark), new Span(word));
    }
}
