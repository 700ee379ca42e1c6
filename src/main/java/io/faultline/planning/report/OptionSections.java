package io.faultline.planning.report;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Option;
import io.faultline.advisor.Sentence;
import io.faultline.planning.report.ReportBlock.Bullet;
import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.report.text.AdviceText;
import io.faultline.planning.report.text.ArchitectureText;
import io.faultline.planning.result.DecisionReasons;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Change;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the designs, architectures and technologies that were considered.
///
/// @param cite returns a sentence with its rule, and records its source
record OptionSections(SectionWriter out, Advice advice, Function<Sentence, String> cite) {
    void write(DecisionReasons reasons) {
        List<DesignResult> designs = reasons.considered();
        DesignResult chosen = reasons.chosen();
        out.section("Options");
        out.table(
                List.of("Design", "Best for", "Requirements"),
                designs.stream()
                        .map(design -> option(design, chosen, design.name().equals(chosen.name())))
                        .toList());
        if (out.isFull()) {
            out.subsection("Alternatives to the recommendation");
            out.bullets(ArchitectureText.alternatives(designs).stream()
                    .map(other -> other.name() + ": " + cite.apply(other.reason()))
                    .toList());
        }
        List<Option> unused = Stream.concat(
                        advice.options().stream(),
                        advice.further().stream().filter(option -> option.fit() == Option.Fit.BLOCKED))
                .filter(option -> !advice.design().core().contains(option))
                .toList();
        out.subsection("Rejected technologies");
        out.nestedBullets(unused.stream()
                .filter(option -> option.fit() == Option.Fit.BLOCKED || option.fit() == Option.Fit.LACKING)
                .map(this::technology)
                .toList());
    }

    private Bullet technology(Option option) {
        return new Bullet(
                option.technology().displayName() + ": " + AdviceText.fit(option.fit()),
                Stream.of(option.blockedBy(), AdviceText.outstanding(option))
                        .flatMap(List::stream)
                        .map(cite)
                        .distinct()
                        .toList());
    }

    /// The wording of a change depends on its design, which may have one site or two.
    private static boolean isSame(Change change, Change other) {
        return change.text().equals(other.text())
                || (!change.values().equals(Holdings.UNKNOWN) && change.values().equals(other.values()));
    }

    private static TableRow option(DesignResult option, DesignResult chosen, boolean selected) {
        boolean unswept = !chosen.failures().isEmpty() && option.failures().isEmpty();
        boolean calculated = option.requirements().stream()
                .anyMatch(verdict -> verdict.simulated().isEmpty());
        String none = option.questions().isEmpty() ? "none" : "none so far";
        List<String> own = option.changes().stream()
                .filter(change -> chosen.changes().stream().noneMatch(other -> isSame(change, other)))
                .map(Change::text)
                .collect(Collectors.toCollection(ArrayList::new));
        if (own.size() < option.changes().size()) {
            int common = option.changes().size() - own.size();
            own.add((own.isEmpty() ? "" : "and ") + Plural.of(common, "change")
                    + " that the selected design also requires");
        }
        String changes = own.isEmpty() ? none : String.join("; ", own);
        return new TableRow(
                List.of(
                        option.name() + (selected ? " (selected)" : ""),
                        ArchitectureText.aims(option) + ArchitectureText.leastCostNote(option),
                        option.status() + (calculated ? " (calculated)" : "")),
                Optional.of(option.finalState()),
                option.title() + "." + (selected ? "" : " Required changes: " + changes + ".")
                        + (unswept ? " The failure of each host was not simulated for this design." : ""));
    }
}
