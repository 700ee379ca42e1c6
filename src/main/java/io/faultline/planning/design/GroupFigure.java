package io.faultline.planning.design;

import io.faultline.planning.design.workload.GroupWorkload;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/// One figure of a group of VMs, and how well it is known.
///
/// @param amount in the unit that [GroupWorkload] gives
public record GroupFigure(long amount, Basis basis) {
    public static final GroupFigure UNKNOWN = new GroupFigure(0, Basis.ASSUMED);

    /// What a figure is based on.
    public enum Basis {
        /// An inventory lists it.
        MEASURED,
        /// The scenario states it, or it is all that a stated total leaves.
        STATED,
        /// It is estimated as the group's share of a total that several groups divide.
        SHARE,
        /// It is such a share, but nothing indicates the size of the group.
        UNSIZED_SHARE,
        /// It is such a share, and the group is taken to have the other groups' shares too.
        WHOLE_SHARE,
        ASSUMED
    }

    /// The sum of a figure over some of the groups.
    ///
    /// @param complete  false if more may come on top of the amount
    /// @param estimated whether the amount includes a share, so that the real figure can be lower or higher
    public record Total(long amount, boolean complete, boolean estimated) {
        public Total(long amount, boolean complete) {
            this(amount, complete, false);
        }

        /// Returns the amount as facts carry it: 0 unless it is complete.
        public long figure() {
            return complete ? amount : 0;
        }
    }

    public boolean isExact() {
        return basis == Basis.MEASURED || basis == Basis.STATED;
    }

    public boolean isShare() {
        return !isExact() && basis != Basis.ASSUMED;
    }

    /// Returns a share with another basis, and any other figure as it is.
    public GroupFigure withShareAs(Basis other) {
        return isShare() ? new GroupFigure(amount, other) : this;
    }

    /// Adds up the selected groups. All shares of a total together are exact.
    public static Total total(
            List<VmGroup> groups, Predicate<VmGroup> selected, Function<GroupWorkload, GroupFigure> figure) {
        long exact = 0;
        long ownShares = 0;
        long otherShares = 0;
        boolean complete = true;
        boolean divided = false;
        Basis weakest = Basis.STATED;
        for (VmGroup group : groups) {
            GroupFigure part = figure.apply(group.workload());
            if (!selected.test(group)) {
                divided |= part.isShare();
                otherShares += part.isShare() ? part.amount : 0;
            } else if (part.isShare()) {
                ownShares += part.amount;
                weakest = part.basis.compareTo(weakest) > 0 ? part.basis : weakest;
            } else {
                exact += part.isExact() ? part.amount : 0;
                complete &= part.isExact();
            }
        }
        return switch (divided ? weakest : Basis.STATED) {
            case SHARE -> new Total(exact + ownShares, complete, true);
            case UNSIZED_SHARE -> new Total(exact, false);
            case WHOLE_SHARE -> new Total(exact + ownShares + otherShares, complete);
            case MEASURED, STATED, ASSUMED -> new Total(exact + ownShares, complete);
        };
    }
}
