package io.faultline.console;

import io.faultline.fabric.ClusterId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.cluster.AffinityType;
import io.faultline.fabric.cluster.CoreGroup;
import io.faultline.fabric.cluster.CoreResource;
import io.faultline.fabric.cluster.StartupTrigger;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.command.RecoveryCommand;
import io.faultline.fabric.command.RoleCommand;
import io.faultline.fabric.command.TaskCommand;
import io.faultline.fabric.replica.RecoveryAction;
import io.faultline.fabric.replica.RecoveryGroup;
import io.faultline.fabric.replica.RecoveryKind;
import io.faultline.fabric.replica.RecoveryPlan;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.task.ScheduledTask;
import io.faultline.fabric.vm.RoleProperty;
import io.faultline.kernel.SimTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;

/// What is told to roles, to recovery plans and to tasks, in every form.
final class RoleForms {
    private RoleForms() {}

    static List<Command> roles(FabricState fabric, VmId vm, VmId second, List<HostId> owners, long amount) {
        ClusterId cluster = fabric.clusters().getFirst().id();
        String set = second.name();
        List<Command> all = new ArrayList<>(List.of(
                new RoleCommand.SetPreferredOwners(vm, owners),
                new RoleCommand.SetPreferredOwners(vm, List.of()),
                new RoleCommand.SetPossibleOwners(vm, owners),
                new RoleCommand.SetPossibleOwners(vm, owners, true),
                new RoleCommand.SetAntiAffinity(vm, List.of(set, "Web")),
                new RoleCommand.SetAntiAffinity(vm, List.of()),
                new RoleCommand.FailResource(vm),
                new RoleCommand.MoveCoreGroup(cluster, CoreGroup.CLUSTER, owners.getFirst()),
                new RoleCommand.MoveCoreGroup(cluster, CoreGroup.AVAILABLE_STORAGE, null),
                new RoleCommand.SetCoreResource(cluster, CoreResource.NAME, true),
                new RoleCommand.SetCoreResource(cluster, CoreResource.ADDRESS, false),
                new RoleCommand.SetCoreResourceProperty(
                        cluster, CoreResource.NAME, RoleProperty.RETRY_PERIOD_ON_FAILURE, amount % 5_000),
                new RoleCommand.SetClusterNetworkRole(
                        cluster, fabric.networks().getFirst().id(), 1),
                new RoleCommand.RenameClusterNetwork(
                        cluster, fabric.networks().getFirst().id(), set),
                new Incident.CrashGuest(vm),
                new RoleCommand.RemoveAffinityRule(cluster, set),
                new RoleCommand.NewGroupSet(cluster, set, List.of(), List.of()),
                new RoleCommand.NewGroupSet(cluster, set, List.of(vm, second), List.of(vm.name(), "A")),
                new RoleCommand.RemoveGroupSet(cluster, set)));
        for (boolean add : new boolean[] {true, false}) {
            all.add(new RoleCommand.ChangeAffinityRule(cluster, set, add, List.of(vm, second)));
            all.add(new RoleCommand.ChangeGroupSet(cluster, set, add, vm));
            all.add(new RoleCommand.ChangeSetDependency(cluster, set, add, vm.name()));
            all.add(new RoleCommand.SetAffinityRule(cluster, set, null, add));
            all.add(new RoleCommand.SetAffinityRule(cluster, set, AffinityType.SAME_NODE, add));
            all.add(new RoleCommand.SetGroupSet(cluster, set, StartupTrigger.ONLINE, amount % 9, null, add));
            all.add(new RoleCommand.SetGroupSet(cluster, set, null, null, amount % 9, add));
        }
        for (AffinityType type : AffinityType.values()) {
            all.add(new RoleCommand.NewAffinityRule(cluster, set, type));
        }
        for (RoleProperty property : RoleProperty.values()) {
            all.add(new RoleCommand.SetRoleProperty(vm, property, amount % 5_000));
        }
        return all;
    }

    static List<Command> recovery(VmId vm, VmId second) {
        String plan = second.name();
        List<Command> all = new ArrayList<>(List.of(
                new RecoveryCommand.NewRecoveryPlan(plan, List.of(vm, second)),
                new RecoveryCommand.RemoveRecoveryPlan(plan),
                new RecoveryCommand.SaveRecoveryPlan(new RecoveryPlan(
                        plan,
                        List.of(
                                RecoveryGroup.EMPTY
                                        .with(List.of(vm, second))
                                        .with(new RecoveryAction(vm.name(), plan), true),
                                RecoveryGroup.EMPTY.with(new RecoveryAction(plan, ""), false)))),
                new RecoveryCommand.AppendRecoveryGroup(plan),
                new RecoveryCommand.RemoveRecoveryGroup(plan, 2),
                new RecoveryCommand.AddToRecoveryGroup(plan, 3, List.of(vm)),
                new RecoveryCommand.RemoveFromRecoveryPlan(plan, List.of(vm, second)),
                new RecoveryCommand.AddRecoveryAction(plan, 1, true, new RecoveryAction(vm.name(), "")),
                new RecoveryCommand.AddRecoveryAction(plan, 1, false, new RecoveryAction(vm.name(), "")),
                new RecoveryCommand.RemoveRecoveryAction(plan, vm.name()),
                new RecoveryCommand.ResumeRecovery(1),
                new RecoveryCommand.StopRecovery(2)));
        all.addAll(List.of(
                new RecoveryCommand.AddRecoveryAction(plan, 1, false, new RecoveryAction(vm.name(), plan)),
                new TaskCommand.RegisterTask(new ScheduledTask(
                        plan, List.of(vm.name(), "Get-VM 'x'"), LocalTime.of(18, 30), "", "", SimTime.ZERO)),
                new TaskCommand.RegisterTask(
                        new ScheduledTask(plan, List.of(plan), null, "HostPowerLost", vm.name(), SimTime.ZERO)),
                new TaskCommand.UnregisterTask(plan),
                new TaskCommand.StartTask(plan),
                new TaskCommand.StopTask(plan, false),
                new TaskCommand.StopTask(plan, true),
                new TaskCommand.GoOnWithTask(3, false),
                new TaskCommand.GoOnWithTask(3, true)));
        for (RecoveryKind kind : RecoveryKind.values()) {
            all.add(new RecoveryCommand.StartRecovery(plan, kind));
        }
        return all;
    }
}
