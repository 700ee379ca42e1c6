package io.faultline.planning.result.answer;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Line;
import io.faultline.advisor.Need;
import io.faultline.advisor.Option;
import io.faultline.advisor.Technology;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The best-rated technology that a design does not use for a requirement, and the rules' reason against it.
public record Rival(Technology technology, Option.Fit fit, Line reason) {

    /// A technology that can do the job is a closer rival than one that only helps with it.
    private static final List<Line.Kind> CLOSEST_FIRST = List.of(
            Line.Kind.STOPS,
            Line.Kind.LACKS,
            Line.Kind.STANDS_IN,
            Line.Kind.LOSES,
            Line.Kind.AT_A_COST,
            Line.Kind.NOT_ITS_JOB);

    private static final Comparator<Line> BY_KIND = Comparator.comparingInt(line -> CLOSEST_FIRST.indexOf(line.kind()));

    static Optional<Rival> find(Advice advice, Need need, Set<Technology> used) {
        return Stream.concat(advice.options().stream(), advice.further().stream())
                .filter(option -> !used.contains(option.technology()))
                .flatMap(option -> of(option, need).stream())
                .min(Comparator.comparing(Rival::rank).thenComparing(Rival::reason, BY_KIND));
    }

    /// A technology that a limit stops was a candidate; one that only helps another was none.
    private Option.Fit rank() {
        return fit == Option.Fit.SUPPORTS && reason.kind() == Line.Kind.LOSES ? Option.Fit.NOT_ITS_JOB : fit;
    }

    /// Every technology has costs, so a cost counts only if it keeps one from being an answer.
    private static Optional<Rival> of(Option option, Need need) {
        Option.Fit fit = option.fitTo(need);
        return option.cell(need).stream()
                .filter(line -> CLOSEST_FIRST.contains(line.kind()) && !RoughEstimates.isOne(line))
                .filter(line -> line.kind() != Line.Kind.AT_A_COST || fit == Option.Fit.SUPPORTS)
                .min(BY_KIND)
                .map(reason -> new Rival(option.technology(), fit, reason));
    }

    public String question() {
        return "Why not " + TechnologyAnswer.inSentence(technology) + "?";
    }
}
