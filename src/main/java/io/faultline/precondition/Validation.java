package io.faultline.precondition;

import io.faultline.fabric.HostId;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.host.Node;
import io.faultline.fabric.state.FabricState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The report of Test-Cluster: what hosts would be as nodes of one cluster, asked of the fabric as it is. Nothing in it
/// forbids anything; what New-Cluster and Add-ClusterNode refuse says [JoinPreconditions]. Tests have the names of the
/// real ones (`02_heartbeat_failover/validation tests`).
public final class Validation {
    /// One line of the report.
    ///
    /// @param note what was found
    /// @param fix  what would mend it; empty when nothing is wrong
    public record Row(Category category, String test, Result result, String note, String fix) {
        public Row withoutFix() {
            return new Row(category, test, result, note, "");
        }

        static Row success(Category category, String test, String note) {
            return new Row(category, test, Result.SUCCESS, note, "");
        }

        static Row warning(Category category, String test, String note, String fix) {
            return new Row(category, test, Result.WARNING, note, fix);
        }

        static Row failed(Category category, String test, String note, String fix) {
            return new Row(category, test, Result.FAILED, note, fix);
        }
    }

    public enum Category {
        CLUSTER("Cluster Configuration"),
        HYPER_V("Hyper-V Configuration"),
        NETWORK("Network"),
        STORAGE("Storage"),
        SPACES_DIRECT("Storage Spaces Direct"),
        SYSTEM("System Configuration");

        private final String label;

        Category(String label) {
            this.label = label;
        }

        /// The word that people and files read.
        @Override
        public String toString() {
            return label;
        }
    }

    public enum Result {
        SUCCESS("Success"),
        WARNING("Warning"),
        FAILED("Failed");

        private final String label;

        Result(String label) {
            this.label = label;
        }

        /// The word that people and files read.
        @Override
        public String toString() {
            return label;
        }
    }

    private Validation() {}

    public static List<String> categories() {
        return Arrays.stream(Category.values()).map(Category::toString).toList();
    }

    /// The name that a test has today, by one that it had in an older version.
    public static String testOf(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "validate disks" -> DiskValidation.POTENTIAL;
            case "validate processor manufacturers" -> HostValidation.MANUFACTURERS;
            case "validate operating system versions" -> HostValidation.VERSION;
            default -> name;
        };
    }

    /// When one of them is a node, all nodes of its cluster are asked with it.
    public static List<Row> of(FabricState state, List<HostId> named) {
        List<HostId> all = new ArrayList<>(named.stream().distinct().toList());
        for (HostId host : named) {
            Node node = state.host(host).node();
            if (node != null) {
                state.cluster(node.cluster()).nodes().stream()
                        .filter(other -> !all.contains(other))
                        .forEach(all::add);
            }
        }
        List<Host> hosts = all.stream().map(state::host).toList();
        return Stream.of(
                        ClusterValidation.of(state, all),
                        HostValidation.hyperV(hosts),
                        NetworkValidation.of(state, hosts),
                        DiskValidation.of(state, all),
                        SpacesDirectValidation.of(state, all),
                        HostValidation.system(hosts))
                .flatMap(List::stream)
                .toList();
    }

    /// "HV01", "HV01 and HV02", "HV01, HV02 and HV03"
    static String names(List<?> all) {
        List<String> names = all.stream().map(Object::toString).toList();
        return names.size() < 2
                ? String.join("", names)
                : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
    }
}
