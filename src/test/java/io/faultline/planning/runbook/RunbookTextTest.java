package io.faultline.planning.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.console.cmdlet.RealCmdlet;
import io.faultline.testing.PowerShell7;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("long")
class RunbookTextTest {

    /// From the Az.RecoveryServices reference. For this module, the console's list has only unsupported parameters.
    private static final String SITE_RECOVERY = """
            Get-AzRecoveryServicesVault Name
            Set-AzRecoveryServicesAsrVaultContext Vault
            Get-AzRecoveryServicesAsrFabric FriendlyName
            Get-AzRecoveryServicesAsrProtectionContainer Fabric
            Get-AzRecoveryServicesAsrJob Job
            Get-AzRecoveryServicesAsrPolicy Name
            Get-AzRecoveryServicesAsrRecoveryPlan
            Get-AzRecoveryServicesAsrFabric
            Get-AzRecoveryServicesAsrPolicy
            Get-AzRecoveryServicesAsrProtectionContainerMapping ProtectionContainer
            Get-AzRecoveryServicesAsrReplicationProtectedItem ProtectionContainer
            New-AzRecoveryServicesAsrPolicy Name ReplicationProvider ReplicationFrequencyInSeconds NumberOfRecoveryPointsToRetain
            New-AzRecoveryServicesAsrProtectionContainerMapping Name Policy PrimaryProtectionContainer
            New-AzRecoveryServicesAsrRecoveryPlan Name PrimaryFabric Azure FailoverDeploymentModel ReplicationProtectedItem
            Start-AzRecoveryServicesAsrTestFailoverJob ReplicationProtectedItem Direction
            Start-AzRecoveryServicesAsrTestFailoverCleanupJob ReplicationProtectedItem
            Start-AzRecoveryServicesAsrUnplannedFailoverJob ReplicationProtectedItem Direction
            Start-AzRecoveryServicesAsrCommitFailoverJob ReplicationProtectedItem
            """;

    @Test
    void theCodeBlocksAreExactlyTheScriptsThatRan() {
        Runbook runbook = ExampleRunbook.TWO_CLUSTERS.runbook();
        Node document = Parser.builder().build().parse(RunbookMarkdown.write(runbook));
        List<String> blocks = new ArrayList<>();
        for (Node node = document.getFirstChild(); node != null; node = node.getNext()) {
            if (node instanceof FencedCodeBlock code) {
                blocks.add(code.getLiteral().stripTrailing());
            }
        }

        assertThat(blocks)
                .hasSameElementsAs(runbook.procedures().stream()
                        .flatMap(run -> run.steps().stream()
                                .map(step -> run.parameter()
                                        .map(parameter -> parameter.asking(step.code()))
                                        .orElse(step.code())))
                        .filter(code -> !code.isEmpty())
                        .toList());
        assertThat(HtmlRenderer.builder().build().render(document))
                .contains("It has not run on real hosts.")
                .doesNotContain("<b>", "<i>");
    }

    @Test
    void tiersFailOverInOrderAndChangedNamesAreListed() {
        Runbook runbook = ExampleRunbook.TWO_CLUSTERS.runbook();

        assertThat(runbook.steps().get(1).script()).containsSubsequence("'SQL[12]'", "'O''Brien'");
        assertThat(String.join("\n", runbook.notes()))
                .contains("must be renamed", "BROKER1", "leave compression on")
                .doesNotContain("Prod", "hv0");
        assertThat(String.join("\n", runbook.inSimulationOrder().getFirst().preconditions()))
                .containsOnlyOnce("stands for")
                .contains("n".repeat(70));
    }

    @Test
    void powerShellParsesEveryStepAndFindsOnlyDocumentedCommands(@TempDir Path folder)
            throws IOException, InterruptedException {
        JsonMapper json = new JsonMapper();
        Path input = Files.writeString(
                folder.resolve("steps.json"),
                json.writeValueAsString(Stream.of(ExampleRunbook.values())
                        .flatMap(example -> example.runbook().printed().stream())
                        .flatMap(procedure -> procedure.steps().stream())
                        .map(RunbookStep::script)
                        .filter(script -> !script.isEmpty())
                        .toList()));
        Path output = folder.resolve("parsed.json");

        PowerShell7.run(folder.resolve("log.txt"), Path.of("src/test/resources/runbook/parse.ps1"), input, output);

        JsonNode parsed = json.readTree(Files.readString(output));
        assertThat(parsed.path("literals").valueStream().map(JsonNode::asString))
                .containsAll(ExampleRunbook.NAMES);
        assertThat(parsed.path("commands").valueStream().map(JsonNode::asString))
                .hasSizeGreaterThan(50)
                .allMatch(RunbookTextTest::isDocumented);
        assertThat(List.of("Install-HostUpdate", "Get-VM Cluster")).noneMatch(RunbookTextTest::isDocumented);
    }

    @Test
    void powerShellContinuesAFailoverPastAMissingReplica(@TempDir Path folder)
            throws IOException, InterruptedException {
        Path input = Files.writeString(
                folder.resolve("steps.json"),
                new JsonMapper()
                        .writeValueAsString(scripts(ExampleRunbook.TWO_SITES.runbook())
                                .limit(4)
                                .toList()));
        Path log = folder.resolve("log.txt");

        PowerShell7.run(log, Path.of("src/test/resources/runbook/failover.ps1"), input);

        assertThat(Files.readAllLines(log))
                .contains("Running: VM01 VM03 VM04 VM05 VM06")
                .filteredOn(line -> line.startsWith("Failed for"))
                .hasSize(3)
                .containsOnly("Failed for: VM02 (Not found on DR01 DR02, or its host does not answer.)");
    }

    /// Checks the name of a cmdlet, followed by those of its parameters.
    private static boolean isDocumented(String command) {
        String[] words = command.split(" ", -1);
        return SITE_RECOVERY.lines().anyMatch(command::equals)
                || (RealCmdlet.find(words[0]).isPresent()
                        && Stream.of(words)
                                .skip(1)
                                .filter(name -> !name.equals("ErrorAction"))
                                .allMatch(name -> RealCmdlet.parameters(words[0], name).stream()
                                        .anyMatch(real -> real.name().equalsIgnoreCase(name)
                                                || real.aliases().contains(name))));
    }

    private static Stream<String> scripts(Runbook runbook) {
        return runbook.steps().stream().filter(step -> !step.isManual()).map(RunbookStep::script);
    }
}
