package io.faultline.planning.runbook;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.TargetHardware;
import io.faultline.advisor.Told;
import io.faultline.blueprint.BlueprintTree;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.ChangeKind;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Says which hosts and clusters of a design exist before its runbook starts.
///
/// @param given the scenario before the required changes
public record StartingPoint(Scenario given, DesignResult assessed) {

    private static final Pattern COMPUTER_NAME = Pattern.compile("(?!\\d+$)[A-Za-z0-9][A-Za-z0-9-]{0,14}");

    public Optional<Change> change(ChangeKind kind) {
        return assessed.changes().stream()
                .filter(change -> change.kind() == kind)
                .findFirst();
    }

    public boolean requires(ChangeKind kind) {
        return change(kind).isPresent();
    }

    public boolean isVmware() {
        return given.actual().layout().esxi();
    }

    /// Returns whether the inventory lists the host as an ESXi host. Nothing says what other hosts run.
    public boolean runsEsxi(DesignHost host) {
        return isVmware()
                && !isNew(host)
                && given.actual().hosts().stream()
                        .anyMatch(listed -> listed.name().equals(host.name()));
    }

    public RenamedHosts renamedHosts() {
        return RenamedHosts.of(this);
    }

    static boolean isComputerName(String name) {
        return COMPUTER_NAME.matcher(name).matches();
    }

    boolean replacesHosts() {
        return assessed.configuration().isPresent()
                && assessed.design().scenario().target().is(TargetHardware.Strategy.REPLACE);
    }

    /// Returns whether the VMs must first be converted, or moved from hosts that are not in the design.
    public boolean importsVms() {
        return isVmware() || replacesHosts();
    }

    /// Returns whether nothing says if the production hosts form a cluster. A witness implies that they do.
    public boolean isClusterUnstated() {
        Holdings have = given.have();
        return !importsVms()
                && !have.has(ScenarioField.ONE_CLUSTER)
                && have.stretched() != Told.YES
                && have.told(ScenarioField.WITNESS) != Told.YES
                && !have.has(ScenarioField.WITNESS_KIND);
    }

    public boolean needsCluster(boolean production) {
        return isVmware()
                || (production
                        && (replacesHosts()
                                || isClusterUnstated()
                                || given.have().told(ScenarioField.ONE_CLUSTER) == Told.NO));
    }

    /// Returns whether a required change provides the host.
    public boolean isNew(DesignHost host) {
        InfrastructureDesign design = assessed.design();
        boolean primary = host.primarySite();
        if (primary && replacesHosts()) {
            return true;
        }
        if (given.actual().hasHostsAt(primary)) {
            return design.scenario().actual().hosts().stream()
                    .noneMatch(listed -> listed.name().equals(host.name()));
        }
        ScenarioField<Integer> count = primary ? ScenarioField.HOSTS : ScenarioField.SECOND_SITE_HOSTS;
        int position =
                design.hosts().indexOf(host) - (primary ? 0 : design.topology().primaryHosts());
        return design.values()
                .given()
                .get(count)
                .map(present -> position >= present)
                .orElseGet(() -> !primary
                        && (design.values().isProposed(count)
                                || design.values().isProposed(ScenarioField.SECOND_SITE)));
    }

    /// Returns whether a host must be added to its cluster, if that cluster exists.
    public boolean joins(DesignHost host) {
        return isNew(host)
                || (host.clusterNode() && !host.primarySite() && given.have().stretched() != Told.YES);
    }

    /// Names the new clusters, and puts the nodes that start as standalone hosts last. The simulator numbers nodes
    /// before standalone hosts, so each host then has the same ID before and after the steps.
    void arrange(BlueprintTree blueprint) {
        InfrastructureDesign design = assessed.design();
        List<DesignHost> joining = design.hosts().stream().filter(this::joins).toList();
        List<BlueprintTree> clusters = blueprint.clusters();
        for (int index = 0; index < clusters.size(); index++) {
            BlueprintTree cluster = clusters.get(index);
            boolean production = index == 0 && design.topology().clustered();
            String name = cluster.text("name");
            boolean inUse = replacesHosts()
                    && !isVmware()
                    && name.equals(given.actual().site(true).cluster());
            if (!needsCluster(production)) {
                cluster.at("nodes")
                        .items()
                        .sort(Comparator.comparing(node ->
                                joining.stream().anyMatch(host -> host.name().equals(node.text("name")))));
            } else if (inUse || !isComputerName(name)) {
                cluster.put("name", "NEWCLU" + (index + 1));
            }
            for (BlueprintTree array : blueprint.at("storage").items()) {
                if (array.text("cluster").equals(name)
                        || (production
                                && Stream.of("cluster", "host", "share")
                                        .allMatch(key -> array.at(key).isEmpty()))) {
                    array.put("cluster", cluster.text("name"));
                }
            }
        }
        if (clusters.size() > 1 && (needsCluster(true) || joining.stream().anyMatch(DesignHost::clusterNode))) {
            Collections.reverse(clusters);
        }
    }
}
