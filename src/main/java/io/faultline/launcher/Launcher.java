package io.faultline.launcher;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/// Runs the commands of a checkout that the jar does not have, and prepares the jar for the others.
public final class Launcher {
    private static final String USAGE = """
            Usage: faultline COMMAND

              run [--port N] [--host NAME] [--data DIR]   serve http://localhost:8080, with the data in .data/
                  [--labs DIR] [--rules DIR]              use your own labs or rules
                  [--proxy ADDRESS] [--backups DIR]       see src/docs/operations.md
                  [--demo]                                try it with a sample class and workshop
              prepare           train the startup caches; otherwise the first run does so in the background
              backup FILE       copy all data into one file, whether or not the server is running
              restore FILE      replace the data with a backup, and keep the replaced data
              new-database      start over with no data, if the database is missing or damaged
              password NAME     print a one-time password for an instructor
              move-to-postgresql --database URL           copy all data to PostgreSQL and verify the copy
              import FILE...    print the blueprint of an inventory, such as an RVTools workbook
              simulate FILE     run a script on a blueprint and print one JSON line per event
              advise FILE       print the recommendation for a scenario as JSON
              audit --policy FILE INVENTORY...            check existing clusters against a policy
              what-if TOPIC     answer one question on processors (cpu), quorum, or RPO and RTO (recovery)
              incident [CAUSE]  list the causes of incidents, or play or check one
              lint [LAB...]     check labs against their reference and wrong solutions
              lint rules        check the rules against their cards, test suites and generated scenarios
              package           build the portable zip and an archive with a Java runtime, in target/dist/
                  [--windows-runtime DIR]                 also build a zip with this Java runtime for Windows
              dev [--port N]    serve sample data on this computer; recompile and restart after each change
              test              run the unit and architecture tests, the labs, the rule suites, one browser journey,
                                the format check, and the linters on changed files
                  [--full]                                then all other tests, until a tier fails; the default if CI is set
                  [--keep-going]                          with --full: run the later tiers after a failure too
                  [--exhaustive]                          as --full, with the slowest tests and every variant of each sweep
                  [--quick]                               only the short unit tests, and the linters on changed files
                  [--failed]                              repeat the classes and checks that failed and have not passed since
              test NAME...      compile what changed and run these classes; NAME#METHOD runs one method
              check             run only the linters: Error Prone, Biome and the TypeScript check
                  [--classes PATH]                        use compiled classes; PATH is relative to the project
              bench [NAME]      measure against the goals
              bundle            rebuild the frontend bundle after a change in frontend/ or of an npm package
              screens           regenerate the pictures of the README and the manual, and the sample decision record
              format            format the Java sources
              --version         print the version and the commit

            The commands from run to lint have --help. FAULTLINE_OPTS holds additional JVM options, such as -Xmx2g.""";

    private final Project project;

    private Launcher(Project project) {
        this.project = project;
    }

    public static void main(String... args) {
        var project = new Project(Path.of(System.getProperty("faultline.home", ".")));
        Runtime.getRuntime().addShutdownHook(new Thread(Launcher::stopChildren));
        int status;
        try {
            status = recompileIfChanged(project) ? restart(project, args) : new Launcher(project).run(List.of(args));
        } catch (LauncherException failure) {
            System.err.println(failure.getMessage());
            status = 1;
        } catch (CancellationException stopped) {
            status = 1;
        } catch (IOException | UncheckedIOException failure) {
            System.err.println("The build cannot read or write a file: " + failure.getMessage());
            System.err.println("Check that " + project.root() + " is writable and that its disk has free space.");
            status = 1;
        }
        System.exit(status);
    }

    private int run(List<String> args) throws IOException {
        boolean asksForHelp = args.isEmpty() || String.join(" ", args).matches("(dev|screens|test) (--help|-h)");
        String command = asksForHelp ? "help" : args.getFirst();
        List<String> rest = args.isEmpty() ? args : args.subList(1, args.size());
        switch (command) {
            case "build" -> {
                Optional<StartupCache> cache = StartupCache.named(String.join(" ", rest));
                if (cache.isPresent()) {
                    new AppBuild(project).prepare(cache.get());
                } else {
                    new AppBuild(project).build();
                }
            }
            case "package" -> {
                Optional<WindowsRuntime> windows = windowsRuntime(rest);
                new AppBuild(project).buildJar();
                new Progress().phase("Collecting the licenses and the SBOM");
                new Distribution(project, new Maven(project).collectLicenses())
                        .create(project.target("dist"), windows)
                        .forEach(System.out::println);
            }
            case "test" -> {
                return new TestRun(project, TestPlan.of(project, rest, System.getenv())).run() ? 0 : 1;
            }
            case "dev" -> new DevLoop(project, rest).run();
            case "check" -> {
                return check(rest) ? 0 : 1;
            }
            case "bench" -> {
                return bench(rest);
            }
            case "bundle" -> new FrontendBundle(project).rebuild();
            case "screens" -> {
                return ScreensCommand.run(project, rest);
            }
            case "format" -> {
                var maven = new Maven(project);
                return maven.run(maven.spotless("apply")) ? 0 : 1;
            }
            case "--version", "-V" ->
                System.out.println("Faultline " + project.version() + " (commit " + project.commit() + ")");
            case "help", "--help", "-h" -> System.out.println(USAGE);
            default -> {
                System.err.println("Unknown command: " + command + "\n" + USAGE);
                return 2;
            }
        }
        return 0;
    }

    private static Optional<WindowsRuntime> windowsRuntime(List<String> arguments) throws IOException {
        if (arguments.isEmpty()) {
            return Optional.empty();
        }
        if (arguments.size() != 2 || !arguments.getFirst().equals("--windows-runtime")) {
            throw new LauncherException("Unknown arguments: " + String.join(" ", arguments)
                    + ". Usage: faultline package [--windows-runtime DIR]");
        }
        return Optional.of(WindowsRuntime.in(Path.of(arguments.getLast())));
    }

    private boolean check(List<String> arguments) throws IOException {
        var maven = new Maven(project);
        String classes = Maven.CLASSES;
        boolean compiled;
        if (arguments.isEmpty()) {

            compiled = maven.run(List.of("process-test-classes", "-Dvaadin.skip=true", "-Dexec.skip=true"));
        } else if (arguments.size() == 2 && arguments.getFirst().equals("--classes")) {
            classes = arguments.getLast();
            compiled = FileTrees.isUpToDate(project.target("lint/plugins.txt"), List.of(project.file("pom.xml")))
                    || maven.run(List.of("antrun:run@lint-class-paths"));
        } else {
            throw new LauncherException(
                    "Unknown arguments: " + String.join(" ", arguments) + ". Usage: faultline check [--classes PATH]");
        }
        if (!compiled) {
            return false;
        }
        var typeScript = new TypeScriptLint(project, project, System.err).start(Programs.find("node"));
        boolean javaPassed = new JavaLint(project, project, System.err).check(classes, JavaLint.Scope.ALL);
        return typeScript.join() && javaPassed;
    }

    private int bench(List<String> arguments) throws IOException {
        String name = arguments.isEmpty() ? "" : arguments.getFirst();
        if (List.of("cluster", "journeys", "learners", "start").contains(name)) {
            new AppBuild(project).build();
            new CacheTrainer(project.root(), project.target("app"))
                    .train(List.of(StartupCache.values()), CacheTrainer.Mode.FOREGROUND, new Progress()::phase);
        }
        var maven = new Maven(project);

        if (!maven.run(List.of("process-test-classes"))) {
            return 1;
        }
        var command = new ArrayList<>(List.of(Programs.jdkTool("java"), "@src/dist/server.options"));
        Optional<Path> browser =
                name.equals("journeys") ? TestPrograms.findOrInstallBrowser() : TestPrograms.findBrowser();
        browser.ifPresent(program -> command.add("-Dfaultline.chromium=" + program));
        if (name.equals("cluster") || arguments.contains("--postgresql")) {
            TestPrograms.findOrInstallPostgres().ifPresent(folder -> command.add("-Dfaultline.postgresql=" + folder));
        }
        if (name.equals("cluster") || name.equals("journeys")) {
            command.add("-Dfaultline.jar=" + project.target("app").resolve("faultline.jar")); // with its startup cache
        }
        if (name.equals("learners")) {
            // The clients share the server's cores, and their own pauses would count as its latency.
            command.addAll(List.of("-XX:-UseG1GC", "-XX:+UseZGC", "-XX:TieredStopAtLevel=1"));
        }
        if (name.equals("cluster")) {
            TestPrograms.findOrInstallHaproxy().ifPresent(program -> command.add("-Dfaultline.haproxy=" + program));
        }
        String classPath = Maven.CLASSES + File.pathSeparator + Files.readString(project.target("test-class-path.txt"));
        // In a file, because the class path is longer than a command line on Windows may be.
        Path file = Programs.writeArguments(project.target("bench.options"), List.of("-cp", classPath));
        command.addAll(List.of("@" + file, "io.faultline.bench.Bench"));
        command.addAll(arguments);
        return Programs.run(project.process(command));
    }

    /// The scripts compile the launcher only when it is missing.
    private static boolean recompileIfChanged(Project project) throws IOException {
        Path sources = project.file("src/main/java/io/faultline/launcher");
        Path compiled = project.target("launcher/io/faultline/launcher/Launcher.class");
        if (Boolean.getBoolean("faultline.recompiled") || FileTrees.isUpToDate(compiled, List.of(sources))) {
            return false;
        }
        var command =
                new ArrayList<>(List.of(Programs.jdkTool("javac"), "-encoding", "UTF-8", "-d", "target/launcher"));
        for (Path source : FileTrees.files(sources)) {
            if (source.toString().endsWith(".java") && !source.endsWith("package-info.java")) {
                command.add(source.toString());
            }
        }
        if (Programs.run(project.process(command)) != 0) {
            throw new LauncherException("The launcher does not compile.");
        }
        return true;
    }

    private static int restart(Project project, String... args) throws IOException {
        var command = new ArrayList<>(List.of(
                Programs.jdkTool("java"),
                "-cp",
                project.target("launcher").toString(),
                "-Dfaultline.recompiled=true",
                "-Dfaultline.home=" + project.root(),
                Launcher.class.getName()));
        command.addAll(List.of(args));
        return Programs.run(new ProcessBuilder(command));
    }

    private static void stopChildren() {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroy);
    }
}
