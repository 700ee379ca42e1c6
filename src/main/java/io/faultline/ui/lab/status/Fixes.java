package io.faultline.ui.lab.status;

import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.fabric.ClusterId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.cluster.Failback;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.command.PoolCommand;
import io.faultline.fabric.command.ReplicationCommand;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.replica.ReplicationState;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.DriveCondition;
import io.faultline.fabric.storage.DriveUsage;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmSpec;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.MissCause;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.simulation.HostDependency;
import io.faultline.planning.status.ResilienceRow;
import io.faultline.planning.status.ResilienceTopic;
import io.faultline.planning.status.ResilienceVerdict;
import io.faultline.precondition.StartCheck;
import io.faultline.ui.fabric.view.Thing;
import io.faultline.ui.lab.actions.Action;
import io.faultline.ui.lab.actions.ActionGroup;
import io.faultline.ui.lab.actions.Actions;
import io.faultline.ui.lab.actions.ClusterActions;
import io.faultline.ui.lab.wizards.NewSwitchWizard;
import io.faultline.ui.lab.wizards.NewVmWizard;
import io.faultline.ui.lab.wizards.VmSettingsWizard;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the actions of the map that cure what a row reports. A finding names no object, so each entry selects its own
/// from the state.
final class Fixes {
    /// A cure.
    ///
    /// @param effect what its commands do, for the question before they run
    /// @param actions one for each object; of a wizard, only the first is opened
    record Fix(String label, String effect, List<Action> actions) {}

    /// A fix changes at most so many objects, and is then offered for the next ones.
    private static final int MOST_OBJECTS = 200;

    private final FabricState state;
    private final List<Host> hosts;
    private final ResilienceRow row;
    private final List<Fix> found = new ArrayList<>();

    private Fixes(FabricState state, List<HostId> hosts, ResilienceRow row) {
        this.state = state;
        this.hosts = hosts.stream().map(state::host).toList();
        this.row = row;
    }

    /// Returns the cures for a row about some hosts.
    static List<Fix> of(FabricState state, List<HostId> hosts, ResilienceRow row) {
        var fixes = new Fixes(state, hosts, row);
        fixes.addWitness();
        if (row.verdict().compareTo(ResilienceVerdict.PARTLY_COVERED) > 0) {
            fixes.addNodes();
            fixes.addDependencies();
            fixes.addRoles();
            fixes.addReplication();
            fixes.addDrives();
        }
        return List.copyOf(fixes.found);
    }

    private void addWitness() {
        if (hosts.isEmpty() || !state.isNode(hosts.getFirst().id())) {
            return;
        }
        var cluster = state.clusterOf(hosts.getFirst().id());
        boolean missing = !cluster.quorum().hasWitness()
                && (row.topic() == ResilienceTopic.QUORUM
                        || causes(MissCause.QUORUM_LOST)
                        || row.cites("FB-001")
                        || (row.verdict() != ResilienceVerdict.COVERED && fails("DQU-002")));
        if (missing || fails("DQU-003")) {
            add(
                    "Configure quorum…",
                    "",
                    ClusterActions.of(state, cluster).stream()
                            .filter(opens("Set-ClusterQuorum"))
                            .toList());
        }
    }

    private void addNodes() {
        if (row.cites("FB-005")) {
            addForHosts(
                    "Resume",
                    "A resumed node takes roles again.",
                    // Cluster-Aware Updating would pause its node again.
                    host -> isActive(host.id())
                            && state.node(host.id()).paused()
                            && state.maintenance()
                                    .underWay(state.clusterOf(host.id()).id())
                                    .isEmpty(),
                    runs(command -> command instanceof OperatorCommand.ResumeNode resume
                            && resume.failback() == Failback.IMMEDIATE));
        }
        if (row.cites("QU-017")) {
            addForHosts(
                    "Restore the vote of",
                    "",
                    host -> state.isNode(host.id()) && state.node(host.id()).weight() == 0,
                    Action.Choose.class::isInstance);
        }
        if (row.cites("PO-043")) {
            addForHosts(
                    "End storage maintenance mode on",
                    "The drives are used again, and the pool repairs what they missed.",
                    host -> state.isNode(host.id()) && !state.node(host.id()).paused(),
                    runs(command -> command instanceof PoolCommand.SetServerMaintenance change && !change.on()));
        }
    }

    private void addDependencies() {
        if (row.topic() != ResilienceTopic.HOST_FAILURE && row.topic() != ResilienceTopic.HOST_MAINTENANCE) {
            return;
        }
        addForVms(
                "Move the storage of",
                "",
                vm -> lacks(vm, MissCause.LOCAL_DISKS)
                        && state.maintenance().move(vm.id()).isEmpty(),
                opens("Move-VMStorage"));
        addForVms("Eject the ISO file of", "", vm -> lacks(vm, MissCause.LOCAL_ISO), opens("Set-VMMemory"));
        vms().filter(vm -> lacks(vm, MissCause.MISSING_SWITCH)).findFirst().ifPresent(this::addSwitch);
    }

    private void addSwitch(Vm vm) {
        String name = vm.spec().hardware().virtualSwitch();
        hosts.stream()
                .map(Host::id)
                .filter(host -> !StartCheck.hasSwitch(state, vm, host)
                        && NewVmWizard.obstacle(state, host).isEmpty())
                .findFirst()
                .ifPresent(host -> add(
                        "Create the switch " + name + " on " + host + "…",
                        "",
                        List.of(new Action.Wizard(
                                "New Virtual Switch…",
                                "New-VMSwitch",
                                now -> NewSwitchWizard.of(now, host, name),
                                ""))));
    }

    private boolean lacks(Vm vm, MissCause cause) {
        return HostDependency.findInCluster(state, vm)
                .filter(needs -> needs.cause() == cause)
                .isPresent();
    }

    private Stream<Vm> vms() {
        return hosts.stream().flatMap(host -> state.vmsOn(host.id()).stream()).filter(Vm::holdsMemory);
    }

    private void addRoles() {
        boolean failure = row.topic() == ResilienceTopic.HOST_FAILURE;
        if (failure || row.topic() == ResilienceTopic.HOST_MAINTENANCE) {
            addForVms(
                    "Configure a role for",
                    "The cluster restarts and moves only VMs that are clustered roles.",
                    vm -> !vm.isClustered()
                            && isActive(vm.owner())
                            && vm.spec().volumes().stream()
                                    .allMatch(id -> state.volume(id).isCsv()
                                            || state.volume(id).share()),
                    runs(OperatorCommand.AddRole.class::isInstance));
            addForVms(
                    "Change the priority of",
                    "",
                    vm -> vm.isClustered()
                            && (failure
                                    ? vm.spec().policy().priority() == VmSpec.NO_AUTO_START
                                    : row.cites("DPL-017")
                                            && !vm.spec().policy().movesLive()),
                    Action.Choose.class::isInstance);
            vms().filter(this::hasNoOtherOwner).findFirst().ifPresent(this::addPossibleOwners);
        }
    }

    private boolean hasNoOtherOwner(Vm vm) {
        return vm.isClustered()
                && isActive(vm.owner())
                && hosts.size() > 1
                && hosts.stream()
                        .noneMatch(host -> !host.id().equals(vm.owner())
                                && vm.spec().policy().allowsOwner(host.id()));
    }

    /// The settings of the whole VM would open at its memory.
    private void addPossibleOwners(Vm vm) {
        ClusterId cluster = state.clusterOf(vm.owner()).id();
        add(
                "Change the possible owners of " + vm.id().title() + "…",
                "",
                List.of(new Action.Wizard(
                        "Role settings…",
                        "Set-ClusterOwnerNode",
                        now -> VmSettingsWizard.ofRole(now, cluster, vm.id()),
                        "")));
    }

    private void addReplication() {
        if (row.topic() == ResilienceTopic.SITE_FAILURE
                || row.cites("HR-060")
                || row.cites("HR-061")
                || row.cites("HR-062")) {
            addForVms(
                    "Resume the replication of",
                    "The replica catches up with the changes that it missed.",
                    vm -> state.replicas()
                            .from(vm.id())
                            .filter(one ->
                                    one.failover() == null && one.ends().primary() != ReplicationState.REPLICATING)
                            .isPresent(),
                    runs(ReplicationCommand.ResumeReplication.class::isInstance));
        }
        if (row.cites("DRP-012")) {
            addForVms(
                    "Enable replication for",
                    "",
                    vm -> state.replicas().of(vm.id()).isEmpty(),
                    opens("Enable-VMReplication"));
        }
    }

    private void addDrives() {
        if (row.cites("PO-044")) {
            addFor(
                    "Retire",
                    "The pool moves the data to its other drives.",
                    state.storage().drives().stream()
                            .filter(drive -> drive.condition() == DriveCondition.SLOW
                                    && hosts.stream().anyMatch(host -> host.id().equals(drive.host())))
                            .map(drive -> new Target(
                                    drive.id().toString(),
                                    new Thing("drive", drive.id().toString()))),
                    runs(command -> command instanceof PoolCommand.SetDriveUsage change
                            && change.usage() == DriveUsage.RETIRED));
        }
    }

    private boolean isActive(HostId host) {
        return state.isNode(host)
                && state.isMember(host)
                && state.clusterOf(host).up();
    }

    private record Target(String title, Thing thing) {}

    private void addForHosts(String verb, String effect, Predicate<Host> selected, Predicate<Action> cure) {
        addFor(
                verb,
                effect,
                hosts.stream()
                        .filter(selected)
                        .map(host -> new Target(
                                host.id().name(), new Thing("host", host.id().name()))),
                cure);
    }

    private void addForVms(String verb, String effect, Predicate<Vm> selected, Predicate<Action> cure) {
        Stream<Target> vms = vms().filter(selected)
                .map(vm -> new Target(vm.id().title(), new Thing("vm", vm.id().name())));
        addFor(verb, effect, vms, cure);
    }

    private void addFor(String verb, String effect, Stream<Target> targets, Predicate<Action> cure) {
        Map<String, Action> actions = new LinkedHashMap<>();
        targets.limit(MOST_OBJECTS)
                .forEach(target -> Actions.of(state, target.thing()).stream()
                        .map(ActionGroup::actions)
                        .flatMap(List::stream)
                        .filter(cure.and(Action::isPossible))
                        .findFirst()
                        .ifPresent(action -> actions.put(target.title(), action)));
        List<String> names = List.copyOf(actions.keySet());
        if (!names.isEmpty()) {
            boolean all = actions.get(names.getFirst()) instanceof Action.Plain;
            add(
                    verb + " " + (all ? Phrases.shortList(names) : names.getFirst()) + "…",
                    effect,
                    List.copyOf(actions.values()));
        }
    }

    private void add(String label, String effect, List<Action> actions) {
        if (!actions.isEmpty() && actions.getFirst().isPossible()) {
            found.add(new Fix(label, effect, actions));
        }
    }

    private boolean fails(String rule) {
        return row.rules().stream()
                .anyMatch(sentence -> sentence instanceof Check check
                        && check.rule().equals(rule)
                        && check.result() == CheckOutcome.FAILED);
    }

    private boolean causes(MissCause cause) {
        return row.forecast().stream()
                .flatMap(forecast -> forecast.offline().stream())
                .anyMatch(vm -> vm.cause() == cause);
    }

    private static Predicate<Action> runs(Predicate<Command> wanted) {
        return action -> action instanceof Action.Plain plain && wanted.test(plain.command());
    }

    private static Predicate<Action> opens(String cmdlet) {
        return action -> action instanceof Action.Wizard && (action.line() + " ").startsWith(cmdlet + " ");
    }
}
