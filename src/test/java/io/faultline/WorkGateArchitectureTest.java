package io.faultline;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Keeps expensive work behind [io.faultline.coordination.gate.WorkGate] in the modules that serve users.
class WorkGateArchitectureTest {

    private static final List<String> MODULES =
            List.of("ui", "workbench", "planning/workshop", "authoring", "course", "account", "privacy", "lti", "oidc");

    private static final Pattern CONCURRENCY = Pattern.compile(
            "Thread\\s*(\\.|::)(ofVirtual|ofPlatform|startVirtualThread)|new (Thread|Semaphore|\\w*PoolExecutor)\\("
                    + "|Executors\\.|ForkJoinPool|\\.\\w+Async\\(|@Async|\\.parallel(Stream)?\\(");

    private static final Pattern ENGINES = Pattern.compile(
            "new (Assessor|RunningCluster|Proof|DesignSimulation|FailureSweep|RunbookRun|RehearsalCheck|ScriptPlayback"
                    + "|SandboxReplay|LintProcess)\\("
                    + "|\\b(RunbookRun\\.complete|InventoryReader\\.(open|read)|ExerciseGenerator\\.\\w+"
                    + "|TryMeter\\.summarize|AnalysisSubject\\.current)\\(");

    @Test
    void nothingElseStartsThreadsOrLimitsWork() throws IOException {
        assertThat(filesWith(CONCURRENCY))
                .as("Submit expensive work to the WorkGate")
                .containsExactlyInAnyOrder(
                        // These only move a page update, a notification or a query off a thread that must not wait.
                        "AccountConfiguration",
                        "CalculationStatus",
                        "ExerciseServices",
                        "Facilitation",
                        "Feed",
                        "Later",
                        "ProgressIndicator",
                        "RehearsalSession",
                        "SolutionRecordings",
                        "SweepFollower",
                        "WorkshopChanges",
                        // These run attempts and grading, which are never refused.
                        "AttemptWorkers",
                        "RegradeRunner",
                        "Retries",
                        "WorkbenchClock",
                        "WorkbenchConfiguration",
                        // This measures how long a page update would wait.
                        "JvmLoad",
                        // These run at the start of the demo, and in a process of their own.
                        "SampleClassSeeder",
                        "LintWorker");
    }

    @Test
    void onlyWorkThatHasPassedTheGateCallsTheEngines() throws IOException {
        assertThat(filesWith(ENGINES))
                .as("Call it in a slot of the WorkGate, and then list the class here")
                .containsExactlyInAnyOrder(
                        // These run the design rules a few times, while a page is built.
                        "DesignCalculator",
                        "TodayAssessment",
                        "InventoryUploadPane",
                        "ProcessLinter",
                        "RecordedExercises",
                        "RehearsalSession",
                        "StatusUpdater",
                        "RunbookSimulations",
                        "SandboxReplay",
                        "SandboxReplays",
                        "Sandboxes",
                        "ScenarioAnalysis",
                        "SweepJob",
                        "TryReplays");
    }

    private static Set<String> filesWith(Pattern pattern) throws IOException {
        Set<String> names = new TreeSet<>();
        for (String module : MODULES) {
            try (var files = Files.walk(Path.of("src/main/java/io/faultline", module))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    if (pattern.matcher(Files.readString(file)).find()) {
                        names.add(file.getFileName().toString().replace(".java", ""));
                    }
                }
            }
        }
        return names;
    }
}
