package io.faultline.planning.status;

import io.faultline.advisor.Need;
import java.util.List;
import java.util.Optional;

/// A row of a [ResilienceStatus], in the order in which they are shown.
public enum ResilienceTopic {
    HOST_MAINTENANCE("hostMaintenance", "Host maintenance"),
    HOST_FAILURE("hostFailure", "Host failure"),
    STORAGE_FAILURE("storageFailure", "Storage failure"),
    STORAGE_MOVE("storageMove", "Storage move"),
    SITE_FAILURE("siteFailure", "Site failure"),
    PROCESSORS("processors", "CPU compatibility"),
    QUORUM("quorum", "Quorum");

    /// The topics that can be simulated, the most important first.
    public static final List<ResilienceTopic> SITUATIONS =
            List.of(HOST_FAILURE, HOST_MAINTENANCE, STORAGE_FAILURE, SITE_FAILURE, STORAGE_MOVE);

    private final String key;
    private final String title;

    ResilienceTopic(String key, String title) {
        this.key = key;
        this.title = title;
    }

    /// Returns its name in the `@affects` annotation of a rule.
    public String key() {
        return key;
    }

    public String title() {
        return title;
    }

    /// Returns the requirement that a design must meet to cover it; empty if every design is checked for it.
    public Optional<Need> need() {
        return Optional.ofNullable(
                switch (this) {
                    case HOST_MAINTENANCE -> Need.PLANNED_HOST_MAINTENANCE;
                    case HOST_FAILURE -> Need.UNPLANNED_HOST_FAILURE;
                    case STORAGE_FAILURE -> Need.NO_EXTERNAL_SAN;
                    case STORAGE_MOVE -> Need.STORAGE_MOVE_WITHOUT_DOWNTIME;
                    case SITE_FAILURE -> Need.SITE_DISASTER;
                    case PROCESSORS, QUORUM -> null;
                });
    }

    /// Returns the word for a verdict on this topic.
    public String label(ResilienceVerdict verdict) {
        return switch (verdict) {
            case NOT_APPLICABLE -> "Not applicable";
            case COVERED -> this == PROCESSORS ? "Compatible" : this == QUORUM ? "Met" : "Covered";
            case PARTLY_COVERED -> "Partly covered";
            case UNKNOWN -> "Unknown";
            case AT_RISK -> "At risk";
            case NOT_COVERED -> this == PROCESSORS ? "Not compatible" : this == QUORUM ? "Not met" : "Not covered";
        };
    }
}
