package io.faultline.cli.audit;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.cli.Answers;
import io.faultline.cli.InventoryFiles;
import io.faultline.cli.OptionInput;
import io.faultline.cli.rules.RuleOptions;
import io.faultline.cli.rules.UntestedRules;
import io.faultline.cli.verdict.VerdictExit;
import io.faultline.planning.assessment.compliance.ComplianceBuilder;
import io.faultline.planning.assessment.current.CurrentCluster;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.InventoryClusters;
import io.faultline.planning.report.ComplianceSections;
import io.faultline.planning.report.ReportText;
import io.faultline.planning.report.json.ComplianceJson;
import io.faultline.planning.result.compliance.ComplianceState;
import io.faultline.planning.result.compliance.ComplianceTable;
import io.faultline.planning.result.compliance.ComplianceTable.Column;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.status.ClusterAssessment;
import io.faultline.planning.status.ResilienceStatus;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.source.Yaml;
import io.faultline.units.Plural;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/// Compares every cluster of some inventories with a policy, without searching for designs.
@Command(
        name = "audit",
        description = "Check the existing clusters of inventories against a policy. Exits with code 3 on a violation.",
        mixinStandardHelpOptions = true)
public final class AuditCommand implements Callable<Integer> {

    private enum Format {
        TABLE,
        JSON,
        JUNIT
    }

    private enum FailOn {
        VIOLATION,
        UNKNOWN
    }

    private static final int CLUSTERS_PER_MESSAGE = 25;

    @Parameters(
            paramLabel = "INVENTORY",
            arity = "1..*",
            description = "an export, or a folder or zip archive with the files of one export; see inventory.md")
    private List<Path> inventories = List.of();

    @Mixin
    private RuleOptions ruleOptions = new RuleOptions();

    @Mixin
    private InventoryFiles reader = new InventoryFiles();

    @Option(names = "--format", paramLabel = "FORMAT", description = "table, json or junit; default: table")
    private String format = "table";

    @Option(
            names = "--fail-on",
            paramLabel = "STATE",
            description = "violation, or unknown to fail also if a figure is missing; default: violation")
    private String failOn = "violation";

    @Override
    public Integer call() {
        Format output = OptionInput.choice("--format", format, Format.values());
        boolean unknownFails = OptionInput.choice("--fail-on", failOn, FailOn.values()) == FailOn.UNKNOWN;
        Advisor advisor = ruleOptions.loadAdvisor();
        var rules = new Assessor(advisor);
        Scenario scenario = ruleOptions.applyTo(
                new Scenario("", Map.of(), Holdings.UNKNOWN, List.of()), Yaml.read("audit", "{}"), advisor.library());
        if (!ComplianceBuilder.hasLimits(scenario.policy(), rules)) {
            throw ProblemException.of(
                    ruleOptions
                            .policyFile()
                            .map(file -> Problem.at(file.toString(), 0, "", "The policy sets no limit to check.")
                                    .maybe("Add one, such as spareHosts: N+1."))
                            .orElseGet(
                                    () -> Problem.at("audit", 0, "", "An audit needs a policy.")
                                            .maybe(
                                                    "Add --policy FILE, or --rules with a policy rule; see policies.md in the manual.")));
        }
        List<ResilienceStatus> statuses = new ArrayList<>();
        ComplianceTable table = audit(scenario, rules, statuses::add);
        var untested = UntestedRules.of(advisor);
        switch (output) {
            case TABLE -> {
                System.out.print(untested.mark(ReportText.write(ComplianceSections.audit(table, basis(scenario)))));
                for (int index = 0; index < statuses.size(); index++) {
                    System.out.print(
                            StatusReport.text(table.columns().get(index).name(), statuses.get(index)));
                }
            }
            case JSON ->
                Answers.print(Stream.of(untested.mark(json(table, statuses))
                        .put("policy", scenario.policy().name())
                        .put(
                                "assessmentDate",
                                scenario.assessmentDate().orElseThrow().toString())));
            case JUNIT ->
                System.out.writeBytes(JunitReport.write(table, unknownFails).getBytes(StandardCharsets.UTF_8));
        }
        System.out.flush();
        if (output != Format.TABLE) {
            System.err.println(untested.mark(table.headline()));
        }
        boolean fails =
                table.count(ComplianceState.VIOLATES) > 0 || (unknownFails && table.count(ComplianceState.UNKNOWN) > 0);
        return fails ? VerdictExit.VERDICT_REACHED : 0;
    }

    private static ObjectNode json(ComplianceTable table, List<ResilienceStatus> statuses) {
        ObjectNode root = ComplianceJson.of(table);
        for (int index = 0; index < statuses.size(); index++) {
            StatusReport.addTo((ObjectNode) root.path("clusters").path(index), statuses.get(index));
        }
        return root;
    }

    private static String basis(Scenario scenario) {
        String name = scenario.policy().name();
        return (name.isEmpty() ? "" : "Policy: " + name + ". ") + "Assessment date: "
                + scenario.assessmentDate().orElseThrow() + ".";
    }

    private ComplianceTable audit(Scenario scenario, Assessor rules, Consumer<ResilienceStatus> assessed) {
        List<Column> columns = new ArrayList<>();
        List<Path> sources = new ArrayList<>();
        for (Path inventory : inventories) {
            InventoryClusters clusters = InventoryClusters.of(reader.read(List.of(inventory)), rules.limits());
            List<InventoryClusters.Summary> summaries = clusters.summaries();
            List<Environment> environments = clusters.environments(false, scenario);
            for (int index = 0; index < summaries.size(); index++) {
                String name = summaries.get(index).name();
                Environment environment = environments.get(index);
                Stream.concat(environment.warnings().stream(), environment.scenario().warnings().stream())
                        .forEach(warning -> Answers.warn(name + ": " + warning));
                ResilienceStatus status = new ClusterAssessment(
                                CurrentCluster.of(environment, clusters.volumeBytes(name), rules), rules)
                        .calculate();
                assessed.accept(status);
                columns.add(new Column(name, status.compliance()));
                sources.add(inventory);
                if (columns.size() % CLUSTERS_PER_MESSAGE == 0) {
                    System.err.println("Checked " + Plural.grouped(columns.size(), "cluster") + "...");
                }
            }
        }
        warnOfUnusedExceptions(scenario, columns);
        return new ComplianceTable(withDistinctNames(columns, sources));
    }

    private static void warnOfUnusedExceptions(Scenario scenario, List<Column> columns) {
        scenario.exemptions().stream()
                .filter(entry -> !entry.cluster().isEmpty()
                        && columns.stream().noneMatch(column -> column.name().equalsIgnoreCase(entry.cluster())))
                .forEach(entry -> Answers.warn("The exception for " + entry.rule() + " names the cluster '"
                        + entry.cluster() + "', which is in none of the inventories."));
    }

    /// Adds the inventory to the name of a cluster if another one has the same name.
    private static List<Column> withDistinctNames(List<Column> columns, List<Path> sources) {
        Map<String, Long> counts = columns.stream().collect(Collectors.groupingBy(Column::name, Collectors.counting()));
        return IntStream.range(0, columns.size())
                .mapToObj(index -> {
                    Column column = columns.get(index);
                    return counts.getOrDefault(column.name(), 0L) == 1
                            ? column
                            : new Column(column.name() + " (" + sources.get(index) + ")", column.compliance());
                })
                .toList();
    }
}
