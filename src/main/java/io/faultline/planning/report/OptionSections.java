package io.faultline.planning.report;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Option;
import io.faultline.advisor.Sentence;
import io.faultline.planning.report.ReportBlock.Bullet;
import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.report.summary.PurchaseSummary;
import io.faultline.planning.report.text.AdviceText;
import io.faultline.planning.result.DecisionReasons;
import io.faultline.planning.result.DesignResult;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Writes the designs, architectures and technologies that were considered.
///
/// @param cite returns a sentence with its rule, and records its source
record OptionSections(SectionWriter out, Function<Sentence, String> cite) {
    void write(DecisionReasons reasons) {
        out.section("Options");
        out.table(
                List.of("Design", "Technologies", "To buy", "Requirements"),
                reasons.considered().stream()
                        .map(design -> option(design, reasons.chosen()))
                        .toList());
        if (out.isFull()) {
            ranking(reasons.considered());
            rejectedTechnologies(reasons.chosen().advice());
        }
    }

    private void ranking(List<DesignResult> designs) {
        out.subsection("Ranking by the rules");
        out.bullets(designs.stream()
                .flatMap(design -> design.choice().stream())
                .flatMap(choice -> Stream.concat(
                        Stream.of(choice.label() + ": " + cite.apply(choice.reason())),
                        choice.others().stream().map(other -> other.name().text() + ": " + cite.apply(other.reason()))))
                .toList());
    }

    private void rejectedTechnologies(Advice advice) {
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

    private static TableRow option(DesignResult option, DesignResult chosen) {
        boolean unswept = !chosen.failures().isEmpty() && option.failures().isEmpty();
        boolean calculated = option.requirements().stream()
                .anyMatch(verdict -> verdict.simulated().isEmpty());
        return new TableRow(
                List.of(
                        option.name() + (option.name().equals(chosen.name()) ? " (selected)" : ""),
                        option.technologyNames(),
                        PurchaseSummary.of(option, true),
                        option.status() + (calculated ? " (calculated)" : "")),
                Optional.of(option.finalState()),
                unswept ? "The failure of each host was not simulated for this design." : "");
    }
}
