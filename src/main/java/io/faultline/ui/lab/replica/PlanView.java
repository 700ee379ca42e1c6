package io.faultline.ui.lab.replica;

import io.faultline.fabric.VmId;
import io.faultline.fabric.replica.RecoveryJob;
import io.faultline.fabric.replica.RecoveryKind;
import io.faultline.fabric.replica.RecoveryPart;
import io.faultline.fabric.replica.RecoveryPlan;
import io.faultline.fabric.replica.RecoveryState;
import io.faultline.fabric.replica.RecoveryStep;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.state.FabricState;
import io.faultline.ui.fabric.text.Amounts;
import io.faultline.ui.lab.actions.Action;
import io.faultline.ui.lab.actions.RecoveryActions;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// A recovery plan as a list of steps, with how far its last run is.
///
/// @param state "waits for you: Switch the name over"; empty when it never ran
/// @param after what it cost, once it is through
record PlanView(String name, String state, List<Row> rows, List<Action> actions, List<String> after) {
    /// @param vms  of which VMs; empty for what a person does
    /// @param took how long it took; empty when it is not over
    record Row(String title, String vms, State state, String took) {}

    static List<PlanView> all(FabricState state) {
        return state.replicas().recovery().plans().stream()
                .map(plan -> of(state, plan))
                .toList();
    }

    private static PlanView of(FabricState state, RecoveryPlan plan) {
        Optional<RecoveryJob> last = state.replicas().recovery().jobs().reversed().stream()
                .filter(job -> job.plan().equals(plan.name()))
                .findFirst();
        List<RecoveryStep> steps = last.map(RecoveryJob::steps).orElse(RecoveryStep.of(plan, RecoveryKind.PLANNED));
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            rows.add(row(steps.get(i), i, last));
        }
        return new PlanView(
                plan.name(),
                last.map(PlanView::words).orElse(""),
                rows,
                RecoveryActions.available(state, plan),
                last.filter(job -> !job.isUnderWay())
                        .map(job -> cost(state, job))
                        .orElse(List.of()));
    }

    private static Row row(RecoveryStep step, int at, Optional<RecoveryJob> job) {
        int now = job.map(RecoveryJob::at).orElse(0);
        boolean runs = job.filter(RecoveryJob::isUnderWay).isPresent();
        State state = at < now ? State.DONE : at == now && runs ? State.NEXT : State.LATER;
        return new Row(
                RecoveryStep.forDisplay(step),
                Amounts.names(step.vms().stream().map(VmId::title).toList()),
                state,
                job.filter(of -> at < of.at())
                        .map(of -> lasting(of.ends().get(at).microsSince(of.begunAt(at)) / 1_000))
                        .orElse(""));
    }

    private static String words(RecoveryJob job) {
        String kind = switch (job.kind()) {
            case TEST -> "Test failover";
            case PLANNED -> "Planned failover";
            case UNPLANNED -> "Unplanned failover";
        };
        return kind
                + switch (job.state()) {
                    case IN_PROGRESS -> " in progress";
                    case SUSPENDED -> " is waiting for you: " + job.waits();
                    case SUCCEEDED -> " completed";
                    case PARTIALLY_SUCCEEDED -> " completed with errors";
                    case CANCELLED -> " canceled";
                };
    }

    private static List<String> cost(FabricState state, RecoveryJob job) {
        List<String> cost = new ArrayList<>();
        if (job.state() != RecoveryState.CANCELLED) {
            List<RecoveryPart> parts = job.parts();
            cost.add("Recovery time: "
                    + lasting(parts.stream().mapToLong(RecoveryPart::millis).sum()) + ".");
            parts.stream()
                    .filter(part -> part.what().equals(RecoveryPart.DECIDED)
                            || part.what().equals(RecoveryPart.DETECTED))
                    .map(part -> part.what() + " after " + lasting(part.millis()) + ".")
                    .forEach(cost::add);
        }
        if (job.kind() != RecoveryKind.TEST) {
            job.steps().getFirst().vms().stream()
                    .flatMap(vm -> state.replicas().of(vm).stream())
                    .flatMap(r -> lost(r).stream())
                    .forEach(cost::add);
        }
        return cost;
    }

    private static Optional<String> lost(Replication r) {
        return Optional.ofNullable(r.failover())
                .map(failover -> r.primary().title()
                        + (failover.lostMicros() == 0
                                ? " lost no data."
                                : " lost " + lasting(failover.lostMicros() / 1_000) + " of writes."));
    }

    private static String lasting(long millis) {
        return Units.elapsed(millis / 1e3);
    }

    enum State {
        DONE,
        NEXT,
        LATER;

        String css() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
