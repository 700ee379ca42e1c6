package io.faultline.cli;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.format.PriceFile;
import io.faultline.advisor.format.ScenarioReader;
import io.faultline.cli.output.OutputFile;
import io.faultline.cli.rules.RuleOptions;
import io.faultline.cli.rules.UntestedRules;
import io.faultline.cli.verdict.VerdictExit;
import io.faultline.planning.environment.EnvironmentOptions;
import io.faultline.planning.report.AdviceSummary;
import io.faultline.planning.report.BillOfMaterials;
import io.faultline.planning.report.BillOfMaterialsJson;
import io.faultline.planning.report.BillOfMaterialsWorkbook;
import io.faultline.planning.report.DecisionNotes;
import io.faultline.planning.report.DecisionReport;
import io.faultline.planning.report.EnvironmentFindings;
import io.faultline.planning.report.Report;
import io.faultline.planning.report.ReportMarkdown;
import io.faultline.planning.report.ReportText;
import io.faultline.planning.report.json.AssessmentJson;
import io.faultline.planning.report.json.ProofJson;
import io.faultline.planning.report.word.ReportWord;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.verdict.Threshold;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.DesignProof;
import io.faultline.planning.simulation.Proof;
import io.faultline.planning.status.TodayColumn;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.source.Yaml;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Assesses a scenario, optionally for the hosts and VMs of an inventory, and prints the advice.
@Command(
        name = "advise",
        description = "Evaluate a scenario and print the recommendation as JSON, a summary, text, Markdown or Word.",
        mixinStandardHelpOptions = true)
final class AdviseCommand implements Callable<Integer> {

    private enum Format {
        JSON,
        SUMMARY,
        TEXT,
        MARKDOWN,
        DOCX
    }

    @Parameters(
            paramLabel = "FILE",
            description = "YAML file with the requirements and the environment; see scenario-files.md")
    private Path file = Path.of("");

    @Mixin
    private RuleOptions ruleOptions = new RuleOptions();

    @Option(
            names = "--prove",
            description = "simulate each design with up to 20 seeded failures per requirement; with --inventory, "
                    + "also simulate each host, storage and site failure")
    private boolean prove;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "random seed for the simulated failures; default: ${DEFAULT-VALUE}")
    private long seed = Proof.SEED;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "json, summary, text, markdown or docx; default: json")
    private String format = "json";

    @Option(names = "--output", paramLabel = "FILE", description = "with --format docx: the Word file to write")
    private @Nullable Path document;

    @Option(
            names = "--prices",
            paramLabel = "FILE",
            description = "a price file, whose prices and own lines are added to those of the scenario")
    private @Nullable Path prices;

    @Option(
            names = "--as-printed",
            description = "with --format text or markdown: leave out the rule IDs, lists of VMs, sources and "
                    + "scenario file, as the printed record does")
    private boolean asPrinted;

    @Option(
            names = "--fail-on",
            paramLabel = "VERDICT",
            description = "not-met, unknown or met-if: exit with code 3 if the recommended design has that verdict "
                    + "or a worse one; the output is still printed")
    private @Nullable String failOn;

    @Option(
            names = "--fail-on-displayed",
            paramLabel = "VERDICT",
            description = "the same for the verdict that the summary shows, for which a purchase that you asked "
                    + "for is no condition")
    private @Nullable String failOnDisplayed;

    @Option(
            names = "--inventory",
            paramLabel = "FILE",
            description = "take the hosts and VMs from an inventory; repeat the option for each of its files")
    private List<Path> inventory = List.of();

    @Mixin
    private InventoryFiles inventoryFiles = new InventoryFiles();

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            description = "the cluster of the inventory; default: the one with the most VMs")
    private @Nullable String cluster;

    @Option(
            names = "--second-site",
            paramLabel = "NAME",
            description = "the cluster of the inventory that is the second site; default: the one with the replicas")
    private String secondSite = "";

    @Option(
            names = "--bill-of-materials",
            paramLabel = "FILE",
            description = "also write the purchases of the recommended design to an xlsx file")
    private @Nullable Path billOfMaterials;

    @Option(
            names = "--runbook",
            paramLabel = "FILE",
            description = "run the PowerShell runbook of the recommended design in the simulator, and write it "
                    + "to this file as Markdown")
    private @Nullable Path runbook;

    private int verdictCode;

    @Override
    public Integer call() {
        int code = Answers.orProblems(this::advise);
        return code == 0 ? verdictCode : code;
    }

    private void advise() {
        Format output = OptionInput.choice("--format", format, Format.values());
        var exit = VerdictExit.of(failOn, failOnDisplayed);
        if (inventory.isEmpty()) {
            inventoryFiles.requireUnused();
        }
        if (cluster != null && inventory.isEmpty()) {
            throw ProblemException.of(Problem.at("--cluster", 0, cluster, "A cluster is selected from an inventory.")
                    .maybe("Add --inventory FILE."));
        }
        if (billOfMaterials != null) {
            new OfficeFile("--bill-of-materials", "bill.xlsx").validate(billOfMaterials, inventory);
        }
        validateDocument(output);
        Optional<RunbookFile> runbookFile = Optional.ofNullable(runbook).map(RunbookFile::new);
        runbookFile.ifPresent(target -> target.validate(
                Stream.concat(Stream.concat(Stream.of(file), ruleOptions.policyFile().stream()), inventory.stream())
                        .toList()));
        if (!secondSite.isEmpty() && inventory.isEmpty()) {
            throw ProblemException.of(
                    Problem.at("--second-site", 0, secondSite, "A second site is selected from an inventory.")
                            .maybe("Add --inventory FILE."));
        }
        String text = Answers.text(file);
        Scenario given = ScenarioReader.read(file.toString(), text);
        if (prices != null) {
            given = PriceFile.addTo(given, prices.toString(), Answers.text(prices));
        }
        ScenarioReader.warnings(file.toString(), text).forEach(Answers::warn);
        Advisor advisor = ruleOptions.loadAdvisor();
        ProductLimits limits = advisor.library().limits();
        Scenario scenario = ruleOptions.applyTo(given, Yaml.read(file.toString(), text), advisor.library());
        Optional<InventoryAdvice> imported = inventory.isEmpty()
                ? Optional.empty()
                : Optional.of(InventoryAdvice.read(
                        file,
                        scenario,
                        inventoryFiles.read(inventory),
                        new EnvironmentOptions(cluster == null ? "" : cluster, false, secondSite),
                        advisor));
        Assessor assessor = new Assessor(advisor);
        Scenario assessed = imported.map(InventoryAdvice::scenario).orElse(scenario);
        Assessment calculated = assessor.assess(assessed);
        assessed.warnings().forEach(warning -> Answers.warn(file + ": " + warning));
        List<DesignProof> proofs = prove
                ? calculated.designs().stream()
                        .map(design -> DesignProof.run(design, limits, seed))
                        .toList()
                : List.of();
        // Only the JSON has the failures of the alternatives.
        List<InventoryAdvice.Sweep> sweeps = imported.stream()
                .flatMap(advice -> proofs.stream()
                        .limit(output == Format.JSON ? proofs.size() : 1)
                        .map(proof -> advice.sweep(proof.design())))
                .toList();
        Assessment assessment = prove
                ? calculated.withSimulated(IntStream.range(0, proofs.size())
                        .mapToObj(index -> proofs.get(index)
                                .design()
                                .withSweep(
                                        index < sweeps.size()
                                                ? sweeps.get(index).results()
                                                : List.of()))
                        .toList())
                : calculated;
        if (billOfMaterials != null) {
            OutputFile.write(
                    billOfMaterials, BillOfMaterialsWorkbook.write(BillOfMaterials.of(assessment.recommended())));
        }
        runbookFile.ifPresent(target -> target.write(assessment, limits));
        var untested = UntestedRules.of(advisor);
        switch (output) {
            case JSON -> {
                ObjectNode answer = json(assessment, proofs, assessor);
                imported.ifPresent(advice -> answer.set("environment", advice.json(sweeps)));
                Answers.print(Stream.of(untested.mark(answer)));
            }
            case SUMMARY -> System.out.print(untested.mark(AdviceSummary.write(assessment)));
            case TEXT ->
                System.out.print(untested.mark(ReportText.write(report(assessment, proofs, assessor, imported))));
            case MARKDOWN ->
                System.out.writeBytes(
                        untested.mark(ReportMarkdown.write(report(assessment, proofs, assessor, imported)))
                                .getBytes(StandardCharsets.UTF_8));
            case DOCX ->
                OutputFile.write(
                        Objects.requireNonNull(document),
                        ReportWord.write(
                                report(assessment, proofs, assessor, imported),
                                untested.mark("").strip()));
        }
        System.out.flush();
        verdictCode = exit.report(assessment.recommended());
    }

    /// A document is never printed, because Windows PowerShell would re-encode it on the way to a file.
    private void validateDocument(Format output) {
        if ((output == Format.DOCX) != (document != null)) {
            throw ProblemException.of(Problem.at("--format", 0, format, "--format docx and --output belong together.")
                    .maybe(
                            document == null
                                    ? "Add --output decision.docx."
                                    : "Add --format docx, or remove --output."));
        }
        if (document != null) {
            new OfficeFile("--output", "decision.docx").validate(document, inventory);
        }
    }

    private ObjectNode json(Assessment assessment, List<DesignProof> proofs, Assessor assessor) {
        ObjectNode answer = AssessmentJson.of(assessment);
        for (int index = 0; index < assessment.designs().size(); index++) {
            AssessmentJson.designAt(answer, index)
                    .set(
                            "billOfMaterials",
                            BillOfMaterialsJson.write(
                                    BillOfMaterials.of(assessment.designs().get(index))));
        }
        if (prove) {
            ArrayNode array = answer.putArray("proofs");
            proofs.forEach(proof -> array.add(
                    ProofJson.of(proof).set("thresholds", AssessmentJson.thresholds(thresholds(assessor, proof)))));
        }
        return answer;
    }

    private Report report(
            Assessment assessment, List<DesignProof> proofs, Assessor assessor, Optional<InventoryAdvice> imported) {
        Optional<DesignProof> proof = proofs.stream().findFirst();
        Optional<EnvironmentFindings> findings =
                imported.map(advice -> advice.findings(assessment.recommended(), prove));
        Report report = DecisionReport.write(
                assessment.scenario(),
                assessment.allDesigns(),
                0,
                proof,
                proof.map(finished -> thresholds(assessor, finished)).orElse(List.of()),
                findings,
                imported.map(advice -> advice.today(findings.orElseThrow(), assessor))
                        .orElseGet(() -> TodayColumn.of(assessment.scenario(), assessor)),
                DecisionNotes.NONE,
                seed);
        return asPrinted ? report.asPrinted() : report;
    }

    private static List<Threshold> thresholds(Assessor assessor, DesignProof proof) {
        return assessor.thresholds(proof.design()).finish();
    }
}
