package io.faultline.advisor;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// What a design can lack and somebody can get. Prices change by country and by year; so `cost` is a class from 0, a
/// setting, to 4, another site or a no to Azure that becomes a yes; the classes are chosen.
public enum Piece {
    SETTING("settings", 0, "settings"),
    WITNESS("witness", 0, "witness"),
    MEMORY("memory", 1, "memory"),
    VOLUME("volume", 1, "volumes"),
    DRIVES("drives", 2, "drives"),
    NETWORK("network", 2, "host network"),
    LINE("line", 2, "WAN bandwidth"),
    WINDOWS("windows", 2, "Windows Server upgrade"),
    HOSTS("hosts", 3, "hosts"),
    SHARED_STORAGE("sharedStorage", 3, "shared storage"),
    DATACENTER("datacenterEdition", 3, "Datacenter edition"),
    OTHER("other", 3, "other"),
    PROCESSORS("processors", 4, "processors"),
    AZURE("azure", 4, "Azure"),
    SECOND_SITE("secondSite", 4, "second site");

    private final String key;
    private final int cost;
    private final String title;

    Piece(String key, int cost, String title) {
        this.title = title;
        this.key = key;
        this.cost = cost;
    }

    /// As it is written in a scenario file.
    public String key() {
        return key;
    }

    public String title() {
        return title;
    }

    public int cost() {
        return cost;
    }

    /// Whoever can build the rest has it, too.
    public boolean isFree() {
        return cost == 0;
    }

    public static Optional<Piece> of(String key) {
        return Arrays.stream(values()).filter(piece -> piece.key.equals(key)).findFirst();
    }

    public static List<String> keys() {
        return Arrays.stream(values()).map(Piece::key).toList();
    }
}
