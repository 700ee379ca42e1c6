package io.faultline.lab.incident;

import java.util.Locale;

/// The technology of a cause. [#ALL] is the topic of the series that draw from every technology.
public enum IncidentTopic {
    ALL("All topics"),
    LIVE_MIGRATION("Live Migration"),
    FAILOVER_CLUSTERING("Failover Clustering"),
    STORAGE_SPACES_DIRECT("Storage Spaces Direct"),
    HYPER_V_REPLICA("Hyper-V Replica"),
    STORAGE_LIVE_MIGRATION("Storage Live Migration and CSVs");

    private final String label;

    IncidentTopic(String label) {
        this.label = label;
    }

    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String label() {
        return label;
    }

    public boolean includes(IncidentTopic other) {
        return this == ALL || this == other;
    }
}
