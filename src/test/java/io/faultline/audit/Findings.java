package io.faultline.audit;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// Counts how often each check applied, and collects its violations. Thread-safe.
public final class Findings {
    private final Map<String, Integer> applied = new TreeMap<>();
    private final Map<String, List<String>> violations = new TreeMap<>();

    /// Records the checks of one customer or design.
    record Scope(Findings findings, String subject) {
        void require(String check, boolean holds, Object... evidence) {
            findings.record(check, holds ? "" : subject + " " + List.of(evidence));
        }

        /// Requires a capacity, apart from rounding.
        void atLeast(String check, double actual, double required) {
            require(
                    check,
                    actual >= required * (1 - 1e-4),
                    String.format(Locale.ROOT, "%.5g is less than %.5g", actual, required));
        }

        Scope about(String part) {
            return new Scope(findings, subject + ", " + part);
        }
    }

    private synchronized void record(String check, String violation) {
        applied.merge(check, 1, Integer::sum);
        if (!violation.isEmpty()) {
            violations.computeIfAbsent(check, _ -> new ArrayList<>()).add(violation);
        }
    }

    public synchronized Map<String, Integer> applied() {
        return new TreeMap<>(applied);
    }

    /// Returns the violations by the name of their check.
    public synchronized Map<String, List<String>> violations() {
        return Collections.unmodifiableMap(new TreeMap<>(violations));
    }
}
