package io.faultline.ui.lab.wizards;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.fabric.state.FabricState;
import io.faultline.ui.lab.actions.Action;
import io.faultline.ui.lab.actions.Actions;
import io.faultline.ui.lab.words.Things;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The checks of the wizards agree with the simulator: what a form accepts and its forecast does not warn of is not
/// refused.
@Tag("long")
class RandomProvisioningTest {
    private static final int STEPS = 40;
    private static final List<String> ITEMS = List.of(
            "Create Cluster…",
            "Configure Quorum…",
            "Enable Storage Spaces Direct…",
            "New Volume…",
            "New Virtual Machine…",
            "New Virtual Switch…",
            "Settings…",
            "Turn Off",
            "Pause > Drain Roles",
            "Remove Role…",
            "Delete…",
            "Destroy Cluster…");

    @ParameterizedTest
    @MethodSource("io.faultline.blueprint.Blueprints#names")
    void validSelectionsAreNeverRefused(String blueprint) {
        for (int seed = 0; seed < Sweep.of(1, 10); seed++) {
            MenuDriver menus = MenuDriver.shipped(blueprint);
            Random random = new Random(blueprint.hashCode() + (long) seed);
            int finished = 0;
            for (int step = 0; step < STEPS; step++) {
                List<Action> offered = offered(menus);
                Action action = offered.get(random.nextInt(offered.size()));
                if (action instanceof Action.Wizard) {
                    MenuDriver.Form form = menus.form(action).randomized(random);
                    finished += form.lines().isEmpty() || !form.forecast().isEmpty()
                            ? 0
                            : form.finish().size();
                } else if (!menus.refuses(action)) {
                    menus.confirm(action);
                }
                menus.settle();
            }
            assertThat(finished).as("commands from wizards").isPositive();
        }
    }

    private static List<Action> offered(MenuDriver menus) {
        FabricState state = menus.state();
        Stream<Action> ofObjects = Stream.concat(
                        state.hosts().stream().map(host -> Things.host(host.id().name())),
                        state.vms().stream().map(vm -> Things.vm(vm.id().name())))
                .flatMap(thing -> Actions.of(state, thing).stream())
                .flatMap(group -> group.actions().stream());
        return Stream.concat(menus.clusterMenu().stream(), ofObjects)
                .filter(action -> action.isPossible() && ITEMS.contains(action.words()))
                .toList();
    }
}
