package io.faultline.lab.incident;

import java.util.Locale;

/// The difficulty of an incident: one cause, or two behind one ticket.
public enum IncidentLevel {
    STANDARD("Standard"),
    HARD("Hard");

    private final String label;

    IncidentLevel(String label) {
        this.label = label;
    }

    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String label() {
        return label;
    }
}
