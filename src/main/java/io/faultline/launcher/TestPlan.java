package io.faultline.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// What a call of `./faultline test` runs.
///
/// @param names      for [Tier#NAMED], the classes in the syntax of Surefire's `test` parameter
/// @param namesOnPostgres the classes that `--failed` repeats on PostgreSQL
/// @param checks     whether the formatter and the linters run
/// @param needsJar   whether a test starts or reads the packaged program
/// @param strict     whether a skipped test fails the run
/// @param keepGoing  whether later tiers run after a failure
record TestPlan(
        Tier tier,
        List<String> names,
        List<String> namesOnPostgres,
        boolean checks,
        boolean needsJar,
        boolean exhaustive,
        boolean strict,
        boolean keepGoing) {
    private static final String KEEP_GOING = "--keep-going";
    private static final String USAGE =
            "Usage: faultline test [--quick | --full | --exhaustive] [--keep-going], or faultline test (NAME... | --failed) [--exhaustive]";

    private static final String PACKAGED = "\n@Tag(\"packaged\")";

    enum Tier {
        NAMED(""),
        QUICK("the long tests, the browser, packaging and PostgreSQL"),
        ESSENTIAL("the other browser journeys, slow classes, lab and rule lint, archives and PostgreSQL"),
        FULL("");

        private final String leftOut;

        Tier(String leftOut) {
            this.leftOut = leftOut;
        }

        /// Returns what follows the total.
        String remark() {
            return leftOut.isEmpty() ? "" : ". Left out (see test --full): " + leftOut + ".";
        }
    }

    /// Parses the arguments after `test`.
    ///
    /// @throws LauncherException for an unknown option or class
    static TestPlan of(Project project, List<String> arguments, Map<String, String> environment) throws IOException {
        boolean ci = isCi(environment);
        List<String> names =
                arguments.stream().filter(word -> !word.startsWith("-")).toList();
        String options = arguments.stream()
                .filter(word -> word.startsWith("-") && !word.equals(KEEP_GOING))
                .sorted()
                .collect(Collectors.joining(" "));
        Tier tier = switch (options + (names.isEmpty() ? "" : " NAME")) {
            case "" -> ci ? Tier.FULL : Tier.ESSENTIAL;
            case "--quick" -> Tier.QUICK;
            case "--full", "--exhaustive", "--exhaustive --full" -> Tier.FULL;
            case " NAME", "--exhaustive NAME", "--failed", "--exhaustive --failed" -> Tier.NAMED;
            default -> throw new LauncherException("Invalid arguments: " + String.join(" ", arguments) + ". " + USAGE);
        };
        if (options.contains("--failed")) {
            return ofFailed(project, options.contains("--exhaustive"), ci);
        }
        boolean needsJar = tier == Tier.ESSENTIAL || tier == Tier.FULL;
        var patterns = new ArrayList<String>();
        for (String name : names) {
            String[] parts = name.split("#", 2);
            for (String file : findClass(project, parts[0])) {
                String source = Files.readString(project.file(file));
                if (parts.length > 1 && !parts[1].contains("*") && !source.contains(" " + parts[1] + "(")) {
                    throw new LauncherException(
                            file + " has no method '" + parts[1] + "'. Check its spelling, or use * as a wildcard.");
                }
                needsJar |= source.contains(PACKAGED);
                patterns.add(file.replaceAll("^src/test/java/|\\.java$", "") + name.substring(parts[0].length()));
            }
        }
        return new TestPlan(
                tier,
                patterns,
                List.of(),
                tier != Tier.NAMED,
                needsJar,
                options.contains("--exhaustive"),
                ci,
                arguments.contains(KEEP_GOING));
    }

    static boolean isCi(Map<String, String> environment) {
        return !environment.getOrDefault("CI", "").matches("(?i)|0|false");
    }

    private static TestPlan ofFailed(Project project, boolean exhaustive, boolean strict) throws IOException {
        FailedTests failed = FailedTests.read(project);
        if (failed.entries().isEmpty()) {
            throw new LauncherException("No failed test or check is recorded. Run ./faultline test.");
        }
        boolean needsJar = false;
        for (List<String> names : List.of(failed.classes(), failed.classesOnPostgres())) {
            for (String name : names) {
                needsJar |= Files.readString(project.file("src/test/java/" + name + ".java"))
                        .contains(PACKAGED);
            }
        }
        return new TestPlan(
                Tier.NAMED,
                failed.classes(),
                failed.classesOnPostgres(),
                failed.entries().contains(FailedTests.CHECKS),
                needsJar,
                exhaustive,
                strict,
                true);
    }

    /// Finds test classes by a simple name, a qualified name or a path, in any case and with `*` as a wildcard.
    private static List<String> findClass(Project project, String name) throws IOException {
        String path = name.replaceAll("^\\.[/\\\\]|\\.java$", "").replaceAll("[.\\\\]", "/");
        String pattern = "(?i)(.*/)?" + Pattern.quote(path).replace("*", "\\E.*\\Q") + "\\.java";
        List<String> all = FileTrees.files(project.file("src/test/java")).stream()
                .map(project::nameOf)
                .filter(file -> file.matches(".*(Tests?|IT)\\.java"))
                .toList();
        List<String> found = all.stream().filter(file -> file.matches(pattern)).toList();
        if (found.isEmpty()) {
            String wanted = path.substring(path.lastIndexOf('/') + 1);
            throw new LauncherException("No test class is named '" + name + "'."
                    + all.stream()
                            .map(file -> file.replaceAll(".*/|\\.java", ""))
                            .max(Comparator.comparingDouble(candidate -> similarity(stem(wanted), stem(candidate))))
                            .map(nearest -> " Did you mean " + nearest + "?")
                            .orElse(""));
        }
        return found;
    }

    private static String stem(String name) {
        return name.replaceFirst("(Tests?|IT)$", "");
    }

    /// Counts shared pairs of letters, relative to the length of both names.
    private static double similarity(String wanted, String candidate) {
        return (double) IntStream.range(1, wanted.length())
                        .filter(end -> candidate.contains(wanted.substring(end - 1, end + 1)))
                        .count()
                / (wanted.length() + candidate.length());
    }
}
