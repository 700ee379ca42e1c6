package io.faultline.assessment;

/// What a design is the best one for.
public enum DesignAim {
    LEAST_COST("Least cost"),
    BEST_RECOVERY("Best recovery"),
    LEAST_CHANGE("Least change");

    private final String title;

    DesignAim(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }
}
