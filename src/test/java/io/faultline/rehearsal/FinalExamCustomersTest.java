package io.faultline.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.advisor.Technology;
import io.faultline.advisor.format.ScenarioReader;
import io.faultline.console.CommandTraits;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.grading.HealthResult;
import io.faultline.grading.Sheet;
import io.faultline.grading.TestResult;
import io.faultline.grading.Verdict;
import io.faultline.lab.Check;
import io.faultline.lab.Guard;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.Scoring;
import io.faultline.lab.Sentence;
import io.faultline.lab.TextBlock;
import io.faultline.lab.Variant;
import io.faultline.lab.course.CourseUnit;
import io.faultline.lab.course.FinalExamPlan;
import io.faultline.lab.reader.CustomerSeries;
import io.faultline.lab.reader.DiagnosticCommands;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.testing.SharedAssessments;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// The customers of the final exam need different designs, and only a complete one passes.
@NullMarked
@Tag("long")
class FinalExamCustomersTest {

    private static final LabLibrary LABS = LabLibrary.shipped();
    private static final Lab SERIES = LABS.lab(FinalExamPlan.BUILD_ID);

    static List<String> customers() {
        return LABS.course().finalExam().orElseThrow().customers();
    }

    static List<String> someCustomers() {
        return Sweep.every(3, customers());
    }

    @Test
    void seedsDrawSixCustomersAboutEquallyOftenAndAStoredSeriesDrawsTheSame() {
        Lab stored = LabLibrary.kept(SERIES.id(), SERIES.source().files());
        Map<String, Long> counts = LongStream.range(0, 600)
                .mapToObj(seed -> Play.of(stored, seed, Mode.EXAM).lab().title())
                .collect(Collectors.groupingBy(title -> title, Collectors.counting()));

        assertThat(counts).hasSize(6).allSatisfy((_, count) -> assertThat(count).isBetween(70L, 130L));
        assertThat(stored.hash()).isEqualTo(SERIES.hash());
        assertThat(stored.points()).isEqualTo(100);
        assertThat(Play.of(stored, 5, Mode.EXAM).variant().values())
                .isEqualTo(Play.of(SERIES, 5, Mode.EXAM).variant().values());
        assertThat(LABS.offered()).doesNotContainAnyElementsOf(customers());
    }

    /// Stored attempts depend on these draws.
    @Test
    void theDrawIsFixed() {
        assertThat(LongStream.rangeClosed(1, 4)
                        .mapToObj(
                                seed -> CustomerSeries.customerOf(SERIES, seed).orElseThrow()))
                .containsExactly("customer-clinic", "customer-law-firm", "customer-hotel", "customer-bakery");
    }

    @ParameterizedTest
    @MethodSource("customers")
    void theReferenceEarnsAllPointsWithTheTechnologiesThatTheAdvisorRecommends(String customer) {
        seedsOf(customer).limit(Sweep.of(3, 20)).forEach(seed -> {
            LabRun run = LabRun.of(Play.of(SERIES, seed, Mode.EXAM), golden(customer), _ -> {});
            FabricState built = run.stage().state();
            List<String> lost = Damage.submit(run);
            String scenario = run.play()
                    .variant()
                    .text(LABS.folder(customer).read("scenario.yaml").orElseThrow());

            assertThat(run.sheet().score().earned())
                    .as("seed %s: %s", seed, lost)
                    .isEqualTo(100);
            assertThat(SharedAssessments.of(ScenarioReader.read("scenario.yaml", scenario))
                            .recommended()
                            .technologies())
                    .containsExactlyInAnyOrderElementsOf(technologiesOf(run, built));
        });
    }

    private static Set<Technology> technologiesOf(LabRun run, FabricState built) {
        Set<Technology> used = EnumSet.noneOf(Technology.class);
        if (built.vms().stream().anyMatch(Vm::isClustered)) {
            used.add(Technology.FAILOVER_CLUSTERING);
        }
        if (run.sheet().verdict("live-migration").filter(LabRun::isEarned).isPresent()) {
            used.add(Technology.LIVE_MIGRATION);
        }
        if (!built.storage().pools().isEmpty()) {
            used.add(Technology.STORAGE_SPACES_DIRECT);
        }
        if (!built.replicas().current().isEmpty()) {
            used.add(Technology.HYPER_V_REPLICA);
        }
        if (run.events().anyMatch(event -> event.name().equals("StorageMigrationCompleted"))) {
            used.add(Technology.STORAGE_LIVE_MIGRATION);
        }
        return used;
    }

    @ParameterizedTest
    @MethodSource("customers")
    void doingNothingFailsAndSoDoesLeavingOutAnyCommand(String customer) {
        seedsOf(customer).limit(Sweep.of(1, 20)).forEach(seed -> {
            List<Move> moves = golden(customer).moves();
            assertThat(points(seed, List.of())).as("doing nothing").isZero();
            for (Move omitted : moves.stream().filter(Move::does).toList()) {
                assertThat(points(
                                seed,
                                moves.stream()
                                        .filter(move -> !move.equals(omitted))
                                        .toList()))
                        .as("seed %s without %s", seed, omitted.text())
                        .isLessThan(SERIES.scoring().pass());
            }
        });
    }

    @ParameterizedTest
    @MethodSource("customers")
    void aPlausibleWrongDesignFails(String customer) {
        List<String> wrong = wrongSolutions(customer);
        assertThat(wrong).hasSizeGreaterThanOrEqualTo(3);
        seedsOf(customer)
                .limit(Sweep.of(2, 20))
                .forEach(seed -> wrong.forEach(name -> assertThat(points(
                                seed,
                                LabSolution.read(LABS.folder(customer), name, LABS.lab(customer))
                                        .moves()))
                        .as("%s with seed %s", name, seed)
                        .isLessThan(SERIES.scoring().pass())));
    }

    static List<Arguments> designs() {
        return Stream.of(true, false)
                .flatMap(san -> Stream.of(2, 3, 4)
                        .flatMap(nodes -> Stream.of(
                                        "",
                                        "-DiskWitness '{{lun.small}}'",
                                        "-FileShareWitness '\\\\{{share.good}}\\Spare'",
                                        "-CloudWitness -AccountName a -AccessKey k")
                                .map(witness -> Arguments.of(san, nodes, witness))))
                .toList();
    }

    /// A design is its storage, number of nodes and witness. For everything else, it gets each customer's best choice.
    @ParameterizedTest
    @MethodSource("designs")
    void noDesignPassesMoreThanTwoCustomers(boolean san, int nodes, String witness) {
        List<String> passed = customers().stream()
                .filter(customer ->
                        LABS.lab(customer).check("storage-spaces-direct").isEmpty() == san)
                .filter(customer -> {
                    long seed = seedsOf(customer).findFirst().orElseThrow();
                    Variant variant = Play.of(SERIES, seed, Mode.EXAM).variant();
                    List<Move> moves = new ArrayList<>(golden(customer).moves());
                    moves.removeIf(move -> move.text().startsWith("Set-ClusterQuorum"));
                    moves.set(
                            0,
                            typed("New-Cluster -Name CLU1 -StaticAddress 10.0.0.50 -NoStorage -Node "
                                    + String.join(
                                            ", ",
                                            List.of("HV01", "HV02", "HV03", "HV04")
                                                    .subList(0, nodes))));
                    if (!witness.isEmpty()) {
                        moves.add(typed("Set-ClusterQuorum -Cluster CLU1 "
                                + variant.text(witness)
                                        .replace("{{share.good}}", "FS1")
                                        .replace("{{lun.small}}", "Cluster Disk 2")));
                    }
                    return points(seed, moves) >= SERIES.scoring().pass();
                })
                .toList();

        assertThat(passed).hasSizeLessThanOrEqualTo(2);
    }

    @ParameterizedTest
    @MethodSource("customers")
    void aCustomerNamesNoTechnologyAndNeedsOnlyTaughtCommands(String customer) {
        Lab lab = LABS.lab(customer);
        Set<String> taught = LABS.course().units().stream()
                .flatMap(unit -> unit.lab().stream())
                .flatMap(id -> DiagnosticCommands.runIn(LABS.lab(id)).stream())
                .collect(Collectors.toSet());
        List<Move> commands =
                golden(customer).moves().stream().filter(Move::does).toList();
        Stream<String> shown = Stream.of(
                        lab.steps().getFirst().text().stream().flatMap(block -> switch (block) {
                            case TextBlock.Html html -> Stream.of(html.html());
                            case TextBlock.Task task -> Stream.of(task.html());
                            default -> Stream.<String>empty();
                        }),
                        lab.scoring().essential().stream().map(Scoring.EssentialOutcome::goal),
                        lab.guards().stream().map(Guard::rule))
                .flatMap(texts -> texts);

        assertThat(shown)
                .noneMatch(
                        Pattern.compile("(?i)cluster|replica|quorum|witness|migrat|Spaces|S2D|failover|compatib|mirror")
                                .asPredicate());
        assertThat(commands)
                .hasSizeBetween(14, 17)
                .allSatisfy(move -> assertThat(taught)
                        .containsAll(CommandTraits.calledCmdlets(move.text().replaceAll("\\{\\{.*?}}", "1"))));
        assertThat(lab.checks())
                .extracting(Check::id)
                .isSubsetOf(LABS.course().units().stream().map(CourseUnit::id).toList());
        assertThat(lab.scoring().pass()).isEqualTo(SERIES.scoring().pass());
    }

    private static LongStream seedsOf(String customer) {
        return LongStream.iterate(1, seed -> seed + 1)
                .filter(seed ->
                        CustomerSeries.customerOf(SERIES, seed).orElseThrow().equals(customer));
    }

    private static LabSolution golden(String customer) {
        return LabSolution.read(LABS.folder(customer), "golden.yaml", LABS.lab(customer));
    }

    private static Move typed(String line) {
        return new Move.Typed("", 1, line, Sentence.of(line));
    }

    @ParameterizedTest
    @MethodSource("someCustomers")
    void failedBuildsRankByTheirRequirementsAndOneMistakeCostsOnce(String customer) {
        long seed = seedsOf(customer).findFirst().orElseThrow();
        List<Move> moves = golden(customer).moves();
        Map<Integer, Integer> gradeByTestPoints = new TreeMap<>();
        var softly = new SoftAssertions();
        Stream.concat(
                        moves.stream()
                                .filter(Move::does)
                                .map(omitted -> moves.stream()
                                        .filter(move -> !move.equals(omitted))
                                        .toList()),
                        wrongSolutions(customer).stream()
                                .map(name -> LabSolution.read(LABS.folder(customer), name, LABS.lab(customer))
                                        .moves()))
                .map(build -> submit(seed, build))
                .forEach(sheet -> {
                    List<TestResult> tests = sheet.health().tests();
                    softly.assertThat(chargedTwice(sheet)).isEmpty();
                    tests.forEach(test -> softly.assertThat(test.observed().split("(?<=\\.) (?!The same)"))
                            .extracting(sentence -> sentence.replaceAll("\\b[A-Z]{4,}\\b", "VM"))
                            .doesNotHaveDuplicates());
                    if (sheet.score().penalty() == 0) {
                        gradeByTestPoints.put(
                                sheet.verdicts().stream()
                                        .mapToInt(Verdict::points)
                                        .sum(),
                                sheet.score().earned());
                    }
                });

        softly.assertThat(List.copyOf(gradeByTestPoints.values()))
                .hasSizeGreaterThan(3)
                .isSorted()
                .doesNotHaveDuplicates();
        softly.assertAll();
    }

    @ParameterizedTest
    @MethodSource("someCustomers")
    void damageThatFailsATestIsNotChargedAgain(String customer) {
        long seed = seedsOf(customer).findFirst().orElseThrow();
        Supplier<LabRun> reference = () -> LabRun.of(Play.of(SERIES, seed, Mode.EXAM), golden(customer), _ -> {});
        List<String> twice = new ArrayList<>();
        for (Damage damage : Damage.applicableTo(reference.get().stage().state())) {
            LabRun run = reference.get();
            damage.commands().forEach(run.stage()::submit);
            run.stage().handIn();
            chargedTwice(run.sheet()).forEach(text -> twice.add(damage.name() + ": " + text));
        }

        assertThat(twice).isEmpty();
    }

    /// Returns the damage that costs points beside failed tests, given a build with one mistake.
    private static List<String> chargedTwice(Sheet sheet) {
        return sheet.health().deductions().stream()
                .filter(_ -> !sheet.health().tests().stream().allMatch(TestResult::hasPassed))
                .filter(damage -> damage.overlap().checks().isEmpty())
                .map(HealthResult.Deduction::text)
                .toList();
    }

    private static List<String> wrongSolutions(String customer) {
        return LABS.folder(customer).list(LabSolution.FOLDER).stream()
                .filter(name -> name.startsWith("wrong-"))
                .toList();
    }

    private static int points(long seed, List<Move> moves) {
        return submit(seed, moves).score().earned();
    }

    /// Goes on after a command that fails, as a learner can.
    private static Sheet submit(long seed, List<Move> moves) {
        LabRun run = LabRun.start(Play.of(SERIES, seed, Mode.EXAM));
        moves.forEach(run::attempt);
        run.stage().handIn();
        assertThat(run.sheet().health().tests())
                .as("A design must fail on its fault, and not on a test that cannot run")
                .noneMatch(test -> test.outcome() == TestResult.Outcome.NOT_CHECKED);
        return run.sheet();
    }
}
