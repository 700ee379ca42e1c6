package io.faultline.ui.lab.words;

import com.vaadin.flow.component.html.Span;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.replica.ReplicaBroker;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.ui.fabric.Glyph;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.fabric.view.StateView;
import io.faultline.ui.fabric.view.Thing;
import java.util.Optional;

/// Things of the map, and how their states look in words beside a glyph.
public final class Things {
    private Things() {}

    public static Thing host(String name) {
        return new Thing("host", name);
    }

    public static Thing vm(String name) {
        return new Thing("vm", name);
    }

    public static Thing volume(String name) {
        return new Thing("volume", name);
    }

    public static Thing drive(String name) {
        return new Thing("drive", name);
    }

    public static Thing cluster(String name) {
        return new Thing("cluster", name);
    }

    public static Thing broker(String name) {
        return new Thing("broker", name);
    }

    public static Optional<ReplicaBroker> broker(FabricState state, String name) {
        return BrokerFacts.roles(state)
                .filter(broker -> broker.name().equals(name))
                .findFirst();
    }

    /// What people call it: a replica has the name of its primary.
    public static String title(FabricState state, Thing thing) {
        return thing.kind().equals("vm")
                ? vm(state, thing.name()).map(vm -> vm.id().title()).orElse(thing.name())
                : thing.name();
    }

    /// As its cluster sees it; none of a thing that has no state, or is not there.
    public static Optional<StateView> belief(FabricState state, Thing thing) {
        return switch (thing.kind()) {
            case "host" -> host(state, thing.name()).map(States::belief);
            case "vm" -> vm(state, thing.name()).map(vm -> States.belief(state, vm));
            case "volume" -> volume(state, thing.name()).map(volume -> States.of(state, volume));
            case "drive" -> drive(state, thing.name()).map(drive -> PoolStates.of(state, drive));
            case "broker" -> broker(state, thing.name()).map(broker -> BrokerFacts.status(state, broker));
            default -> Optional.empty();
        };
    }

    /// As it is, where that is something else.
    public static Optional<StateView> truth(FabricState state, Thing thing) {
        return switch (thing.kind()) {
            case "host" -> host(state, thing.name()).flatMap(host -> Optional.ofNullable(States.truth(host)));
            case "vm" -> vm(state, thing.name()).flatMap(vm -> Optional.ofNullable(States.truth(state, vm)));
            default -> Optional.empty();
        };
    }

    /// Glyph and word in the colour of the state.
    public static Span word(StateView state) {
        Span word = new Span(new Glyph(state.mark()), new Span(state.word()));
        word.addClassNames("st", tone(state.mark()));
        return word;
    }

    /// Class for the colour: health is ink.
    public static String tone(Mark mark) {
        return switch (mark) {
            case UP, RUNNING, DONE -> "up";
            case MOVING, JOINING, RESERVED -> "motion";
            case ISOLATED, UNMONITORED, BOOTING -> "isolated";
            case PAUSED, SAVED -> "paused";
            case QUARANTINED -> "quar";
            case DOWN -> "down";
            case OFF, OPEN -> "faint";
            case UNKNOWN -> "absent";
        };
    }

    public static Optional<Vm> vm(FabricState state, String name) {
        return state.vms().stream().filter(vm -> vm.id().name().equals(name)).findFirst();
    }

    public static Optional<Host> host(FabricState state, String name) {
        return state.hosts().stream()
                .filter(host -> host.id().name().equals(name))
                .findFirst();
    }

    public static Optional<Volume> volume(FabricState state, String name) {
        return state.volumes().stream()
                .filter(volume -> volume.id().name().equals(name))
                .findFirst();
    }

    public static Optional<Drive> drive(FabricState state, String name) {
        return state.storage().drives().stream()
                .filter(drive -> drive.id().name().equals(name))
                .findFirst();
    }
}
