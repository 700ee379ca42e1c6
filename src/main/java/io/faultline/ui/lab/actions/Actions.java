package io.faultline.ui.lab.actions;

import io.faultline.fabric.state.FabricState;
import io.faultline.ui.fabric.view.Thing;
import io.faultline.ui.lab.words.Things;
import java.util.List;

/// What can be done to a thing in the state that it is in, in groups as a menu shows them. What makes no sense now is
/// left out; what would make sense but for one reason is there, with the reason. All else the fabric itself refuses, in
/// its own words: that is worth seeing.
public final class Actions {
    private Actions() {}

    public static List<ActionGroup> of(FabricState state, Thing thing) {
        List<ActionGroup> groups = switch (thing.kind()) {
            case "vm" ->
                Things.vm(state, thing.name())
                        .map(vm -> VmActions.of(state, vm))
                        .orElse(List.of());
            case "host" ->
                Things.host(state, thing.name())
                        .map(host -> HostActions.of(state, host))
                        .orElse(List.of());
            case "volume" ->
                Things.volume(state, thing.name())
                        .map(volume -> StorageActions.of(state, volume))
                        .orElse(List.of());
            case "drive" ->
                Things.drive(state, thing.name())
                        .map(drive -> DriveActions.of(state, drive))
                        .orElse(List.of());
            case "broker" ->
                Things.broker(state, thing.name()).stream()
                        .map(broker -> ActionGroup.inline(ReplicaServerActions.of(state, broker)))
                        .toList();
            default -> List.of();
        };
        return groups.stream().filter(group -> !group.actions().isEmpty()).toList();
    }
}
