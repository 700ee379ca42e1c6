package io.faultline.advisor;

import java.util.Comparator;
import java.util.List;

/// How dear a whole design is, as a class: prices change by country and by year. The classes are chosen.
///
/// @param reasons the dearest first
public record Cost(List<Reason> reasons) {

    /// @param kind  what is paid for: licences, storage, hosts, a second site, Azure
    /// @param grade 1, low, to 5
    public record Reason(String kind, int grade, String text) {}

    public Cost {
        reasons = reasons.stream()
                .sorted(Comparator.comparing(Reason::grade).reversed().thenComparing(Reason::kind))
                .toList();
    }

    /// That of the dearest part: 1, low, to 5.
    public int grade() {
        return reasons.stream().mapToInt(Reason::grade).max().orElse(1);
    }

    public int sum() {
        return reasons.stream().mapToInt(Reason::grade).sum();
    }
}
