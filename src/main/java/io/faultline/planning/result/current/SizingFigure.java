package io.faultline.planning.result.current;

import java.util.Optional;

/// One calculated answer about an environment, such as its N+1 headroom.
///
/// @param value  with its unit; empty if the inventory and the scenario lack what it needs
/// @param text   how it was calculated, or what is missing
/// @param rule   the ID of the rule that `text` quotes; may be empty
/// @param weak   whether a design rule fails it
public record SizingFigure(Kind kind, Optional<String> value, String text, String rule, boolean weak) {

    public SizingFigure(Kind kind, Optional<String> value, String text, boolean weak) {
        this(kind, value, text, "", weak);
    }

    public enum Kind {
        QUORUM("Quorum"),
        MEMORY("N+1 headroom"),
        POOL_RAW("S2D raw capacity needed"),
        POOL_DRIVES("S2D drives needed"),
        POOL_USABLE("S2D usable capacity"),
        BANDWIDTH("Replication bandwidth"),
        PROCESSORS("N+1 processors"),
        LICENSES("Cores to license");

        private final String title;

        Kind(String title) {
            this.title = title;
        }
    }

    /// Returns the text with the ID of its rule.
    public String detail() {
        return text + (rule.isEmpty() ? "" : " (" + rule + ")");
    }

    public String topic() {
        return kind.title;
    }

    public boolean isAboutPool() {
        return kind == Kind.POOL_RAW || kind == Kind.POOL_DRIVES || kind == Kind.POOL_USABLE;
    }
}
