package io.faultline.planning.result.hardware;

import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.ONE_CLUSTER;
import static io.faultline.advisor.ScenarioField.SHARED_STORAGE;

import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.design.Topology;
import io.faultline.planning.result.verdict.Phrases;
import java.util.Set;

/// The standard architecture of a design, with a short name such as `Cluster with Replica`.
///
/// @param article with a space after it; empty for a plural or an uncountable noun
/// @param noun as it stands within a sentence
public record ArchitectureName(StandardArchitecture type, String article, String noun) {

    public static ArchitectureName of(InfrastructureDesign design) {
        StandardArchitecture type = classify(design);
        boolean single = design.topology().primaryHosts() == 1;
        String backup = design.technologies().contains(Technology.BACKUP) ? " with backup" : "";
        boolean standalone = type == StandardArchitecture.STANDALONE
                || design.values().isNo(ONE_CLUSTER)
                || design.values().isNo(SHARED_STORAGE);
        String hosts = single ? "standalone host" : standalone ? "standalone hosts" : "hosts";
        String ofHosts = single ? "a " : "";
        return switch (type) {
            case STANDALONE -> new ArchitectureName(type, ofHosts, hosts + backup);
            case REPLICA_PAIR ->
                design.values().isStated(HOSTS) && design.hosts().size() == 2
                        ? new ArchitectureName(type, "a ", type.title() + backup)
                        : new ArchitectureName(type, ofHosts, hosts + " with Replica");
            case SHARED_STORAGE_CLUSTER -> new ArchitectureName(type, "a ", Phrases.lowerFirst(type.title()) + backup);
            case S2D_CLUSTER -> new ArchitectureName(type, "an ", type.title() + backup);
            case SITE_RECOVERY, STORAGE_REPLICA ->
                design.topology().clustered()
                        ? new ArchitectureName(type, "a ", "cluster with " + type.title())
                        : new ArchitectureName(type, ofHosts, hosts + " with " + type.title());
            case APPLICATION_REPLICATION -> new ArchitectureName(type, "", Phrases.lowerFirst(type.title()));
            case CLUSTER_WITH_REPLICA, CAMPUS_CLUSTER, STRETCH_CLUSTER ->
                new ArchitectureName(type, "a ", Phrases.lowerFirst(type.title()));
        };
    }

    public String text() {
        return Phrases.upperFirst(noun);
    }

    /// The most complex technology decides, also in a design whose sites are still to be joined or split.
    private static StandardArchitecture classify(InfrastructureDesign design) {
        Set<Technology> used = design.technologies();
        Topology topology = design.topology();
        if (used.contains(Technology.CAMPUS_CLUSTER)) {
            return StandardArchitecture.CAMPUS_CLUSTER;
        }
        if (used.contains(Technology.STRETCHED_CLUSTER)) {
            return StandardArchitecture.STRETCH_CLUSTER;
        }
        if (used.contains(Technology.STORAGE_REPLICA)) {
            return StandardArchitecture.STORAGE_REPLICA;
        }
        if (used.contains(Technology.HYPER_V_REPLICA)) {
            return topology.clustered()
                            && design.architecture().technologies().get(Need.UNPLANNED_HOST_FAILURE)
                                    != Technology.HYPER_V_REPLICA
                    ? StandardArchitecture.CLUSTER_WITH_REPLICA
                    : StandardArchitecture.REPLICA_PAIR;
        }
        if (used.contains(Technology.AZURE_SITE_RECOVERY)) {
            return StandardArchitecture.SITE_RECOVERY;
        }
        if (topology.stretched()) {
            return StandardArchitecture.STRETCH_CLUSTER;
        }
        if (used.contains(Technology.APPLICATION_AVAILABILITY)) {
            return StandardArchitecture.APPLICATION_REPLICATION;
        }
        if (!topology.clustered()) {
            return StandardArchitecture.STANDALONE;
        }
        return topology.storage() == StorageLayout.Kind.POOL
                ? StandardArchitecture.S2D_CLUSTER
                : StandardArchitecture.SHARED_STORAGE_CLUSTER;
    }
}
