package io.faultline.planning.assessment.architecture;

import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.result.verdict.Check;
import java.util.Optional;

/// Explains why more hosts cannot give a stretch cluster the cores that it lacks.
public final class StretchClusterLimit {

    private StretchClusterLimit() {}

    /// Replaces a shortage of today's cores with the reason why hosts cannot be added. Other checks stay as they are.
    public static Check explain(Check failed, InfrastructureDesign design, ProductLimits limits) {
        return failed.rule().equals("DCU-001")
                ? exceededBy(design, limits)
                        .map(text -> failed.withText(text, "Needs more nodes than a cluster supports."))
                        .orElse(failed)
                : failed;
    }

    /// Returns a sentence if two equal sites that each carry all vCPUs have too many nodes for one cluster.
    private static Optional<String> exceededBy(InfrastructureDesign design, ProductLimits limits) {
        Optional<Integer> stated = design.values().stated().get(ScenarioField.VCPUS);
        if (stated.isEmpty()
                || !design.technologies().contains(Technology.STRETCHED_CLUSTER)
                || !design.groups().stream().allMatch(VmGroup::usesSecondSite)) {
            return Optional.empty();
        }
        var context = new CheckContext(design, limits);
        long vcpus = design.values().stated().grown(stated.get());
        int cores = design.hosts().stream()
                .filter(DesignHost::primarySite)
                .mapToInt(DesignHost::cores)
                .max()
                .orElse(1);
        long perSite = (long) Math.ceil((double) vcpus / context.vcpusPerCore() / cores);
        int most = context.limit(context.isPooled() ? ProductLimit.S2D_MAXIMUM_NODES : ProductLimit.CLUSTER_NODES);
        return 2 * perSite <= most
                ? Optional.empty()
                : Optional.of("Each site needs at least " + perSite + " hosts of " + cores + " cores: " + 2 * perSite
                        + " nodes in all, and one cluster supports " + most + ".");
    }
}
