package io.faultline.launcher;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Runs the tests and the linters, and prints one total. A failed build, linter, format check or cache training
/// counts as one failed test.
final class TestRun {
    private static final String FORMAT_HINT =
            "Fix the errors above. If they are about formatting, run ./faultline format.";
    private static final String IGNORE_FAILURES = "-Dmaven.test.failure.ignore=true";
    private static final List<String> REPORTS = List.of("surefire-reports", "failsafe-reports");

    /// The tests use a copy of their own, so that a server may keep running from `target/app`.
    private static final String APP = "journeys/app";

    private final Project project;
    private final Maven maven;
    private int failedSteps;

    TestRun(Project project) {
        this.project = project;
        this.maven = new Maven(project);
    }

    /// Returns whether everything passed.
    boolean run(List<String> arguments) throws IOException {
        boolean quick = arguments.equals(List.of("--quick"));
        if (!quick && !arguments.isEmpty()) {
            throw new LauncherException("The only option of test is --quick. To run one test, use ./mvnw test -Dtest="
                    + arguments.getLast());
        }
        for (String folder : REPORTS) {
            FileTrees.delete(project.target(folder));
        }
        Files.deleteIfExists(project.target("faultline.jar"));
        maven.removeCopiedResources();
        maven.discardUncheckedClasses();
        boolean fresh = new FrontendBundle(project).isFresh();
        require(fresh, FrontendBundle.STALE);
        if (quick || !fresh) {
            unitTests(List.of(
                    "test", "spotless:check", "-DexcludedGroups=long", "-P-postgresql", "-Dvaadin.skip=" + !fresh));
            require(lint(quick ? JavaLint.Scope.CHANGED : JavaLint.Scope.ALL), "");
        } else {
            Path browser = TestPrograms.requireBrowser();
            String postgres = postgresOption();
            unitTests(List.of("package", postgres));
            boolean packaged = Files.exists(project.target("faultline.jar"));
            // The checks use the core that is idle while the caches are trained.
            var linted = inBackground(() -> lint(JavaLint.Scope.ALL));
            var formatted = inBackground(() -> !packaged || maven.run(List.of("spotless:check")));
            if (packaged) {
                prepareApp();
            }
            require(linted.join(), "");
            require(formatted.join(), FORMAT_HINT);
            if (packaged) {
                integrationTests(browser, postgres);
            }
        }
        return printTotal();
    }

    private static String postgresOption() throws IOException {
        Optional<Path> folder = TestPrograms.findOrInstallPostgres();
        if (folder.isEmpty()) {
            System.err.println("PostgreSQL is not installed, so the database tests run on H2 only, "
                    + "and the tests of several servers are skipped.");
        }
        return folder.map(found -> "-Dfaultline.postgresql=" + found).orElse("-P-postgresql");
    }

    private void unitTests(List<String> goals) throws IOException {
        // It uses the core that is idle while Maven compiles.
        var typeScript = new TypeScriptLint(project, project, System.err).start(Programs.find("node"));
        require(
                maven.run(Stream.concat(goals.stream(), Stream.of(IGNORE_FAILURES))
                        .toList()),
                FORMAT_HINT);
        require(typeScript.join(), "");
    }

    private boolean lint(JavaLint.Scope scope) throws IOException {
        // Without reports the sources did not compile, which Maven has reported.
        return !Files.isDirectory(project.target("surefire-reports"))
                || new JavaLint(project, project, System.err).check(Maven.CLASSES, scope);
    }

    private interface Check {
        boolean passes() throws IOException;
    }

    private static CompletableFuture<Boolean> inBackground(Check check) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return check.passes();
                    } catch (IOException failure) {
                        throw new UncheckedIOException(failure);
                    }
                },
                task -> Thread.ofPlatform().start(task));
    }

    private void prepareApp() throws IOException {
        Path app = project.target(APP);
        AppBuild.extract(project, app);
        for (StartupCache cache : StartupCache.values()) {
            cache.train(project, app).ifPresent(problem -> require(false, problem));
        }
    }

    private void integrationTests(Path browser, String postgres) throws IOException {
        require(
                maven.run(List.of(
                        "failsafe:integration-test",
                        "failsafe:verify",
                        "-Dfaultline.jar=" + project.target(APP).resolve("faultline.jar"),
                        "-Dfaultline.chromium=" + browser,
                        postgres,
                        IGNORE_FAILURES)),
                "");
    }

    private void require(boolean passed, String message) {
        if (!passed) {
            failedSteps++;
            message.lines().forEach(System.err::println);
        }
    }

    private boolean printTotal() throws IOException {
        int passed = 0;
        int failed = failedSteps;
        for (String folder : REPORTS) {
            for (Path report : FileTrees.files(project.target(folder))) {
                if (project.nameOf(report).matches(".*/TEST-[^/]*\\.xml")) {
                    String suite = suiteElement(report);
                    int notPassed = count(suite, "failures") + count(suite, "errors");
                    failed += notPassed;
                    passed += count(suite, "tests") - notPassed - count(suite, "skipped");
                }
            }
        }
        System.out.println(passed + " passed, " + failed + " failed");
        return failed == 0;
    }

    private static String suiteElement(Path report) throws IOException {
        try (Stream<String> lines = Files.lines(report, StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> line.contains("<testsuite "))
                    .findFirst()
                    .orElse("");
        }
    }

    private static int count(String suite, String attribute) {
        var value = Pattern.compile(" " + attribute + "=\"(\\d+)\"").matcher(suite);
        return value.find() ? Integer.parseInt(value.group(1)) : 0;
    }
}
