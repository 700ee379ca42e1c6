package io.faultline.planning.runbook;

import io.faultline.fabric.HostId;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.runbook.RunbookContext.VmBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// What the procedures of one [ReplicaSet] have in common.
///
/// @param sets all of the design; if several hosts have one, their procedures are the same, with the host as parameter
record ReplicaSetSteps(RunbookContext context, ReplicaSet set, List<ReplicaSet> sets) {
    /// One end of the replication, and the session variable that names its hosts.
    record Side(String variable, String expression, String location) {
        String definition() {
            return variable + " = " + expression;
        }
    }

    /// Returns the sets that share this one's procedures.
    private List<ReplicaSet> family() {
        return sets.stream().filter(other -> other.local() == set.local()).toList();
    }

    private boolean selectsHost() {
        return family().size() > 1;
    }

    private HostId host() {
        return set.primaryHosts().getFirst();
    }

    /// Returns the VMs that the procedures can handle, whichever host is selected.
    List<Vm> listedVms() {
        return family().stream().flatMap(other -> other.vms().stream()).toList();
    }

    Side primary() {
        return selectsHost()
                ? new Side("$primaryHosts", "@(" + ProcedureParameter.HOST + ")", "The selected host")
                : side("$primaryHosts", set.primaryHosts());
    }

    Side replica() {
        if (!selectsHost()) {
            return side("$replicaHosts", set.replicaHosts());
        }
        String entries = family().stream()
                .map(other -> PowerShellText.literal(other.primaryHosts().getFirst()) + " = "
                        + PowerShellText.array(other.replicaHosts()))
                .collect(Collectors.joining("; "));
        return new Side(
                "$replicaHosts",
                "@(@{ " + entries + " }[" + ProcedureParameter.HOST + "])",
                "The Replica servers of the selected host");
    }

    private Side side(String variable, List<HostId> hosts) {
        return new Side(variable, PowerShellText.array(hosts), context.location(hosts));
    }

    /// Returns where the VMs usually run, for a sentence.
    String origin() {
        return selectsHost() ? "the selected host" : place();
    }

    private String place() {
        return set.local() ? host().name() : "the primary site";
    }

    /// Returns the document's title of a procedure.
    ///
    /// @param title makes it from the place where the VMs usually run
    String printed(UnaryOperator<String> title) {
        return title.apply(selectsHost() ? "a host" : place());
    }

    /// Returns the title of a procedure that leads away from the usual place, such as `Failover from HV01`.
    UnaryOperator<String> away(String action, String suffix) {
        return place -> action + (set.local() ? " from " + place : " to the second site") + suffix;
    }

    ProcedurePlan procedure(
            ProcedurePlan.Kind kind, UnaryOperator<String> title, String purpose, List<StepPlan> steps) {
        var plan = new ProcedurePlan(kind, title.apply(place()), purpose, steps);
        List<HostId> hosts =
                family().stream().map(other -> other.primaryHosts().getFirst()).toList();
        String label = kind == ProcedurePlan.Kind.HOST_FAILURE ? "Failed host" : "Usual host";
        return selectsHost() ? plan.selecting(ProcedureParameter.host(printed(title), label, hosts, host())) : plan;
    }

    List<VmBatch> batches() {
        return selectsHost() ? HostFilter.ownBatches(context, listedVms(), host()) : context.batches(set.vms());
    }

    /// Returns the other replicated VMs, of which a failed host can have been the Replica server.
    List<VmBatch> otherBatches() {
        List<Vm> replicated = ReplicationSteps.replicated(context);
        return selectsHost()
                ? HostFilter.otherBatches(context, replicated, host())
                : context.batches(replicated.stream()
                        .filter(vm -> !set.vms().contains(vm))
                        .toList());
    }

    String failedHosts() {
        return PowerShellText.list(set.local() ? set.primaryHosts() : context.productionHosts());
    }

    /// Returns a modifiable list with one step for each batch of VMs.
    List<StepPlan> perBatch(Function<VmBatch, StepPlan> step) {
        return new ArrayList<>(batches().stream().map(step).toList());
    }

    StepPlan step(String action, VmBatch batch, Side side) {
        return new StepPlan(action + " " + batch.title(), side.location()).define(side.definition());
    }

    /// Returns a loop that finds each VM on the Replica servers and continues past a failed one.
    VmLoop replicas(VmBatch batch) {
        return VmLoop.continuing(batch).find(replica().variable());
    }

    StepPlan expect(StepPlan step, String result, VmBatch batch, Predicate<Replication> condition) {
        return step.expect(
                result, "VMs", batch.vms(), (state, vm) -> RunbookContext.hasReplication(state, vm, condition));
    }

    StepPlan checkApplications(String where) {
        return StepPlan.manual(
                "Check the applications",
                replica().location(),
                "Check the applications and their data " + where + ".",
                "The application owners accept the result.");
    }
}
