package io.faultline.planning.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.UnitPrices;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.audit.CustomerGenerator;
import io.faultline.planning.InProcessProduct;
import io.faultline.planning.report.json.AssessmentJson;
import io.faultline.planning.report.text.Rejection;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.result.DecisionReasons;
import io.faultline.planning.result.DesignAssumptions;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.DesignRisks;
import io.faultline.planning.result.VerdictConditions;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.result.verdict.RecoveryFigure;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.search.Assessor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The summary and the signed pages of generated customers give each figure from the result, and say each thing once.
@NullMarked
@Tag("long")
class SaidOnceTest {

    private static final Assessor ASSESSOR = new Assessor(Advisor.shipped());
    private static final Pattern QUANTITY = Pattern.compile("\\d[\\d,.]* (?:[GT]i?B|[MG]bit/s|[KM]B/s|cores|hosts)\\b");
    private static final Pattern RECOVERY = Pattern.compile("R[PT]O ((?:about )?\\d+ [a-z]+(?: \\d+ [a-z]+)*)");

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Sweep.of(20, 300));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachOutputAgreesWithTheResultAndRepeatsNothing(long seed) {
        Scenario scenario = InProcessProduct.scenario(CustomerGenerator.draw(seed));
        Assessment assessment = ASSESSOR.assess(scenario);
        List<DesignResult> designs =
                AssessmentSummary.of(assessment.allDesigns()).designs();
        List<String> summary =
                List.of(AdviceSummary.write(assessment).replace("\n    ", " ").split("\n", -1));
        String result = AssessmentJson.of(assessment).toString();

        assertNoRepetition(summary);
        assertRecoveryFigures(
                summary.stream().filter(line -> line.matches("(?!Policy:)[^:]*: (Met|Unknown|Not met).*")),
                designs.getFirst());
        assertQuantities(summary, designs.getFirst(), result);
        for (int index = 0; index < designs.size(); index++) {
            DesignResult design = designs.get(index);
            Report report = TestReports.write(
                    scenario, designs, index, Optional.empty(), List.of(), Optional.empty(), DecisionNotes.NONE);
            assertNoRepetition(prose(report));
            assertQuantities(prose(report), design, result);
            assertRecoveryFigures(
                    DecisionReportTest.rows(report, "Results").stream()
                            .map(row -> row.cells().get(3)),
                    design);
            assertMetIfHasConditions(design);
            assertRejections(new DecisionReasons(new AssessmentSummary(designs), index), scenario.prices());
        }
    }

    /// Returns the running text of the signed part. The cells of a table may repeat, except its reasons.
    private static List<String> prose(Report report) {
        List<String> texts = new ArrayList<>();
        report.summary().stream().flatMap(section -> section.blocks().stream()).forEach(block -> {
            switch (block) {
                case ReportBlock.Prose(String text) -> texts.add(text);
                case ReportBlock.Notice(String text) -> texts.add(text);
                case ReportBlock.Numbered(List<String> items) -> texts.addAll(items);
                case ReportBlock.Bullets(var items) -> items.forEach(item -> texts.add(item.text()));
                default -> {}
            }
        });
        DecisionReportTest.rows(report, "Why this option")
                .forEach(row -> texts.add(row.cells().getLast()));
        return texts;
    }

    /// A label before a colon does not make a sentence another one.
    private static void assertNoRepetition(List<String> lines) {
        assertThat(lines.stream()
                        .map(line -> line.replaceFirst("^ +(-|\\d+\\.) ", ""))
                        .filter(line -> !line.matches("[^:]*: (Met|Unknown|Not met)[^.]*\\."))
                        .flatMap(line -> Stream.of(line.split("(?<=[.?]) (?=[A-Z])|: (?=[A-Z])", -1)))
                        .filter(sentence -> sentence.matches(".* .* .* .*[.?]")))
                .doesNotHaveDuplicates();
    }

    private static void assertRecoveryFigures(Stream<String> results, DesignResult design) {
        List<String> figures = design.requirements().stream()
                .flatMap(verdict -> Stream.concat(verdict.rpo().stream(), verdict.rto().stream()))
                .map(RecoveryFigure::text)
                .toList();
        assertThat(results.flatMap(text -> RECOVERY.matcher(text).results()).map(found -> found.group(1)))
                .isSubsetOf(figures);
    }

    /// A renderer that calculated a quantity of its own would print one that the result does not have.
    private static void assertQuantities(List<String> lines, DesignResult design, String json) {
        String named = Stream.of(
                        Stream.of(json, design.title(), new DesignAssumptions(design).growthSums()),
                        design.conditions().stream().map(DesignCondition::text),
                        design.bill().lines().stream().flatMap(SaidOnceTest::quantities),
                        new DesignRisks(design).longInitialReplications())
                .flatMap(Function.identity())
                .collect(Collectors.joining(" "));
        assertThat(lines.stream()
                        .flatMap(line -> QUANTITY.matcher(line).results())
                        .map(MatchResult::group))
                .allMatch(named::contains, "is in the result");
    }

    private static Stream<String> quantities(BillLine line) {
        return Stream.of(
                line.specification(),
                line.quantity() + " hosts",
                line.kind().measure(line.quantity()).orElse(""));
    }

    private static void assertMetIfHasConditions(DesignResult design) {
        VerdictConditions conditions = VerdictConditions.of(design);
        for (RequirementVerdict verdict : design.requirements()) {
            assertThat(conditions.describe(verdict).matches("Met.* if \\d+(, \\d+)*"))
                    .as("%s of %s", verdict.need(), design.name())
                    .isEqualTo(verdict.finalState() == VerdictState.MET_IF);
        }
    }

    /// The chosen design must not have the objection itself, nor what the objection is about.
    private static void assertRejections(DecisionReasons reasons, UnitPrices prices) {
        DesignResult chosen = reasons.chosen();
        List<String> own = Stream.concat(
                        chosen.choice().stream().flatMap(choice -> choice.trace().stream()),
                        chosen.requirements().stream()
                                .flatMap(verdict -> verdict.trace().stream()
                                        .filter(check -> check.technology().isEmpty())))
                .filter(check -> check.result().compareTo(CheckOutcome.WARNING) >= 0)
                .map(Check::statement)
                .toList();
        for (Rejection rejection : Rejection.of(reasons, prices)) {
            assertThat(own).as(rejection.text()).noneMatch(rejection.reason()::contains);
            boolean manual = chosen.requirements().stream()
                    .anyMatch(verdict -> verdict.expected()
                            .filter(expected -> expected.isManual())
                            .isPresent());
            assertThat(rejection.reason().contains("monthly Azure charges")
                            && chosen.bill().lines().stream().anyMatch(line -> line.site() == BillLine.Site.AZURE))
                    .isFalse();
            assertThat(rejection.reason().contains("storage at each site") && chosen.hasSecondSite())
                    .isFalse();
            assertThat(manual && rejection.reason().contains("still be manual")).isFalse();
            assertThat(rejection.reason().contains("needs no purchases")
                            && !chosen.bill().lines().isEmpty())
                    .isFalse();
        }
    }
}
