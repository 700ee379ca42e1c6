package io.faultline.ui.workshop.today;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.result.current.CapacityBar;
import io.faultline.planning.result.current.CapacitySnapshot;
import io.faultline.planning.result.current.CapacitySnapshot.HostCondition;
import io.faultline.planning.result.current.CapacitySnapshot.HostLoad;
import io.faultline.planning.result.current.EnvironmentOverview;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowCard;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.flow.SegmentedControl;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Draws the hosts with their VMs and the capacity bars, with all hosts up or with one down.
final class CapacityCard extends FlowCard {

    private static final int MOST_LARGE_SQUARES = 12;
    private static final int MOST_SQUARES = 36;

    /// The length of a bar's track as a multiple of the capacity, which leaves room for a shortage.
    private static final double TRACK_LENGTH = 1.25;

    private final FlowState state;
    private final SegmentedControl<Boolean> situation =
            new SegmentedControl<>("Capacity with", down -> down ? "One host down" : "All hosts up", this::draw);
    private final NativeButton details = Controls.link("Sizing details", this::openDetails);
    private final Div content = Pieces.div("today-capacity");
    private @Nullable EnvironmentOverview overview;
    private boolean oneDown = true;

    CapacityCard(FlowState state, Component progress) {
        this.state = state;
        situation.setItems(List.of(false, true));
        add(Pieces.div("flow-heading", new H2("Capacity"), details, progress, situation), content);
    }

    void show(EnvironmentOverview next) {
        details.setVisible(state.inputs().environment().isPresent());
        if (!next.equals(overview)) {
            overview = next;
            draw(oneDown);
        }
    }

    private void openDetails() {
        new SizingDialog(state, () -> Objects.requireNonNull(overview).failure().filter(_ -> oneDown))
                .wide()
                .open();
    }

    private void draw(boolean down) {
        EnvironmentOverview shown = Objects.requireNonNull(overview);
        oneDown = down;
        CapacitySnapshot snapshot = down ? shown.oneDown() : shown.allUp();
        situation.setValue(down);
        situation.setVisible(!snapshot.hosts().isEmpty());
        Div picture = Pieces.div(
                "today-picture",
                hosts(snapshot.hosts()),
                Pieces.div("today-storage", new Span(shown.storage().isEmpty() ? "Storage unknown" : shown.storage())),
                Controls.hint(snapshot.note()));
        picture.setClassName("shared", shown.sharedStorage());
        picture.setClassName("vmware-pool", shown.vsan());
        content.removeAll();
        content.add(picture);
        snapshot.bars().forEach(bar -> content.add(bar(bar)));
    }

    /// A large cluster shows its first hosts, one tile for the others, and the last host, which is the failed one.
    private static Div hosts(List<HostLoad> hosts) {
        Div tiles = Pieces.div("today-hosts");
        if (hosts.isEmpty()) {
            tiles.add(Pieces.div("today-host unknown", new Span("Number of hosts unknown")));
            return tiles;
        }
        int most = hosts.stream().mapToInt(host -> host.vms().orElse(0)).max().orElse(0);
        int vmsPerSquare = Math.max(1, Math.ceilDiv(most, MOST_SQUARES));
        tiles.setClassName("dense", most > MOST_LARGE_SQUARES);
        int single = hosts.size() > CapacitySnapshot.MOST_IN_ORDER ? 2 : hosts.size() - 1;
        hosts.subList(0, single).forEach(host -> tiles.add(tile(host, vmsPerSquare)));
        List<HostLoad> others = hosts.subList(single, hosts.size() - 1);
        if (!others.isEmpty()) {
            var sum = new HostLoad(
                    Units.count(others.size()) + " more hosts",
                    HostCondition.UP,
                    others.stream().flatMap(host -> host.vms().stream()).reduce(Integer::sum));
            tiles.add(Pieces.in(tile(sum, vmsPerSquare * others.size()), "stack"));
        }
        tiles.add(tile(hosts.getLast(), vmsPerSquare));
        return tiles;
    }

    private static Div tile(HostLoad host, int vmsPerSquare) {
        String text = switch (host.condition()) {
            case UP -> host.vms().map(count -> Plural.grouped(count, "VM")).orElse("Up");
            case FAILED ->
                "Down"
                        + host.vms()
                                .filter(count -> count > 0)
                                .map(count -> ", " + Units.count(count) + " stranded")
                                .orElse("");
            case FAILED_OUTCOME_UNKNOWN -> "Down";
        };
        Div squares = Pieces.div("today-vms");
        IntStream.range(0, Math.ceilDiv(host.vms().orElse(0), vmsPerSquare)).forEach(_ -> squares.add(new Span()));
        Div tile = Pieces.div("today-host", Pieces.span("today-strong", host.name()), new Span(text), squares);
        tile.setClassName("failed", host.condition() != HostCondition.UP);
        tile.setClassName("offline", host.condition() == HostCondition.FAILED);
        return tile;
    }

    private static Div bar(CapacityBar bar) {
        Div track = Pieces.div("today-track");
        bar.load()
                .ifPresent(load -> track.getStyle()
                        .set("--used", percent(load / Math.max(load, TRACK_LENGTH)))
                        .set("--limit", percent(1 / Math.max(load, TRACK_LENGTH))));
        Div row = Pieces.div(
                "today-bar",
                Pieces.span("today-strong", bar.resource()),
                Pieces.span("dim", bar.detail()),
                Pieces.span(
                        bar.load().isEmpty() ? "dim" : bar.exceeded() ? "today-strong down" : "today-strong",
                        bar.balance()),
                track);
        row.setClassName("exceeded", bar.exceeded());
        row.setClassName("unknown", bar.load().isEmpty());
        return row;
    }

    private static String percent(double share) {
        return String.format(Locale.ROOT, "%.1f%%", 100 * share);
    }
}
