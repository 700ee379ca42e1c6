package io.faultline.assessment;

import io.faultline.advisor.ActualEnvironment;
import io.faultline.advisor.ActualEnvironment.ActualHost;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Piece;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.assessment.purchase.HostPurchaseNotes;
import io.faultline.design.InfrastructureDesign;
import io.faultline.result.verdict.Change;
import io.faultline.result.verdict.ChangeKind;
import io.faultline.result.verdict.ChangeSite;
import io.faultline.result.verdict.ChangeSubject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Builds a cluster from only some ESXi hosts if half of them suffice, because each rebuilt host needs licenses.
final class FewerHosts {

    /// Two nodes would have no redundancy while one is patched.
    private static final int FEWEST_NODES = 3;

    private FewerHosts() {}

    /// Returns the plan on the hosts with the most memory, if every check ends as well as on all hosts.
    static Optional<DesignPlan> find(DesignPlan plan) {
        InfrastructureDesign design = plan.design();
        if (plan.order().isPresent()
                || plan.unmet() > 0
                || !design.layout().esxi()
                || !design.topology().clustered()
                || !design.scenario().actual().hasHostsAt(true)
                || design.values().isProposed(ScenarioField.HOST_MEMORY)) {
            return Optional.empty();
        }
        return HostPurchaseNotes.sufficientHosts(design, plan.changes())
                .map(needed -> Math.max(FEWEST_NODES, needed.intValue()))
                .filter(count -> 2 * count <= design.topology().primaryHosts())
                .map(count -> reduce(plan, count))
                .filter(other -> other.isAsGoodAs(plan));
    }

    private static DesignPlan reduce(DesignPlan plan, int count) {
        Scenario built = plan.design().scenario();
        List<ActualHost> hosts = built.actual().hosts();
        List<ActualHost> unused = hosts.stream()
                .filter(ActualHost::primarySite)
                .sorted(Comparator.comparingLong(
                                (ActualHost host) -> host.memoryBytes().or(0L))
                        .reversed())
                .skip(count)
                .toList();
        var change = new Change(
                Piece.SETTING,
                "Use and license only " + count + " of the " + (count + unused.size()) + " hosts",
                List.of(),
                new ChangeSubject(ChangeKind.HOST_MODEL, ChangeSite.PRIMARY, ScenarioField.HOSTS.key()),
                Holdings.UNKNOWN.with(ScenarioField.HOSTS, count),
                List.of());
        ActualEnvironment kept = built.actual()
                .withHosts(hosts.stream().filter(host -> !unused.contains(host)).toList());
        return plan.with(change, built.withActual(kept));
    }
}
