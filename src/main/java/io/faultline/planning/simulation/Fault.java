package io.faultline.planning.simulation;

import java.util.List;

/// Something that can happen to a fabric.
///
/// @param name  short, for the head of a table: `HV01`
/// @param story as a sentence: `HV01 loses power`
/// @param lines that make it happen
/// @param redundancy how to remove it as a single point of failure; may be empty
public record Fault(String name, String story, Kind kind, List<String> lines, String redundancy) {

    public enum Kind {
        /// A part is lost.
        PART,
        /// A whole site is.
        SITE,
        /// Nothing is lost, but a host is away for a while: it can only come first.
        PATCH
    }

    public Fault {
        lines = List.copyOf(lines);
    }

    Fault(String name, String story, Kind kind, List<String> lines) {
        this(name, story, kind, lines, "");
    }

    Fault withRedundancy(String remedy) {
        return new Fault(name, story, kind, lines, remedy);
    }
}
