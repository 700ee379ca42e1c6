package io.faultline.planning.design;

import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Which technology covers which requirement, before anything is sized.
///
/// @param technologies the technology for each need; a need without one is not covered
/// @param pooled       whether a cluster keeps its volumes on Storage Spaces Direct
/// @param exceptions   workloads that another technology covers, such as backup or application-level replication
/// @param uncovered    workloads for which the design has no technology, although it covers the need for others
public record Architecture(
        Map<Need, Technology> technologies,
        boolean pooled,
        Map<WorkloadNeed, Technology> exceptions,
        Set<WorkloadNeed> uncovered) {

    /// One need of one workload.
    ///
    /// @param group index into [InfrastructureDesign#groups()]
    public record WorkloadNeed(int group, Need need) {}

    public Architecture {
        Map<Need, Technology> ordered = new EnumMap<>(Need.class);
        ordered.putAll(technologies);
        technologies = Collections.unmodifiableMap(ordered);
        exceptions = Collections.unmodifiableMap(new LinkedHashMap<>(exceptions));
        uncovered = Collections.unmodifiableSet(new LinkedHashSet<>(uncovered));
    }

    public Architecture(Map<Need, Technology> technologies, boolean pooled) {
        this(technologies, pooled, Map.of(), Set.of());
    }

    public Optional<Technology> technology(int group, Need need) {
        WorkloadNeed key = new WorkloadNeed(group, need);
        return Optional.ofNullable(technologies.get(need))
                .filter(_ -> !uncovered.contains(key))
                .map(usual -> exceptions.getOrDefault(key, usual));
    }

    public Architecture without(Need need) {
        Map<Need, Technology> rest = new LinkedHashMap<>(technologies);
        rest.remove(need);
        return new Architecture(rest, pooled, exceptions, uncovered);
    }

    public Architecture without(Collection<WorkloadNeed> more) {
        Set<WorkloadNeed> all = new LinkedHashSet<>(uncovered);
        all.addAll(more);
        return new Architecture(technologies, pooled, exceptions, all);
    }

    public Architecture withExceptions(Map<WorkloadNeed, Technology> more) {
        Map<WorkloadNeed, Technology> all = new LinkedHashMap<>(exceptions);
        all.putAll(more);
        return new Architecture(technologies, pooled, all, uncovered);
    }
}
