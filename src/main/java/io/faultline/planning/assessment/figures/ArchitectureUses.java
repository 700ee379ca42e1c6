package io.faultline.planning.assessment.figures;

import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.advisor.facts.ArchitectureFact.ArchitectureUse;
import io.faultline.planning.assessment.check.Requirement;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.design.Topology;
import io.faultline.planning.result.hardware.ArchitectureName;
import java.util.function.Predicate;

/// Lists the architectures that a design contains, each with the requirements that rely on it.
final class ArchitectureUses {

    private ArchitectureUses() {}

    static void addTo(DesignFigures figures) {
        InfrastructureDesign design = figures.context.design;
        Topology topology = design.topology();
        if (ArchitectureName.of(design).type() == StandardArchitecture.STANDALONE) {
            add(figures, StandardArchitecture.STANDALONE, _ -> true);
        }
        if (topology.clustered() && topology.storage() != StorageLayout.Kind.LOCAL_DISKS) {
            add(
                    figures,
                    figures.context.isPooled()
                            ? StandardArchitecture.S2D_CLUSTER
                            : StandardArchitecture.SHARED_STORAGE_CLUSTER,
                    requirement -> requirement.usesCluster(topology));
        }
        boolean campus = topology.campus() || design.technologies().contains(Technology.CAMPUS_CLUSTER);
        if (topology.stretched() || figures.context.any(Requirement::spansSites)) {
            add(
                    figures,
                    campus ? StandardArchitecture.CAMPUS_CLUSTER : StandardArchitecture.STRETCH_CLUSTER,
                    Requirement::spansSites);
        }
        boolean failsOver = topology.clustered()
                && design.architecture().technologies().get(Need.UNPLANNED_HOST_FAILURE) != Technology.HYPER_V_REPLICA;
        addIfUsed(
                figures,
                failsOver ? StandardArchitecture.CLUSTER_WITH_REPLICA : StandardArchitecture.REPLICA_PAIR,
                Technology.HYPER_V_REPLICA);
        addIfUsed(figures, StandardArchitecture.SITE_RECOVERY, Technology.AZURE_SITE_RECOVERY);
        addIfUsed(figures, StandardArchitecture.STORAGE_REPLICA, Technology.STORAGE_REPLICA);
        addIfUsed(figures, StandardArchitecture.APPLICATION_REPLICATION, Technology.APPLICATION_AVAILABILITY);
    }

    private static void addIfUsed(DesignFigures figures, StandardArchitecture type, Technology technology) {
        if (figures.context.design.technologies().contains(technology)) {
            add(figures, type, requirement -> requirement.uses(technology));
        }
    }

    private static void add(DesignFigures figures, StandardArchitecture type, Predicate<Requirement> scope) {
        figures.add(new ArchitectureUse(type.title()), scope);
    }
}
