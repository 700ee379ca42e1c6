package io.faultline.planning.design.workload;

import static io.faultline.advisor.ScenarioField.AVERAGE_WRITES;
import static io.faultline.advisor.ScenarioField.LARGEST_DISK;
import static io.faultline.advisor.ScenarioField.PEAK_CPU_CORES;
import static io.faultline.advisor.ScenarioField.VCPUS;
import static io.faultline.advisor.ScenarioField.VM_STORAGE;

import io.faultline.advisor.Answer;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Workload;
import io.faultline.planning.design.GroupFigure;
import io.faultline.planning.design.GroupFigure.Basis;
import io.faultline.planning.design.GroupOutline;
import io.faultline.planning.design.InputBounds;
import io.faultline.planning.design.Shares;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Gives each group its own figure, or a share of what a stated total leaves. The arrays have one entry per group.
///
/// @param conflicts receives each stated total that contradicts the groups, with the reason
public record TotalDivider(List<GroupOutline> groups, Holdings have, Map<ScenarioField<?>, String> conflicts) {
    private static final long MB = 1L << 20;

    /// Divides one total. Without it, a group that states no figure gets an assumed one of 0.
    ///
    /// @param least what each unit of weight needs at least
    public GroupFigure[] divide(
            ScenarioField<? extends Number> total,
            Function<Workload, Answer<? extends Number>> own,
            long[] weights,
            long least) {
        GroupFigure[] figures = groups.stream()
                .map(group -> own.apply(group.workload())
                        .optional()
                        .map(amount -> new GroupFigure(amount.longValue(), Basis.STATED))
                        .orElse(GroupFigure.UNKNOWN))
                .toArray(GroupFigure[]::new);
        if (!have.has(total)) {
            return figures;
        }
        int[] open = IntStream.range(0, figures.length)
                .filter(group -> !figures[group].isExact())
                .toArray();
        long stated = Arrays.stream(figures).mapToLong(GroupFigure::amount).sum();
        long rest = InputBounds.of(have, total).least() - stated;
        if (rest
                        < least
                                * Arrays.stream(open)
                                        .mapToLong(group -> weights[group])
                                        .sum()
                || (open.length == 0 && rest > 0)) {
            // Totals that differ little are rounded to the same text.
            boolean close = rest != 0 && Math.abs(rest) < stated / 100;
            conflict(
                    total,
                    "the workloads, which add up to " + format(total, close ? Math.abs(rest) : stated)
                            + (!close ? "" : rest > 0 ? " less" : " more"));
        } else {
            share(figures, open, rest, weights, Math.max(1, least));
        }
        return figures;
    }

    private static void share(GroupFigure[] figures, int[] open, long total, long[] weights, long unit) {
        long[] shares = Shares.scaled(
                Arrays.stream(open).mapToLong(group -> weights[group]).toArray(), total, unit);
        for (int i = 0; i < open.length; i++) {
            figures[open[i]] = new GroupFigure(shares[i], open.length == 1 ? Basis.STATED : Basis.SHARE);
        }
    }

    /// A total below one vCPU for each VM says nothing.
    ///
    /// @param knownVms how many VMs are listed or stated; the rest of the counts is assumed
    public GroupFigure[] vcpus(long[] counts, long knownVms) {
        boolean tooFew = InputBounds.of(have, VCPUS).most() < knownVms;
        long least = knownVms < Arrays.stream(counts).sum() ? 0 : 1;
        return new TotalDivider(groups, tooFew ? have.without(VCPUS) : have, conflicts)
                .divide(VCPUS, workload -> workload.resources().vcpus(), counts, least);
    }

    /// The load is known only as a total, and is taken to follow the vCPUs.
    public GroupFigure[] busyCores(GroupFigure[] vcpus, long[] counts) {
        GroupFigure[] figures = new GroupFigure[counts.length];
        Arrays.fill(figures, GroupFigure.UNKNOWN);
        have.get(PEAK_CPU_CORES)
                .ifPresent(cores -> share(
                        figures,
                        IntStream.range(0, figures.length).toArray(),
                        100L * cores,
                        weights(vcpus, counts),
                        1));
        return figures;
    }

    /// If no group's disks can include the largest one, the largest share is raised at the cost of the others.
    public GroupFigure[] disks(long[] counts) {
        GroupFigure[] figures =
                divide(VM_STORAGE, workload -> workload.resources().storage(), counts, 0);
        long largest = InputBounds.of(have, LARGEST_DISK).least();
        int[] open = IntStream.range(0, figures.length)
                .filter(group -> figures[group].isShare())
                .toArray();
        long shared =
                Arrays.stream(open).mapToLong(group -> figures[group].amount()).sum();
        long vms = Arrays.stream(open).mapToLong(group -> counts[group]).sum();
        if (open.length > 0
                && shared - largest >= vms * MB
                && IntStream.range(0, figures.length)
                        .noneMatch(group -> figures[group].amount() - largest >= (counts[group] - 1) * MB)) {
            int holder = Arrays.stream(open)
                    .boxed()
                    .max(Comparator.comparingLong(group -> counts[group]))
                    .orElseThrow();
            long[] others = counts.clone();
            others[holder]--;
            share(figures, open, shared - largest, others, 1);
            figures[holder] = new GroupFigure(figures[holder].amount() + largest, Basis.SHARE);
        }
        return figures;
    }

    /// Divides the average by the peaks if they are known, so that no group's average exceeds its peak.
    public GroupFigure[] averageWrites(GroupFigure[] peaks, long[] counts) {
        return divide(AVERAGE_WRITES, workload -> workload.resources().averageWrites(), weights(peaks, counts), 0);
    }

    /// Returns the amounts of a related figure if every group has one, and otherwise the numbers of VMs.
    public static long[] weights(GroupFigure[] related, long[] counts) {
        return Arrays.stream(related).allMatch(figure -> figure.basis() != Basis.ASSUMED)
                ? Arrays.stream(related).mapToLong(GroupFigure::amount).toArray()
                : counts;
    }

    public void conflict(ScenarioField<?> field, String others) {
        conflicts.put(
                field, field.label() + " (" + have.display(field).orElse("") + ") does not match " + others + ".");
    }

    private static String format(ScenarioField<? extends Number> field, long amount) {
        return List.of(ScenarioField.VM_MEMORY, VM_STORAGE, ScenarioField.WRITES, AVERAGE_WRITES).stream()
                .filter(field::equals)
                .map(known -> known.type().formatter().apply(amount))
                .findFirst()
                .orElse(String.valueOf(amount));
    }
}
