package io.faultline.advisor.facts;

import io.faultline.advisor.Told;
import io.faultline.advisor.figure.Figure;

/// The replication of whole volumes to the second site.
///
/// Present with Storage Replica or a stretch cluster, unless the scenario says that the volumes are replicated.
public record VolumeReplication(
        @Figure("Volumes replicated") Told configured,
        @Figure("Volumes") int volumes,

        @Figure(value = "Size of the volumes", optional = true, storage = true)
        long dataBytes)
        implements DesignFact {}
