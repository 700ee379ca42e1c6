package io.faultline.advisor;

import io.faultline.advisor.drools.Conclusion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Sorts what the rules concluded into options, and the options by their fit. It weighs nothing of its own: each
/// technology is judged need by need, and what is missing for one need is not held against it for another. A stand-in
/// counts as an answer only where no answer can be built.
final class Ranking {

    private static final Comparator<Option> ORDER = Comparator.comparing(Option::fit)
            .thenComparing(option -> -answers(option))
            .thenComparing(Ranking::dearest)
            .thenComparing(Option::technology);

    private static final Technology[] TECHNOLOGIES = Technology.values();

    private final Technology technology;
    private final List<Line> because = new ArrayList<>();
    private final List<Line> despite = new ArrayList<>();
    private final List<Line> blockedBy = new ArrayList<>();
    private final List<Line> whyNot = new ArrayList<>();
    private final List<Line> doesNotProtect = new ArrayList<>();
    private final List<Conclusion.Loses> loses = new ArrayList<>();
    private final List<Prerequisite> prerequisites = new ArrayList<>();
    private final List<Promise> promises = new ArrayList<>();
    private final Set<Need> answered = EnumSet.noneOf(Need.class);
    private final Set<Need> stoodIn = EnumSet.noneOf(Need.class);
    private final Set<Need> partly = EnumSet.noneOf(Need.class);
    private final Set<Need> stopped = EnumSet.noneOf(Need.class);
    private final Map<Need, Option.Fit> fits = new EnumMap<>(Need.class);

    private Ranking(Technology technology) {
        this.technology = technology;
    }

    static List<Option> of(Scenario scenario, List<Conclusion> conclusions) {
        Ranking[] all = new Ranking[TECHNOLOGIES.length];
        for (Technology technology : TECHNOLOGIES) {
            all[technology.ordinal()] = new Ranking(technology);
        }
        Means means = scenario.have().means();
        for (Conclusion one : conclusions) {
            if (one.sentence() instanceof Line line) {
                all[line.technology().ordinal()].take(one, line, means);
            }
        }
        for (Need need : scenario.wanted()) {
            judge(all, need);
        }
        List<Option> options = new ArrayList<>(all.length);
        for (Ranking one : all) {
            one.compare(all);
            options.add(one.option());
        }
        options.sort(ORDER);
        return options;
    }

    private void take(Conclusion one, Line line, Means means) {
        switch (one) {
            case Conclusion.Needs(Prerequisite said) -> prerequisites.add(said.withinReach(means));
            case Conclusion.Claims(Claim claim, Line said) ->
                promises.add(new Promise(said.need().orElseThrow(), claim, said));
            case Conclusion.Loses beaten -> loses.add(beaten);
            case Conclusion.Weighed _ -> weigh(line);
            case Conclusion.Corrects _, Conclusion.Checked _, Conclusion.Found _, Conclusion.Crosses _ -> {}
        }
    }

    private void weigh(Line line) {
        switch (line.kind()) {
            case ANSWERS -> note(line, because, answered);
            case STANDS_IN -> note(line, despite, stoodIn);
            case HELPS -> note(line, because, partly);
            case AT_A_COST -> note(line, despite, partly);
            case STOPS, LACKS -> note(line, blockedBy, stopped);
            case NOT_ITS_JOB, LOSES -> whyNot.add(line);
            case DOES_NOT_PROTECT -> doesNotProtect.add(line);
        }
    }

    private static void note(Line line, List<Line> lines, Set<Need> needs) {
        lines.add(line);
        line.need().ifPresent(needs::add);
    }

    private static void judge(Ranking[] all, Need need) {
        boolean met = false;
        for (Ranking one : all) {
            one.fits.put(need, one.fit(need));
            met |= one.technology.isFounding() && one.answered.contains(need) && one.meets(need);
        }
        for (Ranking one : all) {
            if (!met && one.stoodIn.contains(need) && !one.stopped.contains(need)) {
                one.standIn(need);
            }
        }
    }

    private Option.Fit fit(Need need) {
        if (stopped.contains(need)) {
            return Option.Fit.BLOCKED;
        }
        if (answered.contains(need)) {
            return byPrerequisites(need);
        }
        return partly.contains(need) || stoodIn.contains(need) ? Option.Fit.SUPPORTS : Option.Fit.NOT_ITS_JOB;
    }

    private void standIn(Need need) {
        fits.put(need, byPrerequisites(need));
        if (!meets(need)) {
            fits.put(need, Option.Fit.SUPPORTS);
        }
    }

    private Option.Fit judged(Need need) {
        return fits.getOrDefault(need, Option.Fit.NOT_ITS_JOB);
    }

    private boolean meets(Need need) {
        return Option.meets(need, judged(need), prerequisites);
    }

    private Option.Fit byPrerequisites(Need need) {
        Option.Fit fit = Option.Fit.RECOMMENDED;
        for (Prerequisite one : prerequisites) {
            if (one.concerns(need) && one.met() != Told.YES) {
                if (one.met() == Told.NO) {
                    return Option.Fit.LACKING;
                }
                fit = Option.Fit.LIKELY;
            }
        }
        return fit;
    }

    /// One that is stopped, or lacks more, does nothing better. Only the need counts that both are compared for.
    private void compare(Ranking[] all) {
        for (Conclusion.Loses beaten : loses) {
            Need need = beaten.sentence().need().orElseThrow();
            Ranking better = all[beaten.better().ordinal()];
            if ((better.technology.isFounding() || !technology.isFounding())
                    && better.meets(need)
                    && better.judged(need).compareTo(judged(need)) <= 0) {
                whyNot.add(beaten.sentence());
            }
        }
    }

    private Option option() {
        return new Option(
                technology, fits, because, despite, blockedBy, whyNot, prerequisites, promises, doesNotProtect);
    }

    private static int answers(Option option) {
        int answers = 0;
        for (Need need : option.fits().keySet()) {
            answers += option.meets(need) ? 1 : 0;
        }
        return answers;
    }

    /// A second site weighs more than a line.
    private static int dearest(Option option) {
        int dearest = 0;
        for (Need need : option.fits().keySet()) {
            dearest = Math.max(dearest, option.dearest(need));
        }
        return dearest;
    }
}
