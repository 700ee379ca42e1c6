package io.faultline.bench;

import io.faultline.bench.learners.Lesson;
import io.faultline.bench.learners.Observed;
import io.faultline.bench.learners.StoredCommands;
import io.faultline.journeys.FaultlineServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// A typed line's answer with a whole class at work beside the same with a few, in one run of a server with two cores
/// and a heap of 4 GiB. With `--costly N`: the same in a class of 200 in which N learners run costly scripts, beside
/// that class without them.
final class LearnersBench {
    static final List<String> SERVER = List.of(
            "-Xmx4g",
            "-XX:ActiveProcessorCount=2",
            FreshJvm.SERVER,
            "-XX:+UseCompactObjectHeaders",
            "-XX:Tier4InvocationThreshold=50000",
            "-XX:Tier4MinInvocationThreshold=6000",
            "-XX:Tier4CompileThreshold=150000",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow");

    private LearnersBench() {}

    static void run(Options options) throws Exception {
        if (options.has("--costly")) {
            compareCostlyScripts(options);
        } else if (options.has("--sandboxes")) {
            SandboxPanelBench.run(options);
        } else if (options.has("--join")) {
            JoinBench.run(options);
        } else if (options.has("--undo")) {
            UndoBench.run();
        } else if (options.has("--overload")) {
            OverloadBench.run(options);
        } else {
            ClassSizeBench.run(options);
        }
    }

    /// The quiet time is measured half before and half after the costly time, so that warming favours neither.
    private static void compareCostlyScripts(Options options) throws Exception {
        int pages = Math.clamp(options.number("--pages", 200), 2, 1_000);
        int scripters = Math.clamp(options.number("--costly", 10), 1, pages - 1);
        Duration length = Duration.ofSeconds(Math.clamp(options.number("--seconds", 40), 10, 600));
        Path data = Files.createTempDirectory("faultline-learners");
        Observed quiet;
        Observed costly;
        int scripts;
        Map<String, List<String>> acknowledged;
        try (FaultlineServer server = FaultlineServer.with(SERVER, data);
                Lesson lesson = new Lesson(server, scripters)) {
            lesson.fill(pages);
            lesson.observe(length.dividedBy(2));
            Observed before = lesson.observe(length.dividedBy(2));
            lesson.runCostlyScripts(true);
            costly = lesson.observe(length);
            scripts = lesson.costlyScripts();
            lesson.runCostlyScripts(false);
            quiet = before.and(lesson.observe(length.dividedBy(2)));
            acknowledged = lesson.acknowledgedCommands();
        }
        Table table =
                new Table("pages", "costly", "lines", "p50, ms", "p95, ms", "unanswered", "cut off", "server, cores");
        for (Observed seen : List.of(quiet, costly)) {
            table.row(
                    pages,
                    seen.equals(quiet) ? 0 : scripters,
                    seen.answers().length,
                    seen.answerWithin(0.5),
                    seen.answerWithin(0.95),
                    seen.unanswered(),
                    seen.disconnected(),
                    seen.serverCores());
        }
        table.print();
        Goal.report(
                "p95 of the others' lines, with costly scripts beside without",
                costly.answerWithin(0.95) / quiet.answerWithin(0.95));
        Goal.atLeast("costly scripts that ended", scripts, 1);
        Goal.atMost(
                "lines without an answer, pages cut off",
                quiet.unanswered() + costly.unanswered() + quiet.disconnected(),
                0);
        Goal.atLeast(
                "acknowledged commands",
                acknowledged.values().stream().mapToInt(List::size).sum(),
                1);
        Goal.atMost("acknowledged commands that are not stored", StoredCommands.countMissing(data, acknowledged), 0);
    }
}
