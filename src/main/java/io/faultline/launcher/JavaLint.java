package io.faultline.launcher;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs Error Prone's default checks on the new Java files, and NullAway on those and `src/main`. Any finding
/// fails.
///
/// @param tools the project whose `lint` profile has written the class paths
/// @param project the project to check
/// @param lowPriority whether other processes, such as tests that run at the same time, come first
record JavaLint(Project tools, Project project, PrintStream out, boolean lowPriority) {
    /// Which files to check.
    enum Scope {
        ALL,
        /// Skips a file that had the same content in the last run that passed.
        CHANGED
    }

    /// Not `-Werror`: that also fails on javac's own warnings, whose names are in lowercase, and hides later
    /// findings.
    private static final Pattern WARNING = Pattern.compile(": warning: \\[\\p{Lu}");

    /// Error Prone needs minutes for this many files, which repays the work of the optimizing compiler.
    private static final int FILES_FOR_OPTIMIZING_COMPILER = 1_000;

    JavaLint(Project tools, Project project, PrintStream out) {
        this(tools, project, out, true);
    }

    /// Returns whether the files passed, and prints the findings if not.
    ///
    /// @param classes the class path of the compiled project
    boolean check(String classes, Scope scope) throws IOException {
        Path passedFile = project.target("lint/passed.txt");
        Set<String> passed = scope == Scope.CHANGED
                ? FileTrees.readIfPresent(passedFile).lines().collect(Collectors.toSet())
                : Set.of();
        Set<String> published = scope == Scope.CHANGED && !Files.exists(passedFile) ? publishedFiles() : Set.of();
        var digests = new ArrayList<String>();
        var files = new ArrayList<String>();
        for (Path source : Stream.concat(
                        FileTrees.files(project.file("src/main/java")).stream(),
                        FileTrees.files(project.file("src/test/java")).stream())
                .toList()) {
            String name = project.nameOf(source);
            if (name.endsWith(".java")) {
                digests.add(FileTrees.digest(project.file(name)) + " " + name);
                if (!passed.contains(digests.getLast()) && !published.contains(name)) {
                    files.add(name);
                }
            }
        }
        Set<String> newFiles = Set.copyOf(LintBaseline.newFiles(project));
        Map<Boolean, List<String>> byNovelty = files.stream()
                .filter(name -> name.startsWith("src/main/") || newFiles.contains(name))
                .collect(Collectors.partitioningBy(newFiles::contains));
        boolean clean = true;
        for (var group : byNovelty.entrySet()) {
            if (!group.getValue().isEmpty()) {
                Programs.Result result = compile(classes, group.getValue(), group.getKey());
                if (!result.succeeded() || WARNING.matcher(result.output()).find()) {
                    out.print(result.output());
                    clean = false;
                }
            }
        }
        if (!clean) {
            out.println("Error Prone failed. Fix the findings above, then run ./faultline check.");
            return false;
        }
        FileTrees.write(passedFile, String.join("\n", digests));
        return true;
    }

    /// Returns the files that are the same as in the upstream branch, or in the last commit if there is none. A fresh
    /// clone thus lints nothing, which would take minutes.
    private Set<String> publishedFiles() throws IOException {
        if (!Files.exists(project.file(".git"))) {
            return Set.of();
        }
        Programs.Result upstream = git("merge-base", "HEAD", "@{upstream}");
        String base = upstream.succeeded() ? upstream.output().strip() : "HEAD";
        Programs.Result tracked = git("ls-tree", "-r", "--name-only", base);
        Programs.Result changed = git("diff", "--name-only", "--no-renames", base);
        if (!tracked.succeeded() || !changed.succeeded()) {
            return Set.of();
        }
        Set<String> changedFiles = changed.output().lines().collect(Collectors.toSet());
        return tracked.output()
                .lines()
                .filter(name -> !changedFiles.contains(name))
                .collect(Collectors.toSet());
    }

    private Programs.Result git(String... arguments) throws IOException {
        return Programs.capture(project.process(
                Stream.concat(Stream.of("git"), Stream.of(arguments)).toList()));
    }

    private Programs.Result compile(String classes, List<String> files, boolean allChecks) throws IOException {
        if (!Files.exists(tools.target("lint/plugins.txt"))) {
            throw new LauncherException("Error Prone has not been downloaded yet. Run ./faultline check.");
        }
        Path scratch = Files.createTempDirectory("faultline-lint");
        try {
            var arguments = new ArrayList<>(List.of(
                    "-processorpath",
                    Files.readString(tools.target("lint/plugins.txt")),
                    "-classpath",
                    classes + File.pathSeparator + Files.readString(tools.target("lint/libraries.txt")),
                    "-sourcepath",
                    scratch.toString(),
                    "-d",
                    scratch.toString(),
                    "-Xplugin:ErrorProne" + (allChecks ? "" : " -XepDisableAllChecks")
                            + " -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true"));
            arguments.addAll(List.of(("-encoding UTF-8 -parameters -proc:none -Xmaxerrs 1000 -Xmaxwarns 1000"
                            + " --should-stop=ifNoError=FLOW"
                            + " -XDcompilePolicy=simple --should-stop=ifError=FLOW -XDaddTypeAnnotationsToSymbol=true")
                    .split(" ", -1)));
            arguments.addAll(files);
            var command =
                    new ArrayList<>(List.of(Programs.jdkTool("javac"), "-J-XX:+UseSerialGC", "-J-Duser.language=en"));
            if (lowPriority && !Programs.WINDOWS) {
                Programs.find("nice").ifPresent(nice -> command.addAll(0, List.of(nice.toString(), "-n", "6")));
            }
            // The options that open the compiler to Error Prone are the same as for Maven.
            for (String option : Files.readAllLines(tools.file(".mvn/jvm.config"))) {
                command.add("-J" + option.replace(' ', '='));
            }
            if (allChecks && files.size() >= FILES_FOR_OPTIMIZING_COMPILER) {
                command.add("-J-XX:TieredStopAtLevel=4");
            }
            command.add("@" + Programs.writeArguments(scratch.resolve("arguments"), arguments));
            return Programs.capture(project.process(command));
        } finally {
            FileTrees.delete(scratch);
        }
    }
}
