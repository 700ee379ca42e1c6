package io.faultline.bench;

import io.faultline.bench.learners.ExamSitting;
import io.faultline.bench.learners.HealthProbe;
import io.faultline.bench.learners.Observed;
import io.faultline.bench.learners.PackagedProgram;
import io.faultline.bench.learners.PageFlood;
import io.faultline.journeys.FaultlineServer;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.NullMarked;
import org.springframework.util.FileSystemUtils;

/// Measures an exam alone, and while far more pages and assessments are requested than the server can serve.
@NullMarked
final class OverloadBench {
    private final int learners;
    private final int latecomers;
    private final int floodPages;
    private final int assessments;
    private final Duration length;

    private OverloadBench(Options options) {
        learners = Math.clamp(options.number("--exam", 200), 10, 900);
        latecomers = learners / 10;
        floodPages = Math.clamp(options.number("--flood", 3_000), 1, 5_000);
        assessments = Math.clamp(options.number("--assessments", 20), 0, 100);
        length = Duration.ofSeconds(Math.clamp(options.number("--seconds", 90), 10, 600));
    }

    static void run(Options options) throws Exception {
        Optional<PackagedProgram> baseline = options.value("--baseline").map(ClassSizeBench::builtIn);
        double baselineP95 = baseline.isPresent()
                ? ClassSizeBench.measureClass(options, "baseline", baseline.get())
                        .answerWithin(0.95)
                : 0;
        Path data = Files.createTempDirectory("faultline-learners");
        try (FaultlineServer server = FaultlineServer.with(LearnersBench.SERVER, data);
                var health = new HealthProbe(URI.create(server.url()))) {
            new OverloadBench(options).measure(server, health, baselineP95);
            server.log().stream()
                    .filter(line -> line.matches(".*(WARN|ERROR|new work).*"))
                    .limit(20)
                    .forEach(System.out::println);
        } finally {
            FileSystemUtils.deleteRecursively(data);
        }
        if (!options.has("--exam-only")) {
            Observed ordinary = ClassSizeBench.measureClass(options, "ordinary pages", PackagedProgram.current());
            Goal.none(
                    "ordinary pages, all admitted: unanswered or cut off",
                    (long) ordinary.unanswered() + ordinary.disconnected());
        }
    }

    private void measure(FaultlineServer server, HealthProbe health, double baselineP95) throws Exception {
        var exam = new ExamSitting(server);
        try (exam) {
            var flood = new PageFlood(server, exam, floodPages);
            reportSlowest("join and start, all at once on a cold server", exam.startTogether(learners));
            Goal.report("failed health checks on the cold server", health.takeFailures());
            exam.observe(length.dividedBy(2));
            Observed alone = exam.observe(length);
            Observed flooded;
            try (flood) {
                flooded = observeFlood(exam, flood);
            }
            var table =
                    new Table("exam", "commands", "p50, ms", "p95, ms", "max, ms", "server, cores", "clients, cores");
            addRow(table, "alone", alone);
            addRow(table, "flooded", flooded);
            table.print();
            Goal.report("lab pages admitted, of " + floodPages, flood.totals().labs());
            Goal.report(
                    "advisor pages admitted, of " + assessments, flood.totals().advisorPages());
            Goal.report("busy pages", flood.totals().refusals());
            Goal.atMost(
                    "p95 of the flooded exam, ms",
                    flooded.answerWithin(0.95),
                    Math.max(3 * alone.answerWithin(0.95), baselineP95));
            Goal.none(
                    "flood: unanswered commands and failed pages",
                    flood.totals().failures());
            Goal.atMost("seconds until admission resumes", flood.secondsUntilAdmission(), 60);
        }
        Goal.none("exam: unanswered commands, refused or failed pages", exam.failures());
        Goal.none("failed health checks", health.takeFailures());
    }

    private Observed observeFlood(ExamSitting exam, PageFlood flood) throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<Observed> flooded = threads.submit(() -> exam.observe(length));
            flood.start(assessments, length.dividedBy(3));
            List<CompletableFuture<Duration>> starts = new ArrayList<>();
            for (int number = 0; number < latecomers; number++) {
                Thread.sleep(length.dividedBy(2L * latecomers));
                int seat = learners + number;
                starts.add(CompletableFuture.supplyAsync(() -> exam.start(seat), threads));
                exam.requestReload(number);
            }
            exam.supervise();
            Observed result = flooded.get();
            reportSlowest(
                    "join and start during the flood",
                    starts.stream().map(CompletableFuture::join).toList());
            reportSlowest("reload during the flood", exam.reloads());
            return result;
        }
    }

    private static void reportSlowest(String action, List<Duration> times) {
        Goal.report(
                action + ", slowest of " + times.size() + ", s",
                times.stream().mapToLong(Duration::toMillis).max().orElse(0) / 1e3);
    }

    private static void addRow(Table table, String name, Observed seen) {
        table.row(
                name,
                seen.answers().length,
                seen.answerWithin(0.5),
                seen.answerWithin(0.95),
                seen.answerWithin(1),
                seen.serverCores(),
                seen.ownCores());
    }
}
