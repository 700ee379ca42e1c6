package io.faultline.planning.design;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/// The memory or the write rate of one group of VMs, and how well it is known.
///
/// @param amount bytes, or bytes per second
public record GroupFigure(long amount, Basis basis) {

    /// What a figure is based on.
    public enum Basis {
        /// The scenario states it, or it is all that a stated total leaves.
        STATED,
        /// It is a share of a stated total that several groups divide.
        SHARE,
        ASSUMED
    }

    /// The sum of a figure over some of the groups.
    ///
    /// @param amount   the part that is certain
    /// @param complete false when more may come on top of it
    public record Total(long amount, boolean complete) {}

    /// Adds up the selected groups. Shares of a total are certain only if all of them are selected.
    static Total total(List<VmGroup> groups, Predicate<VmGroup> selected, Function<VmGroup, GroupFigure> figure) {
        boolean allShares = groups.stream()
                .filter(group -> figure.apply(group).basis == Basis.SHARE)
                .allMatch(selected);
        long amount = 0;
        boolean complete = true;
        for (VmGroup group : groups) {
            if (selected.test(group)) {
                GroupFigure part = figure.apply(group);
                boolean certain = part.basis == Basis.STATED || (part.basis == Basis.SHARE && allShares);
                amount += certain ? part.amount : 0;
                complete &= certain;
            }
        }
        return new Total(amount, complete);
    }
}
