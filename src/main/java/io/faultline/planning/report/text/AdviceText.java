package io.faultline.planning.report.text;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Cell;
import io.faultline.advisor.Design;
import io.faultline.advisor.Finding;
import io.faultline.advisor.Line;
import io.faultline.advisor.Need;
import io.faultline.advisor.Option;
import io.faultline.advisor.Prerequisite;
import io.faultline.advisor.Silenced;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.result.verdict.Threshold;
import java.util.List;
import java.util.Optional;

/// The wording of options, findings and thresholds, and the findings that apply to a design.
public final class AdviceText {

    private AdviceText() {}

    /// Returns what a technology is to a design, in a word or two.
    public static String role(Option option, Design design) {
        if (design.core().contains(option)) {
            return "in this design";
        }
        return option.fit().compareTo(Option.Fit.LIKELY) <= 0 ? "not used" : fit(option.fit());
    }

    public static String fit(Option.Fit fit) {
        return switch (fit) {
            case RECOMMENDED -> "recommended";
            case LIKELY -> "likely";
            case LACKING -> "missing prerequisites";
            case SUPPORTS -> "supporting";
            case BLOCKED -> "blocked";
            case NOT_ITS_JOB -> "not applicable";
        };
    }

    public static String weight(Finding.Weight weight) {
        return switch (weight) {
            case BAD -> "Problem";
            case COST -> "Trade-off";
            case GOOD -> "OK";
            case UNKNOWN -> "Not specified";
        };
    }

    public static String condition(Threshold threshold) {
        String need = Need.of(threshold.key())
                .map(one -> ScenarioTerms.title(one) + ", ")
                .orElse("");
        return need + threshold.qualifiedLabel() + ": " + threshold.limit();
    }

    public static String disabled(Silenced rule) {
        if (rule.title().isEmpty()) {
            return "There is no rule with this ID.";
        }
        return rule.title()
                + (rule.wouldSpeak() ? ". It applies to this scenario." : ". It does not apply to this scenario.")
                + (rule.supersededBy().isEmpty()
                        ? ""
                        : " The verdict is decided by " + rule.supersededBy()
                                + ", which this exception does not disable.");
    }

    /// Returns the changes that a technology still needs, unless it is blocked anyway.
    public static List<Line> outstanding(Option option) {
        return option.prerequisites().stream()
                .filter(one -> one.met() == Told.NO && option.fit() == Option.Fit.LACKING)
                .map(Prerequisite::line)
                .map(line -> new Line(
                        line.technology(),
                        line.need(),
                        Line.Kind.LACKS,
                        "Required: " + line.text() + ".",
                        line.rule(),
                        line.inputs(),
                        line.source()))
                .toList();
    }

    /// Returns why a technology that is made for a need does not meet it here.
    public static Optional<String> reservation(Cell cell, Advice advice) {
        Technology technology = cell.option().technology();
        if (technology == Technology.QUICK_MIGRATION || technology == Technology.COLD_MOVE) {
            return Optional.of("With downtime");
        }
        if (advice.design().unmet().contains(cell.need())) {
            return Optional.of("Not sufficient");
        }
        boolean lacking = cell.option().fit() == Option.Fit.LACKING
                && !advice.design().core().contains(cell.option());
        return lacking ? Optional.of("Needs changes") : Optional.empty();
    }
}
