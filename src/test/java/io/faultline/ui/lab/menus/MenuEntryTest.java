package io.faultline.ui.lab.menus;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.blueprint.Blueprints;
import io.faultline.testing.Fabrics;
import io.faultline.testing.Story;
import io.faultline.ui.lab.actions.Action;
import io.faultline.ui.lab.actions.ActionGroup;
import io.faultline.ui.lab.actions.Actions;
import io.faultline.ui.lab.menus.MenuEntry.Item;
import io.faultline.ui.lab.menus.MenuEntry.Submenu;
import io.faultline.ui.lab.pane.QuietBench;
import io.faultline.ui.lab.words.Things;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MenuEntryTest {

    @Test
    void pathsAndGroupsBecomeSubmenusUnlessTheyHaveOneAction() {
        Action drain = action("Pause > Drain");
        Action keep = action("Pause > Keep");
        Action vote = action("Vote");
        Action evict = action("Evict");
        Action move = action("Move > Storage");
        Action start = action("Start");

        assertThat(MenuEntry.arrange(List.of(
                        new ActionGroup("More", List.of(drain, vote, keep)),
                        new ActionGroup("", List.of(move)),
                        new ActionGroup("Power", List.of(start)),
                        new ActionGroup("More", List.of(evict)))))
                .containsExactly(
                        new Submenu("Pause", null, List.of(new Item("Drain", drain), new Item("Keep", keep))),
                        new Submenu("More", null, MenuEntry.items(List.of(vote, evict))),
                        new Item("Move > Storage", move),
                        new Item("Start", start));
    }

    @ParameterizedTest
    @MethodSource("io.faultline.blueprint.Blueprints#names")
    void menusAreShortAndLoseNoAction(String blueprint) {
        var state = Story.of(Blueprints.shipped(blueprint).state()).state();
        var objects = Stream.concat(
                state.hosts().stream().map(host -> Things.host(host.id().name())),
                state.vms().stream().map(vm -> Things.vm(vm.id().name())));

        assertThat(objects).isNotEmpty().allSatisfy(object -> {
            List<ActionGroup> groups = Actions.of(state, object);
            List<MenuEntry> menu = MenuEntry.arrange(groups);
            assertThat(menu).hasSizeLessThanOrEqualTo(12);
            assertThat(actions(menu))
                    .containsExactlyInAnyOrderElementsOf(groups.stream()
                            .flatMap(group -> group.actions().stream())
                            .toList());
        });
        assertThat(new BreakMenu(new QuietBench()).entries(state)).hasSizeBetween(1, 16);
    }

    @Test
    void theFaultMenuListsAFewHostsAndPutsManyInASubmenu() {
        var menu = new BreakMenu(new QuietBench());

        assertThat(menu.entries(Story.of(Fabrics.cluster(2)).state()))
                .extracting(MenuEntry::label)
                .startsWith("HV01", "HV02");
        assertThat(menu.entries(Story.of(Fabrics.cluster(9)).state()).getFirst())
                .isInstanceOfSatisfying(
                        Submenu.class, hosts -> assertThat(hosts.entries()).hasSize(9));
    }

    private static Stream<Action> actions(List<MenuEntry> entries) {
        return entries.stream().flatMap(entry -> switch (entry) {
            case Item item -> Stream.of(item.action());
            case Submenu submenu -> actions(submenu.entries());
        });
    }

    private static Action action(String label) {
        return new Action.Choose(label, "", "", List.of(), "");
    }
}
