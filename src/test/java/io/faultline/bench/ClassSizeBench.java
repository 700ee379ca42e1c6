package io.faultline.bench;

import io.faultline.bench.learners.DatabaseLoad;
import io.faultline.bench.learners.Footprint;
import io.faultline.bench.learners.Lesson;
import io.faultline.bench.learners.Observed;
import io.faultline.bench.learners.PackagedProgram;
import io.faultline.journeys.FaultlineServer;
import io.faultline.testing.PostgresServer;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.springframework.util.FileSystemUtils;

/// Measures command latency with a few open pages and with many. `--postgresql` repeats the workload on PostgreSQL,
/// and `--baseline DIR` on the H2 server of another checkout. The servers run one after another, because each needs
/// more than one core.
final class ClassSizeBench {
    private static final int FEW = 20;
    private static final double MIB = 1024 * 1024;
    /// Allows for the noise between two runs of the same build.
    private static final double NO_SLOWER = 1.15;

    private final int many;
    private final Duration length;
    /// So that the few are not slow because everything is new to the server.
    private final Duration warming;

    private final Table table = new Table(
            "server",
            "pages",
            "lines",
            "p50, ms",
            "p95, ms",
            "unanswered",
            "cut off",
            "server, cores",
            "learners, cores",
            "heap, MiB",
            "load");
    private final Table databaseTable = new Table("PostgreSQL", "per second", "per learner and second");

    private record Result(Observed few, Observed all, double heapPerPageMib) {
        double p95() {
            return all.answerWithin(0.95);
        }

        int failures() {
            return all.unanswered() + all.disconnected();
        }
    }

    private ClassSizeBench(Options options) {
        many = Math.clamp(options.number("--pages", 1_000), FEW + 1, 1_000);
        length = Duration.ofSeconds(Math.clamp(options.number("--seconds", 90), 10, 600));
        warming = Duration.ofSeconds(Math.clamp(options.number("--warm", 180), 0, 600));
    }

    static void run(Options options) throws Exception {
        boolean postgres = options.has("--postgresql");
        if (postgres) {
            MissingProgramException.requirePostgres();
        }
        Optional<PackagedProgram> baseline = options.value("--baseline").map(ClassSizeBench::builtIn);
        new ClassSizeBench(options).compare(postgres, baseline);
    }

    private static PackagedProgram builtIn(String checkout) {
        Path jar = Path.of(checkout, "target", "faultline.jar");
        if (!Files.isRegularFile(jar)) {
            throw new MissingProgramException(jar + " does not exist. Run ./faultline package in " + checkout + ".");
        }
        return new PackagedProgram(jar);
    }

    private void compare(boolean withPostgres, Optional<PackagedProgram> baseline) throws Exception {
        Optional<Result> before = baseline.isPresent()
                ? Optional.of(measure("baseline", baseline.get(), Optional.empty()))
                : Optional.empty();
        Result h2 = measure("H2", PackagedProgram.current(), Optional.empty());
        Optional<Result> postgres = withPostgres ? Optional.of(measureOnPostgres()) : Optional.empty();
        table.print();
        postgres.ifPresent(_ -> databaseTable.print());
        Goal.atMost(
                "p95 of a typed line, " + many + " pages beside " + FEW,
                h2.p95() / h2.few().answerWithin(0.95),
                3);
        Goal.atMost("heap of a page, MiB", h2.heapPerPageMib(), 1);
        Goal.atMost("lines without an answer, pages cut off", h2.failures(), 0);
        before.ifPresent(old -> {
            Goal.atMost("p95 on H2 beside the baseline", h2.p95() / old.p95(), NO_SLOWER);
            Goal.atMost(
                    "server CPU on H2 beside the baseline",
                    h2.all().serverCores() / old.all().serverCores(),
                    NO_SLOWER);
        });
        postgres.ifPresent(other -> {
            Goal.atMost("p95 on PostgreSQL beside H2, " + many + " pages", other.p95() / h2.p95(), 1.5);
            Goal.atMost("lines without an answer, pages cut off, on PostgreSQL", other.failures(), 0);
        });
    }

    private Result measureOnPostgres() throws Exception {
        try (PostgresServer postgres = PostgresServer.start()) {
            return measure("PostgreSQL", PackagedProgram.current(), Optional.of(DatabaseLoad.prepare(postgres)));
        }
    }

    private Result measure(String name, PackagedProgram program, Optional<DatabaseLoad> database) throws Exception {
        System.out.println("Measuring " + name + " ...");
        Path data = Files.createTempDirectory("faultline-learners");
        List<String> arguments = new ArrayList<>(List.of("--port", "0", "--data", data.toString()));
        database.ifPresent(load -> arguments.addAll(List.of("--database", load.url())));
        try (FaultlineServer server = program.run(LearnersBench.SERVER, arguments)) {
            return measure(name, server, database);
        } finally {
            FileSystemUtils.deleteRecursively(data);
        }
    }

    private Result measure(String name, FaultlineServer server, Optional<DatabaseLoad> database) throws Exception {
        try (Lesson lesson = new Lesson(server, 0)) {
            Footprint footprint = new Footprint(server.process());
            lesson.fill(1); // A baseline may fail if several learners are the first to open a lab.
            lesson.fill(FEW);
            lesson.observe(warming);
            long heap = footprint.heapBytes();
            Observed few = observe(lesson, name, FEW, heap);
            lesson.fill(many);
            long fuller = footprint.heapBytes();
            lesson.observe(length.dividedBy(2));
            database.ifPresent(DatabaseLoad::start);
            Observed all = observe(lesson, name, many, fuller);
            database.ifPresent(load ->
                    load.ratesSinceStart().forEach((counter, rate) -> databaseTable.row(counter, rate, rate / many)));
            return new Result(few, all, (fuller - heap) / MIB / (many - FEW));
        } catch (ExecutionException failure) {
            throw new IllegalStateException("A learner could not join:\n" + String.join("\n", server.log()), failure);
        }
    }

    private Observed observe(Lesson lesson, String name, int pages, long heap) throws InterruptedException {
        Observed seen = lesson.observe(length);
        table.row(
                name,
                pages,
                seen.answers().length,
                seen.answerWithin(0.5),
                seen.answerWithin(0.95),
                seen.unanswered(),
                seen.disconnected(),
                seen.serverCores(),
                seen.ownCores(),
                heap / MIB,
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        return seen;
    }
}
