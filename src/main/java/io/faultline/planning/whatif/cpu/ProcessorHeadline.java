package io.faultline.planning.whatif.cpu;

import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.whatif.cpu.ProcessorMatrix.Cell;
import io.faultline.planning.whatif.cpu.ProcessorMatrix.Outcome;
import io.faultline.source.Problem;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/// Puts the decided matrix into one sentence.
final class ProcessorHeadline {

    private final ProcessorCase entered;
    private final ProcessorMatrix matrix;
    private final ClusterFit fit;
    private final String cost;
    private final boolean minimumSet;
    /// The directions between different processors of one vendor.
    private final List<Cell> withinVendor;

    ProcessorHeadline(ProcessorCase entered, ProcessorMatrix matrix, ClusterFit fit, List<ModeCost> costs) {
        this.entered = entered;
        this.matrix = matrix;
        this.fit = fit;
        List<String> clauses = costs.stream().map(ModeCost::clause).distinct().toList();
        cost = clauses.size() == 1 ? clauses.getFirst() : "";
        minimumSet = costs.stream().anyMatch(each -> each.kind() == ModeCost.Kind.MINIMUM);
        withinVendor = matrix.cells().stream()
                .filter(cell -> !cell.from().equals(cell.to())
                        && cell.from().vendor() == cell.to().vendor())
                .toList();
    }

    String write() {
        return matrix.processors().size() > 1 && !entered.unreadable().isEmpty()
                ? answer() + " Left out: "
                        + entered.unreadable().stream().map(Problem::message).collect(Collectors.joining(" "))
                : answer();
    }

    private String answer() {
        List<HostProcessor> processors = matrix.processors();
        if (processors.size() == 1 && !entered.unreadable().isEmpty()) {
            Problem first = entered.unreadable().getFirst();
            return first.message() + " " + first.maybe();
        }
        if (!entered.processorsEntered()) {
            return ofOneVendor("processors of one vendor", matrix.cells().getFirst(), otherVendor());
        }
        if (processors.size() == 1) {
            return single(matrix.cells().getFirst());
        }
        if (processors.size() == 2 && matrix.has(Outcome.SHUT_DOWN)) {
            return "Live migration never works between " + withVendor(processors.getFirst()) + " and "
                    + withVendor(processors.getLast()) + ", even in compatibility mode"
                    + (entered.clustered() && fit == ClusterFit.NO
                            ? "; offline moves and failover work, but use separate clusters."
                            : ": move VMs while off.");
        }
        return several();
    }

    private String single(Cell cell) {
        HostProcessor processor = cell.from();
        if (cell.outcome() != Outcome.LIVE) {
            return ofOneVendor(processor.label() + " processors", cell, "");
        }
        return "Live migration works between " + processor.label()
                + " hosts without compatibility mode; if it fails, match BIOS settings, microcode and Windows updates.";
    }

    /// Describes processors whose generations are not entered.
    private String ofOneVendor(String processors, Cell cell, String otherVendor) {
        return switch (cell.outcome()) {
            case LIVE_BECAUSE_OF_MODE ->
                "With compatibility mode, VMs live-migrate between all " + processors + withEffect();
            case MAY_NEED_MODE ->
                "Between " + processors
                        + ", live migration needs compatibility mode only from a newer generation to an older one"
                        + otherVendor + ".";
            case LIVE, NEEDS_MODE, SHUT_DOWN, UNKNOWN ->
                "Between " + processors + ": "
                        + Phrases.lowerFirst(cell.outcome().label()) + ".";
        };
    }

    private String several() {
        String hosts = hosts();
        String other = otherVendor();
        if (withinVendor.isEmpty() || withinVendor.stream().anyMatch(cell -> cell.outcome() == Outcome.SHUT_DOWN)) {
            long live = matrix.cells().stream()
                    .filter(cell -> cell.outcome().isLive())
                    .count();
            return "Live migration works in " + live + " of " + matrix.cells().size() + " directions.";
        }
        if (withinVendor.stream().allMatch(cell -> cell.outcome() == Outcome.LIVE)) {
            return "Live migration works both ways between " + hosts + " without compatibility mode"
                    + (other.isEmpty()
                            ? sharing(", also in one cluster") + ", if BIOS settings and microcode match"
                            : other)
                    + ".";
        }
        if (withinVendor.stream().allMatch(cell -> cell.outcome().isLive())) {
            return other.isEmpty()
                    ? "With compatibility mode and matching firmware, live migration works both ways between " + hosts
                            + withCost()
                    : "With compatibility mode, live migration works both ways between " + hosts + other + ".";
        }
        String ending = other.isEmpty() ? sharing("; with the mode, they can share a cluster") + "." : other + ".";
        if (withinVendor.stream().anyMatch(cell -> cell.outcome() == Outcome.MAY_NEED_MODE)) {
            return "Live migration between " + hosts + " works with compatibility mode"
                    + (other.isEmpty()
                            ? sharing(", also in one cluster") + "; without it, at most from the older to the newer."
                            : other + ".");
        }
        if (withinVendor.stream().anyMatch(cell -> needsMode(cell) && needsMode(reverse(cell)))) {
            return withinVendor.size() == 2
                    ? "Live migration between " + hosts + " needs compatibility mode in both directions" + ending
                    : "Live migration needs compatibility mode in "
                            + withinVendor.stream()
                                    .filter(ProcessorHeadline::needsMode)
                                    .count() + " of " + withinVendor.size() + " directions between " + hosts + ending;
        }
        return oneWay(other.isEmpty() ? " and" : ",") + ending;
    }

    /// Starts with the direction in which two processors were entered.
    private String oneWay(String separator) {
        Cell first = withinVendor.getFirst();
        if (withinVendor.size() == 2 && needsMode(first)) {
            return "Live migration needs compatibility mode from " + direction(first) + separator
                    + " works without it in the other direction";
        }
        return "Live migration works from " + (withinVendor.size() == 2 ? direction(first) : olderToNewer()) + separator
                + " needs compatibility mode in the other direction";
    }

    private String olderToNewer() {
        List<HostProcessor> oldestFirst = compared().stream()
                .sorted(Comparator.comparingLong(each -> matrix.row(each).stream()
                        .filter(ProcessorHeadline::needsMode)
                        .count()))
                .toList();
        boolean ordered = oldestFirst.size() == 3
                && withinVendor.stream().filter(ProcessorHeadline::needsMode).count() == 3;
        return ordered
                ? oldestFirst.stream().map(HostProcessor::label).collect(Collectors.joining(" to "))
                : "older to newer generations";
    }

    private List<HostProcessor> compared() {
        return withinVendor.stream().map(Cell::from).distinct().toList();
    }

    private String hosts() {
        List<HostProcessor> compared = compared();
        if (compared.size() == 2) {
            return Phrases.list(compared.stream().map(HostProcessor::label).toList());
        }
        return entered.vendors().size() == 1 ? "these " + compared.size() + " processors" : "processors of one vendor";
    }

    private String otherVendor() {
        return matrix.has(Outcome.SHUT_DOWN) ? ", and never works between Intel and AMD" : "";
    }

    private String sharing(String clause) {
        return entered.clustered() && (fit == ClusterFit.YES || fit == ClusterFit.WITH_MODE) ? clause : "";
    }

    /// Without models, the question is what the mode costs.
    private String withEffect() {
        return cost.isEmpty()
                ? "."
                : "; " + cost
                        + (minimumSet
                                ? ", which slows encryption but few other workloads."
                                : ", but before 2025 it slows encryption.");
    }

    private String withCost() {
        return cost.isEmpty() ? "." : "; " + cost + ".";
    }

    private Cell reverse(Cell cell) {
        return matrix.cell(cell.to(), cell.from());
    }

    private static boolean needsMode(Cell cell) {
        return cell.outcome() == Outcome.NEEDS_MODE;
    }

    private static String direction(Cell cell) {
        return cell.from().label() + " to " + cell.to().label();
    }

    private static String withVendor(HostProcessor processor) {
        return processor.isVendorOnly() ? processor.label() : processor.vendor() + " " + processor.label();
    }
}
