package io.faultline.planning.result;

import java.util.List;

/// What a design is the best one for.
public enum DesignAim {
    LEAST_COST("Least cost"),
    BEST_RECOVERY("Best recovery"),
    LEAST_CHANGE("Least change"),
    FEWEST_HOSTS("Fewest hosts"),
    SMALLER_HOSTS("Smaller hosts"),
    SMALLEST_HOSTS("Smallest hosts"),
    MATCHING_HOSTS("Matching hosts"),

    OTHER_STORAGE("Other storage"),
    AS_SPECIFIED("As specified");

    /// The aims by which plans are ranked. The others tell the configurations for a target apart.
    public static final List<DesignAim> RANKED = List.of(LEAST_COST, BEST_RECOVERY, LEAST_CHANGE);

    private final String title;

    DesignAim(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }
}
