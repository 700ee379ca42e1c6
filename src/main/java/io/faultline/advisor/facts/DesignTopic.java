package io.faultline.advisor.facts;

/// The subject of a design rule. The planner applies remedies in this order: structure first, then what is sized on it.
public enum DesignTopic {
    PLATFORM("Platform"),
    POLICY("Policy"),
    CPU_CAPACITY("CPU capacity"),
    MEMORY("Memory"),
    STORAGE("Storage"),
    QUORUM("Quorum"),
    CPU_COMPATIBILITY("CPU compatibility"),
    LIVE_MIGRATION("Live migration"),
    REPLICATION("Replication"),
    BACKUP("Backup"),
    RPO("RPO"),
    RTO("RTO"),
    LIFECYCLE("Support and licensing"),
    OTHER("Other");

    private final String title;

    DesignTopic(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }
}
