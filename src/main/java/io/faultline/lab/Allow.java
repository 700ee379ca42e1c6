package io.faultline.lab;

import io.faultline.console.Shell;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// What a lab allows to be typed, and to be seen.
///
/// @param modules of FailoverClusters and Hyper-V, those whose cmdlets are allowed; all when none is named
/// @param deny    cmdlets that are not
/// @param map     the map and all else that knows more than an administrator would: causes, timeline, advice
/// @param why     told to whoever tries
/// @param windowsOnly whether the console and the logs omit the simulator's diagnosis, and `Repair-Fault` repairs
///     only one named part
public record Allow(List<String> modules, List<String> deny, boolean map, String why, boolean windowsOnly) {
    public static final List<String> MODULES = List.of("FailoverClusters", "Hyper-V");
    public static final Allow ALL = new Allow(List.of(), List.of(), true, "", false);
    public static final Allow INCIDENT = new Allow(List.of(), List.of(), false, "", true);

    public Allow {
        modules = List.copyOf(modules);
        deny = List.copyOf(deny);
        map = map && !windowsOnly;
    }

    /// The cmdlet in a line that is not allowed.
    public Optional<String> refused(String line) {
        if (deny.isEmpty() && modules.isEmpty()) {
            return Optional.empty();
        }
        return Arrays.stream(line.split("[\\s|;(){}]+", -1))
                .filter(this::isRefused)
                .findFirst();
    }

    private boolean isRefused(String word) {
        boolean denied = deny.stream().anyMatch(word::equalsIgnoreCase);
        return denied
                || (!modules.isEmpty()
                        && Shell.module(word)
                                .filter(MODULES::contains)
                                .filter(module -> !modules.contains(module))
                                .isPresent());
    }
}
