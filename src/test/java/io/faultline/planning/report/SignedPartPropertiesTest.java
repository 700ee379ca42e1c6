package io.faultline.planning.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.Piece;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.UnitPrices;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.RandomScenarios;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The signed part of a seeded design is complete, and its printed lines add up to its printed total.
@NullMarked
@Tag("long")
class SignedPartPropertiesTest {

    private static final Assessor ASSESSOR = new Assessor(Advisor.shipped());

    static LongStream seeds() {
        return LongStream.range(0, Sweep.of(25, 300));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyPurchaseAndConditionIsPrinted(long seed) {
        Scenario scenario = Scenario.of("seeded.yaml", RandomScenarios.small(seed));
        List<DesignResult> designs = ASSESSOR.assess(scenario).allDesigns();
        for (int index = 0; index < designs.size(); index++) {
            DesignResult design = designs.get(index);
            UnitPrices prices = prices(design, seed);
            Report full = TestReports.write(
                    scenario.withPrices(prices),
                    designs,
                    index,
                    Optional.empty(),
                    List.of(),
                    Optional.empty(),
                    DecisionNotes.NONE);
            var signed = new Report(full.title(), full.subject(), "", full.summary(), List.of(), Optional.empty());
            BillOfMaterials bill = BillOfMaterials.of(design, prices);

            assertLinesAndTotal(signed, "Purchases", bill.oneTime());
            assertLinesAndTotal(signed, "Recurring charges", bill.recurring());
            String printed = full.summary().toString() + full.details();
            design.bill().notes().forEach(note -> assertThat(printed).contains(note.text()));
            bill.items().stream()
                    .filter(item -> item.kind() != PurchaseKind.WITNESS)
                    .forEach(item -> assertThat(printed).contains(item.specification()));
            assertConditions(signed, printed, design, bill);
            assertNoQuestionOnPurchasedEdition(design);
            assertThat(ReportMarkdown.write(signed)).doesNotContain("…");
            assertThat(ReportMarkdown.write(full.asPrinted()))
                    .doesNotContainPattern("\\b[A-Z]{2,3}-\\d{3}\\b")
                    .doesNotContain("```yaml", "https://", "Values not specified", "Rule trace");
            assertThat(DecisionReportTest.rows(signed, "Why this option"))
                    .allSatisfy(row -> assertThat(row.cells().getLast()).containsPattern("[.?]$"));
        }
    }

    /// Only hosts that are owned can have an edition that the bill does not settle.
    private static void assertNoQuestionOnPurchasedEdition(DesignResult design) {
        if (design.design().hosts().stream().allMatch(DesignHost::isNew)) {
            assertThat(design.questions()).noneMatch(check -> check.piece() == Piece.DATACENTER);
        }
    }

    /// Odd seeds leave some items without a price.
    private static UnitPrices prices(DesignResult design, long seed) {
        var random = new Random(seed);
        Map<String, BigDecimal> prices = new TreeMap<>();
        for (BillLine item : BillOfMaterials.of(design).items()) {
            if (!item.kind().priceKey().isEmpty() && (seed % 2 == 0 || random.nextBoolean())) {
                prices.put(item.kind().priceKey(), BigDecimal.valueOf(random.nextLong(1, 2_000_000), 2));
            }
        }
        return new UnitPrices("EUR", prices, Map.of(), List.of());
    }

    private static void assertLinesAndTotal(Report signed, String heading, BillOfMaterials bill) {
        List<TableRow> rows = new ArrayList<>(DecisionReportTest.rows(signed, heading));
        Optional<String> printedTotal = bill.total()
                .map(_ -> rows.size() == 1
                        ? rows.getFirst().cells().getLast() + " EUR"
                        : rows.removeLast().cells().getLast());
        // The storage of a site shares one row.
        assertThat(rows.stream().filter(row -> !row.cells().getFirst().startsWith("Storage capacity")))
                .hasSameSizeAs(
                        bill.part(item -> item.kind() != PurchaseKind.STORAGE).items());
        for (BillLine item : bill.items()) {
            assertThat(rows)
                    .anySatisfy(row -> assertThat(String.join("|", row.cells()))
                            .contains(item.location())
                            .containsAnyOf(item.name(), item.specification()));
        }
        Optional<BigDecimal> sum = rows.stream()
                .filter(row -> row.cells().size() > 3)
                .map(row -> row.cells().getLast().replace(",", ""))
                .filter(amount -> amount.matches("[\\d.]+"))
                .map(BigDecimal::new)
                .reduce(BigDecimal::add);
        assertThat(sum).isEqualTo(bill.sum());
        assertThat(printedTotal)
                .isEqualTo(sum.filter(_ -> bill.missing().isEmpty())
                        .map(total -> String.format(Locale.ROOT, "%,.2f EUR", total)));
        printedTotal.ifPresent(
                total -> assertThat(signed.summary().getFirst().toString()).contains(": " + total));
    }

    /// Every change is printed, and those on which a verdict depends are signed.
    private static void assertConditions(Report signed, String printed, DesignResult design, BillOfMaterials bill) {
        List<String> conditions = DecisionReportTest.conditionsAndPrerequisites(signed);
        for (Change change : design.changes()) {
            Optional<DesignCondition> work = DesignCondition.of(change);
            boolean decisive = !change.isRequested(design.scenario())
                    && design.requirements().stream()
                            .anyMatch(verdict -> verdict.finalState() != VerdictState.NOT_MET
                                    && verdict.conditions().contains(change));
            if (work.isEmpty()) {
                assertThat(bill.items()).as(change.text()).isNotEmpty();
                boolean cited = design.requirements().stream()
                        .anyMatch(verdict -> verdict.finalState() == VerdictState.MET_IF
                                && verdict.conditions().contains(change));
                assertThat(!decisive || !cited || conditions.contains("Make the listed purchases."))
                        .as(change.text())
                        .isTrue();
            } else {
                String start = work.get().text().replaceFirst("\\.$", "");
                // A replication frequency may go on to name its groups.
                assertThat(printed).contains(work.get().detail().replaceFirst("\\.$", ""));
                assertThat(!decisive || conditions.stream().anyMatch(text -> text.startsWith(start)))
                        .as(start)
                        .isTrue();
            }
        }
        // A condition finds the verdicts that rest on it by its change.
        assertThat(design.requirements())
                .flatMap(RequirementVerdict::conditions)
                .allSatisfy(change -> assertThat(design.changes())
                        .filteredOn(change::hasSameEffect)
                        .hasSize(1));
        design.limits().forEach(limit -> assertThat(conditions).anyMatch(text -> text.contains(limit.condition())));
        assertThat(DecisionReportTest.bullets(signed, "Open questions"))
                .isEqualTo(design.questions().stream().map(Check::text).toList());
    }
}
