package io.faultline.launcher;

import com.sun.management.OperatingSystemMXBean;
import io.faultline.launcher.TestPlan.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Runs the tests and the linters, and prints one total. A failed build, linter, format check or cache training
/// counts as one failed test.
final class TestRun {

    private interface Step {
        void run() throws IOException;
    }

    /// The tests use a copy of their own, so that a server may keep running from `target/app`.
    private static final String APP = "journeys/app";

    /// For a test JVM with its servers and its browser.
    private static final long BYTES_PER_FORK = 3L << 30;

    private final Project project;
    private final TestPlan plan;
    private final boolean incremental;
    private final Path reports;
    private final List<String> properties = new ArrayList<>();
    private final Maven maven;
    private final Progress progress = new Progress();
    private final TestResults results = new TestResults();
    private final List<CompletableFuture<Boolean>> background = new ArrayList<>();
    private final List<CompletableFuture<Boolean>> checks = new ArrayList<>();
    private boolean stoppedEarly;

    TestRun(Project project, TestPlan plan) {
        this.project = project;
        this.plan = plan;
        this.incremental = plan.tier() == Tier.NAMED && !plan.needsJar() && !plan.checks();
        this.reports = project.file(incremental ? DevBuild.FOLDER : "target").resolve("surefire-reports");
        this.maven = new Maven(project);
    }

    /// Returns whether everything passed.
    boolean run() throws IOException {
        FileTrees.delete(reports);
        findPrograms();
        boolean built = step("The build", this::build);
        if (built) {
            test();
        }
        background.forEach(CompletableFuture::join);
        results.read(reports);
        recordFailures(built);
        progress.phase("Finished. The output of the tests is in " + project.nameOf(reports) + ".");
        return results.print(System.out, plan.strict(), remark());
    }

    private String remark() {
        return stoppedEarly
                ? ". The later tiers did not run. Repeat the failures with test --failed, or add --keep-going."
                : plan.tier().remark();
    }

    private void recordFailures(boolean built) throws IOException {
        Map<String, Boolean> outcomes = results.passedByClass();
        if (plan.names().stream().anyMatch(name -> name.contains("#"))) {
            outcomes.values().removeIf(passed -> passed); // the other methods did not run
        }
        boolean checksPassed = checks.stream().allMatch(CompletableFuture::join);
        if (!checksPassed || (built && plan.checks())) {
            outcomes.put(FailedTests.CHECKS, checksPassed);
        }
        FailedTests.update(project, outcomes);
    }

    /// Returns whether the next tier may start, which after a failed test or check needs `--keep-going`.
    private boolean mayContinue() throws IOException {
        var soFar = new TestResults();
        soFar.read(reports);
        stoppedEarly = !plan.keepGoing() && (soFar.hasFailures() || results.hasFailures());
        return !stoppedEarly;
    }

    /// The checks that need no classes use the core that is idle while Maven compiles.
    private void build() throws IOException {
        if (incremental) {
            var build = new DevBuild(project, progress);
            build.update(true);
            properties.addAll(List.of(
                    "-Dfaultline.target=" + DevBuild.FOLDER, "-Dfaultline.classPath=" + build.classPathOptions()));
            return;
        }
        progress.phase("Building Faultline and its tests");
        boolean fresh = new FrontendBundle(project).isFresh();
        if (!fresh && plan.needsJar()) {
            throw new LauncherException(FrontendBundle.STALE);
        } else if (!fresh) {
            results.fail("The frontend bundle", FrontendBundle.STALE);
        }
        maven.removeCopiedResources();
        boolean lint = plan.checks();
        if (lint) {
            check("The TypeScript linters", this::lintTypeScript);
        }
        maven.build(
                List.of(plan.needsJar() ? "package" : "process-test-classes", "-DskipTests", "-Dvaadin.skip=" + !fresh),
                "build.log",
                line -> {
                    maven.report(line, progress);
                    // Not earlier: two Maven wrappers must not download Maven at once.
                    if (lint && line.contains(":resources (default-resources) @")) {
                        check(
                                "The format check (run ./faultline format)",
                                () -> maven.build(maven.spotless("check"), "format.log", _ -> {}));
                    }
                });
        if (lint) {
            check("The Java linters", this::lintJava);
        }
        if (plan.needsJar()) {
            AppBuild.extract(project, project.target(APP));
            properties.add("-Dfaultline.jar=" + project.target(APP).resolve("faultline.jar"));
        }
    }

    private void lintTypeScript() throws IOException {
        Optional<Path> node = Programs.find("node");
        if (!NodeInstallation.isUsable(node)) {
            results.skip("Biome and the TypeScript check", "Node with npm is not installed, or too old.");
        } else if (!new TypeScriptLint(project, project, System.err).check(node)) {
            throw new LauncherException("See the findings above.");
        }
    }

    private void lintJava() throws IOException {
        progress.phase("Linting in the background");
        if (!new JavaLint(project, project, System.err)
                .check(Maven.CLASSES, plan.tier() == Tier.FULL ? JavaLint.Scope.ALL : JavaLint.Scope.CHANGED)) {
            throw new LauncherException("See the findings above.");
        }
        progress.phase("The Java linters found nothing");
    }

    private void test() throws IOException {
        switch (plan.tier()) {
            case NAMED -> runNamedTests();
            case QUICK -> runTests("unit", List.of("surefire:test", "-DexcludedGroups=long"));
            case ESSENTIAL -> runEssentialTests();
            case FULL -> {
                runEssentialTests();
                if (mayContinue()) {
                    runRemainingTests();
                }
            }
        }
    }

    private void runNamedTests() throws IOException {
        if (namesIntegrationTest() && !new FrontendBundle(project).isFresh()) {
            results.fail("The frontend bundle", FrontendBundle.STALE);
        }
        if (plan.needsJar()) {
            trainCaches().join();
        }
        if (!plan.names().isEmpty()) {
            runTests("selected", List.of("surefire:test", "-Dtest=" + String.join(",", plan.names())));
        }
        if (!plan.namesOnPostgres().isEmpty()) {
            runTests(
                    "PostgreSQL",
                    List.of(
                            "surefire:test@postgresql",
                            "-Ppostgresql",
                            "-Dtest=" + String.join(",", plan.namesOnPostgres())),
                    1);
        }
    }

    private void runEssentialTests() {
        runTests("essential", List.of("surefire:test@essential"));
    }

    private void runRemainingTests() throws IOException {
        CompletableFuture<Boolean> training = trainCaches();
        if (TestPrograms.findPostgres().isPresent()) {
            // The training uses one core, and each further JVM would start its own PostgreSQL.
            runTests("PostgreSQL", List.of("surefire:test@postgresql"), Math.max(1, forks() - 1));
        } else {
            results.skip("The second run of the database tests", "PostgreSQL is not installed.");
        }
        training.join();
        if (mayContinue()) {
            runTests(
                    "remaining",
                    plan.exhaustive()
                            ? List.of("surefire:test@remaining")
                            : List.of("surefire:test@remaining", "-DexcludedGroups=exhaustive"));
        }
    }

    /// Runs before the build, so that a question about a missing program does not come minutes later.
    private void findPrograms() throws IOException {
        if (plan.tier() == Tier.ESSENTIAL || plan.tier() == Tier.FULL || namesIntegrationTest()) {
            properties.add("-Dfaultline.chromium="
                    + TestPrograms.findOrInstallBrowser().map(Path::toString).orElse("none"));
        }
        (plan.tier() == Tier.FULL ? TestPrograms.findOrInstallPostgres() : TestPrograms.findPostgres())
                .ifPresent(folder -> properties.add("-Dfaultline.postgresql=" + folder));
    }

    private boolean namesIntegrationTest() {
        return Stream.concat(plan.names().stream(), plan.namesOnPostgres().stream())
                .anyMatch(name -> name.matches(".*IT(#.*)?"));
    }

    private CompletableFuture<Boolean> trainCaches() {
        inBackground(
                "Training the startup caches",
                () -> new CacheTrainer(project.root(), project.target(APP))
                        .train(List.of(StartupCache.values()), CacheTrainer.Mode.FOREGROUND, progress::phase));
        return background.getLast();
    }

    private int forks() {
        long memory =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        return plan.names().size() == 1
                ? 1
                : Math.clamp(memory / BYTES_PER_FORK, 1, Runtime.getRuntime().availableProcessors());
    }

    private void runTests(String kind, List<String> goals) {
        runTests(kind, goals, forks());
    }

    private void runTests(String kind, List<String> goals, int forks) {
        progress.phase("Running the " + kind + " tests" + (forks > 1 ? ", " + forks + " at a time" : ""));
        var arguments = new ArrayList<>(goals);
        arguments.addAll(properties);
        arguments.addAll(List.of(
                "-Dfaultline.forks=" + forks,
                "-Dfaultline.exhaustive=" + plan.exhaustive(),
                "-Dfaultline.usage=" + reports.resolve(TestResults.USAGE_FILE),
                "-DfailIfNoTests=true",
                "-Dmaven.test.failure.ignore=true",
                "-Dmaven.test.redirectTestOutputToFile=true"));
        var listener = new TestProgress(progress);
        step(
                "The run of the " + kind + " tests",
                () -> maven.build(arguments, kind + "-tests.log", line -> {
                    listener.report(line);
                    // A JVM that dies writes no report, and Maven may ignore that together with the test failures.
                    if (line.contains("The forked VM terminated")
                            || line.contains("There was an error in the forked process")) {
                        results.fail("A test JVM", line);
                    }
                }));
    }

    private void check(String name, Step step) {
        inBackground(name, step);
        checks.add(background.getLast());
    }

    private void inBackground(String name, Step step) {
        background.add(CompletableFuture.supplyAsync(
                () -> step(name, step), task -> Thread.ofPlatform().start(task)));
    }

    private boolean step(String name, Step step) {
        try {
            step.run();
            return true;
        } catch (IOException | UncheckedIOException | LauncherException | CancellationException failure) {
            progress.phase(name + " failed");
            results.fail(name, String.valueOf(failure.getMessage()));
            return false;
        }
    }
}
