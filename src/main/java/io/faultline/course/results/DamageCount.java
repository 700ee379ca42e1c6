package io.faultline.course.results;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// How many submissions have one kind of damage.
public record DamageCount(DamageKind kind, int submissions) {

    /// Adds up the counts of each kind, and returns the most common first.
    static List<DamageCount> merge(Stream<DamageCount> counts) {
        return counts
                .collect(Collectors.groupingBy(
                        DamageCount::kind, LinkedHashMap::new, Collectors.summingInt(DamageCount::submissions)))
                .entrySet()
                .stream()
                .map(entry -> new DamageCount(entry.getKey(), entry.getValue()))
                .sorted(Comparator.comparingInt(DamageCount::submissions).reversed())
                .toList();
    }
}
