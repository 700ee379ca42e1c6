package io.faultline.planning.report;

import io.faultline.advisor.Sentence;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.report.ReportBlock.Bullet;
import io.faultline.planning.report.text.EvidenceText;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.DesignFinding;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes which rules stand behind the changes, failures, conditions and warnings of the signed part.
///
/// @param cite returns a sentence with its rule, and records its source
record RuleTrace(DesignResult design, SectionWriter out, Function<Sentence, String> cite) {

    void write() {
        out.section("Rule trace");
        out.prose("Rule set " + design.advice().revision() + ".");
        out.subsection("Required changes");
        out.nestedBullets(design.changes().stream().map(this::change).toList());
        out.subsection("Failed checks");
        out.nestedBullets(design.checks(CheckOutcome.FAILED).stream()
                .map(check -> new Bullet(cite.apply(check), inputs(check).toList()))
                .toList());
        out.subsection("Other rules");
        rules("Open questions", design.questions().stream());
        rules("Conditions", design.limits().stream());
        rules("Warnings", design.checks(CheckOutcome.WARNING).stream());
        rules(
                "Passed",
                Stream.of(
                                design.checks(CheckOutcome.PASSED),
                                design.cpuCompatibility().trace(),
                                design.quorum().trace())
                        .flatMap(List::stream)
                        .filter(check -> check.result() == CheckOutcome.PASSED));
        rules(
                "Not applicable to this design",
                design.findings().stream().filter(found -> !found.applies()).map(DesignFinding::finding));
    }

    /// The causes describe the state before the change, which would otherwise read as contradicting the design.
    private Bullet change(Change change) {
        return new Bullet(
                change.text() + "." + EvidenceText.rules(change),
                Check.select(change.causes().stream(), CheckOutcome.FAILED).stream()
                        .flatMap(cause ->
                                Stream.concat(Stream.of("Before this change: " + cite.apply(cause)), inputs(cause)))
                        .toList());
    }

    private static Stream<String> inputs(Check check) {
        return check.inputs().isEmpty() ? Stream.empty() : Stream.of(String.join("; ", check.inputs()));
    }

    private void rules(String label, Stream<? extends Sentence> sentences) {
        String ids = sentences
                .map(Sentence::rule)
                .filter(id -> !id.isEmpty())
                .distinct()
                .collect(Collectors.joining(", "));
        out.prose(ids.isEmpty() ? "" : label + ": " + ids + ".");
    }
}
