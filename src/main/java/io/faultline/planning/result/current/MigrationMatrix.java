package io.faultline.planning.result.current;

import io.faultline.advisor.Processor;
import io.faultline.fabric.CpuVendor;
import io.faultline.processor.CpuCompatibility;
import io.faultline.units.Plural;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Which hosts can live migrate VMs to which, as far as their processors decide it. Hosts of one processor generation
/// form a group.
public record MigrationMatrix(List<ProcessorGroup> groups) {

    /// The hosts that have the same processor generation.
    ///
    /// @param processor empty if not even the vendor is known
    /// @param hosts     empty if the scenario lists the processor, but not which hosts have it
    public record ProcessorGroup(Optional<Processor> processor, List<String> hosts) {

        public String title() {
            String name = processor
                    .map(one -> one.known().isPresent() ? one.words() : one.maker() + ", generation unknown")
                    .orElse("Processor unknown");
            return hosts.isEmpty() ? name : name + " (" + Plural.grouped(hosts.size(), "host") + ")";
        }

        public String hostNames() {
            return hosts.isEmpty() ? "The inventory does not say which hosts have it." : String.join(", ", hosts);
        }
    }

    /// Whether a running VM that was started on one group can move to another.
    public enum Compatibility {
        ALWAYS("Yes"),
        WITH_COMPATIBILITY_MODE("Only in compatibility mode"),
        NEVER("No: different vendor"),
        UNKNOWN_WITHOUT_MODE("Unknown without compatibility mode"),
        UNKNOWN("Unknown"),
        SAME_HOST("No other host");

        private final String title;

        Compatibility(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    /// Orders the groups by vendor, the oldest generation first.
    public MigrationMatrix {
        groups = groups.stream()
                .sorted(Comparator.comparingInt(
                        group -> group.processor().map(MigrationMatrix::rank).orElse(Integer.MAX_VALUE)))
                .toList();
    }

    private static int rank(Processor processor) {
        int generation = CpuCompatibility.generations(processor.maker()).indexOf(processor.generation());
        return (processor.maker() == CpuVendor.INTEL ? 0 : 1_000) + (generation < 0 ? 999 : generation);
    }

    public Compatibility compatibility(ProcessorGroup from, ProcessorGroup to) {
        if (from.equals(to) && from.hosts().size() == 1) {
            return Compatibility.SAME_HOST;
        }
        if (from.processor().isEmpty() || to.processor().isEmpty()) {
            return Compatibility.UNKNOWN;
        }
        Processor source = from.processor().get();
        Processor destination = to.processor().get();
        if (source.maker() != destination.maker()) {
            return Compatibility.NEVER;
        }
        return source.known()
                .flatMap(cpu -> destination.known().map(other -> CpuCompatibility.way(cpu, other)))
                .map(way -> switch (way) {
                    case LIVE -> Compatibility.ALWAYS;
                    case WITH_MODE -> Compatibility.WITH_COMPATIBILITY_MODE;
                    case COLD -> Compatibility.NEVER;
                })
                .orElse(Compatibility.UNKNOWN_WITHOUT_MODE);
    }

    /// Returns the hosts whose VMs reach some other host only in compatibility mode.
    public Set<String> hostsThatNeedMode() {
        return groups.stream()
                .filter(from -> groups.stream()
                        .anyMatch(to -> compatibility(from, to) == Compatibility.WITH_COMPATIBILITY_MODE))
                .flatMap(from -> from.hosts().stream())
                .collect(Collectors.toSet());
    }

    /// Returns the headings of [#rows()]: the source, each destination, and the hosts of the source.
    public List<String> columns() {
        return line("From", groups.stream().map(group -> "To " + group.title()), "Hosts");
    }

    /// Returns one row of plain text for each group.
    public List<List<String>> rows() {
        return groups.stream()
                .map(from -> line(
                        from.title(),
                        groups.stream().map(to -> compatibility(from, to).title()),
                        from.hostNames()))
                .toList();
    }

    private static List<String> line(String first, Stream<String> middle, String last) {
        return Stream.concat(Stream.concat(Stream.of(first), middle), Stream.of(last))
                .toList();
    }
}
