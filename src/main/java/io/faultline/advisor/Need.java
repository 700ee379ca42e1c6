package io.faultline.advisor;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// What somebody wants to survive, or to do without interruption: the left column of the founding table, and what came
/// later.
public enum Need {
    PLANNED_HOST_MAINTENANCE("plannedHostMaintenance", "Planned host maintenance"),
    UNPLANNED_HOST_FAILURE("unplannedHostFailure", "Unplanned host failure"),
    SITE_DISASTER("siteDisaster", "Site disaster"),
    NO_EXTERNAL_SAN("noExternalSan", "No external SAN"),
    STORAGE_MOVE_WITHOUT_DOWNTIME("storageMoveWithoutDowntime", "Storage move without downtime"),
    PLANNED_SITE_MOVE("plannedSiteMove", "Planned move of a site");

    private final String key;
    private final String title;

    Need(String key, String title) {
        this.key = key;
        this.title = title;
    }

    /// As it is written in a scenario file.
    public String key() {
        return key;
    }

    /// Returns the name that pages and new rules use. Released rules keep [#title].
    public String displayName() {
        return this == SITE_DISASTER ? "Site failure" : title;
    }

    public String title() {
        return title;
    }

    public static Optional<Need> of(String key) {
        return Arrays.stream(values()).filter(need -> need.key.equals(key)).findFirst();
    }

    public static List<String> keys() {
        return Arrays.stream(values()).map(Need::key).toList();
    }

    /// Returns whether a group of VMs can be left out of it. All VMs share the storage of a design.
    public boolean allowsExemption() {
        return this != NO_EXTERNAL_SAN;
    }
}
