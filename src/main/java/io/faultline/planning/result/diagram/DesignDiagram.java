package io.faultline.planning.result.diagram;

import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.result.DesignResult;
import java.util.List;
import java.util.Optional;

/// The sites, hosts, storage, witness and links of a design, from which cards and records draw it.
///
/// @param sites the primary site first
/// @param witness its type; empty without one
/// @param stretched whether one cluster spans the primary and the second site
/// @param localReplicas whether the hosts of the primary site replicate to each other
public record DesignDiagram(List<Site> sites, String witness, boolean stretched, boolean localReplicas) {

    /// What a site is for.
    public enum Role {
        PRIMARY("Primary site"),
        SECOND("Second site"),
        AZURE("Azure"),
        BACKUP("Off-site");

        private final String title;

        Role(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    /// One site.
    ///
    /// @param hosts empty for Azure and for backups
    /// @param transport how data reaches it, in one word such as `Async`; empty for the primary site
    /// @param link the technologies and the bandwidth of that connection
    /// @param layers from top to bottom: VMs, hosts, storage
    public record Site(
            Role role, String name, Optional<Hosts> hosts, String transport, String link, List<DiagramLayer> layers) {}

    /// The hosts of a site and the storage of their VMs.
    ///
    /// @param text such as `3 hosts (assumed)`
    public record Hosts(int count, String text, StorageLayout.Kind storage) {

        public boolean hasArray() {
            return storage.isArray();
        }

        public boolean hasPool() {
            return storage == StorageLayout.Kind.POOL;
        }

        public String storageTitle() {
            return storage.title();
        }

        public String storageCaption() {
            return switch (storage) {
                case POOL -> "S2D";
                case SAN -> "SAN";
                case LOCAL_DISKS, FILE_SHARE -> storage.title();
            };
        }
    }

    public static DesignDiagram of(DesignResult result) {
        return new DiagramBuilder(result).build();
    }
}
