package io.faultline.planning.design.host;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Hands out names for new hosts that differ from those of existing ones, with or without their DNS suffix.
public final class HostNames {

    private final Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    public HostNames(Stream<String> existing) {
        existing.forEach(name -> taken.add(name.contains(".") ? name.substring(0, name.indexOf('.')) : name));
    }

    /// Returns `HV03` for `HV` and index 2, or the next higher name that is free.
    public String take(String prefix, int index) {
        int free = index;
        while (!taken.add(numbered(prefix, free))) {
            free++;
        }
        return numbered(prefix, free);
    }

    public static String numbered(String prefix, int index) {
        return prefix + (index < 9 ? "0" : "") + (index + 1);
    }
}
