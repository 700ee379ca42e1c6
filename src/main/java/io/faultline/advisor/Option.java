package io.faultline.advisor;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A technology weighed against one scenario. Each line is the conclusion of a rule.
///
/// @param fits to each need that is wanted
public record Option(
        Technology technology,
        Map<Need, Fit> fits,
        List<Line> because,
        List<Line> despite,
        List<Line> blockedBy,
        List<Line> whyNot,
        List<Prerequisite> prerequisites,
        List<Promise> promises,
        List<Line> doesNotProtect) {

    /// From the best to the worst. What is not known never stands before what is known to be good.
    public enum Fit {
        /// It answers what was asked, and all that it needs is there.
        RECOMMENDED,
        /// It answers what was asked, if what is not known turns out well.
        LIKELY,
        /// It answers what was asked, once what is missing is there.
        LACKING,
        /// It helps another technology, or answers at a cost.
        SUPPORTS,
        /// It would be the answer, but something stops it.
        BLOCKED,
        /// It is for something else.
        NOT_ITS_JOB
    }

    public Option {
        fits = Collections.unmodifiableMap(fits);
        because = List.copyOf(because);
        despite = List.copyOf(despite);
        blockedBy = List.copyOf(blockedBy);
        whyNot = List.copyOf(whyNot);
        prerequisites = List.copyOf(prerequisites);
        promises = List.copyOf(promises);
        doesNotProtect = List.copyOf(doesNotProtect);
    }

    /// To the need that it answers best.
    public Fit fit() {
        Fit best = Fit.NOT_ITS_JOB;
        for (Fit one : fits.values()) {
            best = one.compareTo(best) < 0 ? one : best;
        }
        return best;
    }

    public Fit fitTo(Need need) {
        return fits.getOrDefault(need, Fit.NOT_ITS_JOB);
    }

    /// Whether it meets the need with what is there, as far as that is known, and with what costs nothing.
    public boolean meets(Need need) {
        return meets(need, fitTo(need), prerequisites);
    }

    static boolean meets(Need need, Fit fit, List<Prerequisite> prerequisites) {
        return fit.compareTo(Fit.LACKING) < 0
                || fit == Fit.LACKING && prerequisites.stream().noneMatch(one -> one.isInTheWayOf(need));
    }

    /// The class of the dearest thing that is not there or not known.
    int dearest(Need need) {
        int dearest = 0;
        for (Prerequisite one : prerequisites) {
            if (one.met() != Told.YES && one.concerns(need)) {
                dearest = Math.max(dearest, one.piece().cost());
            }
        }
        return dearest;
    }

    /// What must be there first for this need, and is met, missing or not known.
    public List<Prerequisite> prerequisites(Need need, Told met) {
        return prerequisites.stream()
                .filter(one -> one.met() == met && one.concerns(need))
                .toList();
    }

    /// All sentences that a person reads of this option.
    public List<Line> lines() {
        return Stream.of(
                        because.stream(),
                        despite.stream(),
                        blockedBy.stream(),
                        whyNot.stream(),
                        prerequisites.stream().map(Prerequisite::line),
                        promises.stream().map(Promise::line),
                        doesNotProtect.stream())
                .flatMap(lines -> lines)
                .toList();
    }

    /// The sentences about one need: a cell of the options matrix, the weightiest first.
    public List<Line> cell(Need need) {
        List<Line> cell = new ArrayList<>(4);
        about(need, blockedBy, cell);
        about(need, despite, cell);
        about(need, because, cell);
        about(need, whyNot, cell);
        return cell;
    }

    private static void about(Need need, List<Line> lines, List<Line> cell) {
        for (Line line : lines) {
            if (line.need().orElse(null) == need) {
                cell.add(line);
            }
        }
    }
}
