package io.faultline.ui.lab.actions;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.blueprint.Blueprints;
import io.faultline.console.RealCommandCheck;
import io.faultline.console.Shell;
import io.faultline.fabric.ClusterId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.state.FabricState;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.rehearsal.Play;
import io.faultline.rehearsal.ReferenceSolution;
import io.faultline.rehearsal.Stage;
import io.faultline.rehearsal.Witness;
import io.faultline.simulation.FabricSimulation;
import io.faultline.testing.Story;
import io.faultline.ui.fabric.view.Thing;
import io.faultline.ui.form.FieldOption;
import io.faultline.ui.form.FormValues;
import io.faultline.ui.lab.forms.ActionWizards;
import io.faultline.ui.lab.menus.Doer;
import io.faultline.ui.lab.menus.ToolbarMenuActions;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Glances;
import io.faultline.ui.lab.wizards.CommandWizard;
import io.faultline.ui.lab.words.Things;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs every action that the menus offer, with its defaults, on every shipped blueprint and lab.
/// Each command must pass [RealCommandCheck].
///
/// The same is done in states derived from these, for one object per action unless the run is exhaustive.
@Tag("long")
class OfferedActionsTest {
    private static final LabLibrary LABS = LabLibrary.shipped();

    /// Valid commands that the cluster refuses to protect roles, quorum or data. Learners should see this.
    private static final Pattern SAFEGUARD = Pattern.compile(
            "^(CantEvictNode|DuplicateVmId|(Stop)?WouldLoseQuorum|LastCopy|IsReplica|IncompatibleVersions): |^Currently unsafe to perform");

    /// Items that Windows offers even if they must fail.
    private static final Set<String> MAY_FAIL = Set.of(
            "Move > Select Node…",
            "Pause > Drain Roles",
            "Remove from Pool",
            "Destroy Cluster…",
            "Disable Storage Spaces Direct…");

    /// Failovers that Windows lets an administrator start too early, and the errors that then say so.
    private static final Pattern PREMATURE_FAILOVER = Pattern.compile(
            "must be turned off before a planned failover|The failover cannot be started: the primary|not in a valid replication state|is not responding|could not be established|WinRM cannot complete");

    private static final Set<String> FAILOVERS =
            Set.of("Planned Failover…", "Failover…", "Test Failover…", "Reverse Replication…", "Set as Replica");

    /// The only errors with which a wizard may open: it needs input, or the environment lacks what it needs.
    private static final Pattern NO_VALID_DEFAULT =
            Pattern.compile("Enter at least one command|Select the host or the Hyper-V Replica Broker"
                    + "|Select at least one server|File share path: Enter a value|has no other volume|has no volume"
                    + "|No other (node|host) is available|Not enough available capacity|could not be established");

    /// A caption that names no object, and so cannot be mistaken for a whole command.
    private static final Pattern CMDLET_ONLY = Pattern.compile("[\\w-]+( -MigrationType \\w+| -\\w+)?");

    private final List<String> failures = new ArrayList<>();
    private int actionsRun;

    static List<String> blueprints() {
        return Blueprints.names();
    }

    static Stream<String> labs() {
        return Sweep.every(2, LABS.ids()).stream().filter(id -> LABS.lab(id).hasFabric());
    }

    @ParameterizedTest
    @MethodSource("blueprints")
    void everyActionOfABlueprintIsAccepted(String name) {
        checkFrom(Blueprints.shipped(name).state());
    }

    @ParameterizedTest
    @MethodSource("labs")
    void everyActionOfALabIsAccepted(String id) {
        Play play = Play.of(LABS.lab(id), 1, Mode.GUIDED);
        FabricState start = play.lab().fabric(play.variant());
        var stage = new Stage(FabricSimulation.start(start, play.variant().seed()), Optional.of(play), Witness.NOBODY);
        new ReferenceSolution(LABS, id).play(play, stage, () -> {});
        check("solved", Story.of(stage.snapshot()), Sweep.EXHAUSTIVE);
        checkFrom(start);
    }

    private void checkFrom(FabricState start) {
        check("start", Story.of(start), true);
        HostId first = start.hosts().getFirst().id();
        check("power loss", Story.of(start).failsPower(first.name()).advance(Duration.ofMinutes(10)), Sweep.EXHAUSTIVE);
        checkSignedIn(start);
        if (start.isNode(first)) {
            Story story = Story.of(start).when(new OperatorCommand.SuspendNode(first, true, false, null));
            check("drained", story.advance(Duration.ofMinutes(10)), Sweep.EXHAUSTIVE);
            // Some clusters refuse this, such as one that needs the node's drives.
            if (new ActionRunner(story)
                    .run(
                            List.of("Remove-ClusterNode " + first + " -Force -Cluster "
                                    + start.clusterOf(first).id()),
                            true)
                    .isEmpty()) {
                check("evicted", story.advance(Duration.ofMinutes(1)), Sweep.EXHAUSTIVE);
            }
        }
        assertThat(failures).isEmpty();
        assertThat(actionsRun).isGreaterThan(30);
    }

    /// Signs in to the first and last host of each cluster and of the standalone hosts, so that every VM is remote
    /// once.
    private void checkSignedIn(FabricState start) {
        Map<Optional<ClusterId>, List<HostId>> groups = start.hosts().stream()
                .filter(Host::isRunning)
                .filter(host -> start.sites().stream()
                        .noneMatch(site -> site.azure() && site.id().equals(host.site())))
                .collect(Collectors.groupingBy(
                        host -> Optional.ofNullable(host.node()).map(node -> node.cluster()),
                        LinkedHashMap::new,
                        Collectors.mapping(Host::id, Collectors.toList())));
        List<HostId> hosts = groups.values().stream()
                .flatMap(group -> Stream.of(group.getFirst(), group.getLast()))
                .distinct()
                .toList();
        for (HostId host : hosts) {
            Story story = Story.of(start);
            assertThat(new ActionRunner(story).run(List.of("mstsc " + host), false))
                    .isEmpty();
            assertThat(story.state().directory().session().here()).isEqualTo(host);
            check("signed in to " + host, story, Sweep.EXHAUSTIVE);
        }
    }

    private void check(String situation, Story story, boolean everyObject) {
        Glance glance = Glances.of(story);
        var snapshot = story.simulation().snapshot();
        Set<String> seen = new HashSet<>();
        for (Action action : offered(story.state())) {
            if (!seen.add(action.words() + action.line().split(" ", 2)[0]) && !everyObject) {
                continue;
            }
            var driver = new ActionRunner(Story.of(snapshot));
            Optional<CommandWizard> wizard =
                    ActionWizards.of(action, story.state(), glance.view().now());
            // A wizard gives no lines if its defaults change nothing, or while it shows an error.
            List<String> lines = wizard.map(form -> driver.lines(form, form.defaults()))
                    .orElseGet(() -> List.of(Doer.line(action, glance)));
            driver.run(lines, wizard.filter(CommandWizard::asScript).isPresent()).stream()
                    .filter(SAFEGUARD.asPredicate().negate())
                    .filter(error -> !(action.words().startsWith("Add Node") && error.startsWith("HostNotRunning")))
                    // After a failover, Windows also offers to start a VM whose ISO file stayed on the failed host.
                    .filter(error -> !(action.words().equals("Start") && error.matches("FileNotFound: .*\\.iso'.*")))
                    .filter(_ -> !MAY_FAIL.contains(action.words()) && !isForecastToFail(wizard))
                    .filter(error -> !FAILOVERS.contains(action.words())
                            || !PREMATURE_FAILOVER.matcher(error).find())
                    .forEach(error -> failures.add(situation + " | " + action.words() + " | " + lines + " | " + error));
            wizard.flatMap(form -> form.defaults().errorSummary())
                    .filter(NO_VALID_DEFAULT.asPredicate().negate())
                    .ifPresent(error -> failures.add(situation + " | " + action.words() + " | defaults | " + error));
            if (wizard.isPresent()) {
                failures.addAll(RealCommandCheck.problemsOfFragment(action.line()));
                String caption = Doer.line(action, glance);
                if (!CMDLET_ONLY.matcher(caption).matches()
                        && story.state().directory().session().here() == null) {
                    Shell.newTargetCheck(false)
                            .apply(caption.replace("…", "1").replace("<property>", "Name"))
                            .forEach(advice -> failures.add(caption + " | " + advice));
                }
                alternatives(wizard.get())
                        .map(values -> String.join(
                                "\n",
                                wizard.get().lines(story.state(), glance.view().now(), values)))
                        .forEach(script -> failures.addAll(RealCommandCheck.problems(script, story.state())));
            }
            actionsRun += lines.isEmpty() ? 0 : 1;
        }
    }

    private static boolean isForecastToFail(Optional<CommandWizard> wizard) {
        return wizard.flatMap(form -> form.forecast().map(forecast -> forecast.apply(form.defaults())))
                .filter(paragraphs -> !paragraphs.isEmpty()
                        && paragraphs.stream().noneMatch(text -> text.endsWith("The move is possible.")))
                .isPresent();
    }

    /// Returns the defaults with each option of each field in turn.
    private static Stream<FormValues> alternatives(CommandWizard wizard) {
        FormValues defaults = wizard.defaults();
        return wizard.form().fields().stream()
                .filter(defaults::isVisible)
                .flatMap(field -> defaults.options(field).stream()
                        .filter(FieldOption::enabled)
                        .map(FieldOption::label)
                        .flatMap(label -> label.equals(field.label()) ? Stream.of("true", "false") : Stream.of(label))
                        .map(text -> defaults.enter(field.key(), text)));
    }

    private static List<Action> offered(FabricState state) {
        List<Thing> things = new ArrayList<>();
        state.hosts().forEach(host -> things.add(Things.host(host.id().name())));
        state.vms().forEach(vm -> things.add(Things.vm(vm.id().name())));
        state.volumes().forEach(volume -> things.add(Things.volume(volume.id().name())));
        state.storage()
                .drives()
                .forEach(drive -> things.add(Things.drive(drive.id().name())));
        state.replicas().ground().brokers().forEach(broker -> things.add(Things.broker(broker.name())));
        List<Action> actions = new ArrayList<>();
        things.forEach(thing -> Actions.of(state, thing).forEach(group -> actions.addAll(group.actions())));
        for (Cluster cluster : state.clusters()) {
            actions.addAll(ToolbarMenuActions.of(state, cluster));
        }
        actions.addAll(ClusterActions.validateConfiguration(state));
        actions.addAll(ClusterActions.without(state));
        actions.add(new Action.SaveScript());
        actions.addAll(ToolbarMenuActions.of(state));
        state.replicas().recovery().plans().forEach(plan -> actions.addAll(RecoveryActions.of(state, plan)));
        return actions.stream().filter(Action::isPossible).distinct().toList();
    }
}
