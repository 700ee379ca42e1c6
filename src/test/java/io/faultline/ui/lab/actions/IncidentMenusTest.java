package io.faultline.ui.lab.actions;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.blueprint.ScriptLine;
import io.faultline.fabric.state.FabricState;
import io.faultline.lab.Lab;
import io.faultline.lab.incident.IncidentCatalog;
import io.faultline.lab.incident.IncidentCause;
import io.faultline.lab.incident.IncidentDraw;
import io.faultline.lab.reader.IncidentLabs;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.rehearsal.incident.IncidentRun;
import io.faultline.ui.fabric.view.Thing;
import io.faultline.ui.lab.forms.ActionWizards;
import io.faultline.ui.lab.pane.SimulatorOnly;
import io.faultline.ui.lab.wizards.CommandWizard;
import io.faultline.ui.lab.wizards.DisplayedCommands;
import io.faultline.ui.lab.words.Things;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Works the incidents of the core course with the menus of their status tables.
@NullMarked
class IncidentMenusTest {
    private static final LabLibrary LABS = LabLibrary.shipped();
    private static final IncidentCatalog CATALOG = LABS.incidents().requireCatalog();
    private static final Lab SERIES = LABS.incidents().series().getFirst();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            local-iso                | vm      | vm          | host        | Settings…                          | image=
            switch-on-one-node       | vm      | vm          | host        | Settings…                          | switch={switch}
            vm-not-clustered         | vm      | vm          | host        | Configure Role (High Availability) |
            no-auto-start            | vm      | vm          |             | Change Startup Priority…           | value=2000: Medium
            vm-on-local-disk         | vm      | vm          | host        | Move > Virtual Machine Storage…    | volume={volume}
            node-without-vote        | host    | other       |             | Node Vote…                         | value=1: Has a vote
            no-witness               | cluster | cluster     |             | Configure Quorum…                  | kind=File share witness;share={spareWitness}
            replica-listener-blocked | host    | replicaHost |             | Firewall Rules…                    | {protocol}=true
            replica-not-authorized   | host    | replicaHost |             | Replication Settings…              | otherServer={primaryName};storage=D:\\
            replica-disconnected     | vm      | vm          | replicaHost | Settings…                          | switch={switch}
            """)
    void aCauseIsRepairedByMouse(String cause, String kind, String name, String host, String label, String input) {
        for (int seed = 1; seed <= Sweep.of(2, 12); seed++) {
            IncidentDraw draw = draw(cause, seed);
            Map<String, String> values = draw.valuesOf(draw.causes().getFirst());
            var run = new IncidentRun(IncidentRun.playOf(SERIES, draw));
            FabricState state = run.stage().state();
            Thing thing = kind.equals("vm")
                    ? Things.vm(state.vms().stream()
                            .filter(vm -> vm.id().title().equals(values.get(name)))
                            .filter(vm -> host == null || vm.owner().name().equals(values.get(host)))
                            .findFirst()
                            .orElseThrow()
                            .id()
                            .name())
                    : new Thing(kind, Objects.requireNonNull(values.get(name)));
            assertThat(run.shortcomings(run.check())).isNotEmpty();

            for (String line : linesOf(ActionRunner.find(menu(state, thing), label), run, fill(input, values))) {
                assertThat(run.run(ScriptLine.of(line))).as(line).doesNotContain("Error:");
                run.run(ScriptLine.of("settle"));
            }
            draw.symptomDetails().finish().forEach(run::run);

            assertThat(run.shortcomings(run.check())).as("%s", draw).isEmpty();
        }
    }

    private static String[] fill(String input, Map<String, String> values) {
        String filled = input == null ? "" : input;
        for (Map.Entry<String, String> value : values.entrySet()) {
            filled = filled.replace("{" + value.getKey() + "}", value.getValue());
        }
        return filled.isEmpty()
                ? new String[0]
                : filled.replace("HTTPS=", "https=").replace("HTTP=", "http=").split("[;=]", -1);
    }

    private static List<String> linesOf(Action action, IncidentRun run, String... input) {
        FabricState state = run.stage().state();
        if (action instanceof Action.Plain plain) {
            return List.of(DisplayedCommands.print(state, run.stage().now(), plain.command()));
        }
        CommandWizard wizard =
                ActionWizards.of(action, state, run.stage().now()).orElseThrow();
        var values = ActionRunner.fill(wizard, input);
        assertThat(values.errors()).isEmpty();
        return wizard.lines(state, run.stage().now(), values);
    }

    static Stream<String> coreCauses() {
        return LABS.course().units().stream().flatMap(unit -> unit.causes().stream());
    }

    @ParameterizedTest
    @MethodSource("coreCauses")
    void noMenuSaysWhatWouldFailAndTheLastHintNamesTheRepair(String cause) {
        IncidentDraw draw = draw(cause, 1);
        FabricState state =
                new IncidentRun(IncidentRun.playOf(SERIES, draw)).stage().state();

        assertThat(Stream.of(
                                state.hosts().stream()
                                        .map(host -> Things.host(host.id().name())),
                                state.vms().stream().map(vm -> Things.vm(vm.id().name())),
                                state.volumes().stream()
                                        .map(volume -> Things.volume(volume.id().name())),
                                state.clusters().stream()
                                        .map(cluster ->
                                                Things.cluster(cluster.id().name())))
                        .flatMap(things -> things)
                        .flatMap(thing -> menu(state, thing).stream()))
                .isNotEmpty()
                .allMatch(Action::isPossible)
                .noneMatch(action -> SimulatorOnly.isUsedIn(action.line()))
                .noneMatch(action -> action instanceof Action.Processors || action instanceof Action.Logons);
        assertThat(IncidentLabs.forDraw(SERIES, draw)
                        .hints()
                        .getLast()
                        .about()
                        .orElseThrow()
                        .title())
                .isEqualTo("Hint: how to repair it");
    }

    @Test
    void aStoredCatalogWithoutTheKeyHasNoMenus() {
        Map<String, String> files = new TreeMap<>(CATALOG.files());
        files.computeIfPresent("catalog.yaml", (_, text) -> text.replace("menus: true", ""));

        assertThat(new IncidentCatalog(files, path -> path).hasMenus()).isFalse();
        assertThat(SERIES.incident().orElseThrow().withheld().hasMenus()).isTrue();
    }

    private static IncidentDraw draw(String id, long seed) {
        IncidentCause cause = CATALOG.causes().stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow();
        return IncidentDraw.among(cause.targets(), List.of(cause), seed);
    }

    private static List<Action> menu(FabricState state, Thing thing) {
        return ManagerActions.forIncident(state, thing).stream()
                .flatMap(group -> group.actions().stream())
                .toList();
    }
}
