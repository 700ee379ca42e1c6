package io.faultline.planning.environment;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Hands out names that a blueprint accepts and the console can address, each once, ignoring case.
final class UniqueNames {

    private static final int LONGEST = 64;

    /// Wildcards, the separator of replica names, and what a file name cannot contain.
    private static final Pattern RESERVED = Pattern.compile("[*?\\[\\]`@\\\\/:\"<>|]");

    private static final Pattern SPACE = Pattern.compile("[\\p{Z}\\p{Cc}\\p{Cs}\\x{FEFF}\\x{FFFE}\\x{FFFF}]+");

    /// The last number that was tried for each name.
    private final Map<String, Integer> taken = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private final Map<String, String> byKey = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final String fallback;
    private final boolean computer;

    private UniqueNames(String fallback, boolean computer) {
        this.fallback = fallback;
        this.computer = computer;
    }

    /// For VMs, volumes and sites. A second `web` becomes `web (2)`.
    static UniqueNames ofLabels(String fallback) {
        return new UniqueNames(fallback, false);
    }

    /// For hosts and clusters, whose names have no spaces. A second `hv` becomes `hv-2`.
    static UniqueNames ofComputers(String fallback) {
        UniqueNames names = new UniqueNames(fallback, true);
        names.take("Azure"); // reserved in a blueprint that replicates to Azure
        return names;
    }

    /// Returns the name that was taken for the same key before, or takes one.
    String takeOnce(String key, String wanted) {
        return byKey.computeIfAbsent(key, _ -> take(wanted));
    }

    String take(String wanted) {
        String clean =
                RESERVED.matcher(SPACE.matcher(wanted).replaceAll(" ").strip()).replaceAll("_");
        clean = computer ? clean.replaceAll("[^\\p{L}\\p{N}._-]+", "-").replaceAll("^[-.]+", "") : clean;
        String base = shorten(clean.isEmpty() ? fallback : clean, LONGEST);
        String name = base;
        while (taken.containsKey(name)) {
            int number = taken.merge(base, 1, Integer::sum);
            String suffix = computer ? "-" + number : " (" + number + ")";
            name = shorten(base, LONGEST - suffix.length()) + suffix;
        }
        taken.put(name, 1);
        return name;
    }

    private static String shorten(String name, int length) {
        if (name.length() <= length) {
            return name;
        }
        return name.substring(0, Character.isHighSurrogate(name.charAt(length - 1)) ? length - 1 : length)
                .strip();
    }
}
