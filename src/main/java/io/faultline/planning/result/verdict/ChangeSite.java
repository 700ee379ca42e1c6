package io.faultline.planning.result.verdict;

/// Where a required change is made.
public enum ChangeSite {
    PRIMARY("Primary site"),
    SECOND("Second site"),
    BOTH("Both sites");

    private final String title;

    ChangeSite(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }
}
