package io.faultline.bench;

import io.faultline.bench.cluster.Cluster;
import io.faultline.bench.cluster.CommitStall;
import io.faultline.bench.cluster.FaultInjector;
import io.faultline.bench.cluster.FaultKind;
import io.faultline.bench.cluster.FaultResult;
import io.faultline.bench.cluster.JournalCheck;
import io.faultline.bench.cluster.WriterAudit;
import io.faultline.bench.learners.ReconnectingLearner;
import io.faultline.bench.learners.TypedCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Learners work on three servers behind HAProxy while servers and the database fail. Afterwards the database must
/// have what the learners saw acknowledged, written by one server at a time.
final class ClusterBench {
    private static final Path LOGS = Path.of("target", "bench-cluster");
    /// After so many faults from which a learner did not recover, the rest would only take long.
    private static final int MOST_FAILED_RECOVERIES = 2;

    private static final int EXAMPLES = 5;

    private final int learnerCount;
    private final List<FaultKind> kinds;
    private final int faultCount;
    private final Duration lease;
    private final Random random;
    private final long start = System.nanoTime();
    private final List<ReconnectingLearner> learners = new ArrayList<>();
    private final List<FaultResult> results = new ArrayList<>();
    private final Map<String, Integer> problems = new ConcurrentSkipListMap<>();

    private ClusterBench(Options options) {
        learnerCount = Math.clamp(options.number("--learners", 100), 1, 1_000);
        boolean failover = options.has("--failover");
        kinds = failover ? FaultKind.FAILOVER : List.of(FaultKind.values());
        faultCount = Math.clamp(options.number("--faults", failover ? kinds.size() : 30), 1, 1_000);
        lease = Duration.ofSeconds(Math.clamp(options.number("--lease", 10), 2, 120));
        random = new Random(options.number("--seed", 1));
    }

    static void run(Options options) throws Exception {
        MissingProgramException.requirePostgres();
        new ClusterBench(options).run(MissingProgramException.requireHaproxy());
    }

    private void run(Path haproxy) throws Exception {
        List<FaultKind> faults = FaultKind.schedule(kinds, faultCount, random);
        progress("Starting PostgreSQL, three servers and HAProxy. Their logs go to " + LOGS + ".");
        try (Cluster cluster = Cluster.start(haproxy, lease, LOGS)) {
            var injector = new FaultInjector(cluster, learners, lease, random);
            long stuck;
            try {
                join(cluster);
                stuck = inject(faults, injector);
            } finally {
                learners.forEach(ReconnectingLearner::stop);
            }
            long deadline = System.nanoTime() + lease.toNanos();
            for (ReconnectingLearner learner : learners) {
                learner.awaitStop(deadline);
            }
            cluster.stopServers();
            printTables();
            checkJournals(cluster.database());
            checkRecovery(stuck);
            checkFailovers(injector);
        }
    }

    private void join(Cluster cluster) throws IOException, InterruptedException {
        progress(learnerCount + " learners are joining at " + cluster.url() + ".");
        for (int number = 1; number <= learnerCount; number++) {
            learners.add(new ReconnectingLearner(
                    cluster.url(),
                    cluster.classCode(),
                    "Learner " + number,
                    random.nextLong(),
                    FaultInjector.timeout(lease),
                    this::countProblem));
        }
        learners.forEach(ReconnectingLearner::start);
    }

    /// Leaves out the query and the attempt's number in an address, so that equal problems are counted together.
    private void countProblem(String problem) {
        problems.merge(problem.replaceAll("\\?v-\\S+|(?<=bench/)\\d+", ""), 1, Integer::sum);
    }

    /// Returns how many learners cannot work after the last fault.
    private long inject(List<FaultKind> faults, FaultInjector injector) throws IOException, InterruptedException {
        if (injector.countStuckLearners() > 0) {
            throw new IllegalStateException("Learners cannot work even without a fault: " + problems);
        }
        int failedRecoveries = 0;
        for (FaultKind kind : faults) {
            Thread.sleep(2_000 + random.nextInt(2_000));
            FaultResult result = injector.inject(kind);
            results.add(result);
            progress(String.format(
                    Locale.ROOT,
                    "Fault %d of %d: %s, %s away for %.1f s; %d learners worked again within %.1f s; %d reloads",
                    results.size(),
                    faultCount,
                    kind.label(),
                    result.target(),
                    result.outageSeconds(),
                    result.recoverySeconds().size(),
                    result.slowestSeconds(),
                    result.reloads()));
            if (Double.isInfinite(result.slowestSeconds()) && ++failedRecoveries == MOST_FAILED_RECOVERIES) {
                progress("Learners have not recovered, so the other faults are skipped.");
                break;
            }
        }
        return injector.countStuckLearners();
    }

    private void printTables() {
        System.out.println("Why commands and reloads failed:");
        problems.forEach((problem, count) -> System.out.printf(Locale.ROOT, "%8d   %s%n", count, problem));
        var table = new Table(
                "fault",
                "times",
                "longest outage, s",
                "servers dropped",
                "reloads",
                "learners affected",
                "recovery p50, s",
                "p95, s",
                "max, s");
        for (FaultKind kind : injectedKinds()) {
            List<FaultResult> faults = resultsOf(kind);
            double[] seconds = sortedRecoverySeconds(kind);
            table.row(
                    kind.label(),
                    faults.size(),
                    faults.stream()
                            .mapToDouble(FaultResult::outageSeconds)
                            .max()
                            .orElseThrow(),
                    faults.stream().mapToLong(FaultResult::drops).sum(),
                    faults.stream().mapToInt(FaultResult::reloads).sum(),
                    seconds.length,
                    percentile(seconds, 0.5),
                    percentile(seconds, 0.95),
                    percentile(seconds, 1));
        }
        table.print();
    }

    private void checkJournals(JdbcClient database) {
        Map<String, List<TypedCommand>> sent =
                learners.stream().collect(Collectors.toMap(ReconnectingLearner::name, ReconnectingLearner::commands));
        List<TypedCommand> commands =
                sent.values().stream().flatMap(List::stream).toList();
        long acknowledged = commands.stream().filter(TypedCommand::acknowledged).count();
        List<JournalCheck.StoredLine> stored = JournalCheck.read(database);
        JournalCheck journals = JournalCheck.of(sent, stored);
        List<WriterAudit.Write> writes = WriterAudit.read(database);
        System.out.printf(
                Locale.ROOT,
                "%d commands were acknowledged and %d were not; %d of those were stored. The audit has %d records and"
                        + " %d takeovers.%n",
                acknowledged,
                commands.size() - acknowledged,
                journals.storedWithoutAcknowledgement(),
                writes.size(),
                WriterAudit.countTakeovers(writes));
        requireNone("acknowledged commands that are lost", journals.lost());
        requireNone("commands that are stored twice", journals.doubled());
        requireNone("gaps, wrong order and foreign lines in journals", journals.malformed());
        requireNone("writes by a second writer", WriterAudit.violations(writes));
        long audited = writes.stream().filter(WriterAudit.Write::isCommitOfLine).count();
        Goal.none("stored lines that the audit has not seen", stored.size() - audited);
    }

    private void checkRecovery(long stuck) {
        Goal.atLeast("faults injected", results.size(), faultCount);
        Goal.none(
                "learners who were asked to sign in again",
                learners.stream().filter(ReconnectingLearner::wasSignedOut).count());
        Goal.none("learners who cannot work at the end", stuck);
        Goal.none(
                "graceful stops that did not end",
                results.stream().filter(FaultResult::killed).count());
        for (FaultKind kind : injectedKinds()) {
            Goal.report("slowest recovery after a " + kind.label() + ", s", percentile(sortedRecoverySeconds(kind), 1));
        }
    }

    private void checkFailovers(FaultInjector injector) {
        for (long lag : injector.standbyLags()) {
            Goal.atLeast("commands that the lagging standby lacked", (double) lag, learnerCount);
        }
        for (CommitStall stall : injector.stalls()) {
            Goal.atMost("commit stall until no server is ready, s", stall.detectionSeconds(), 10);
            Goal.none("acknowledgements and ready servers during the stall", stall.falseSignals());
        }
    }

    private static void requireNone(String what, List<String> findings) {
        Goal.atMost(what, findings.size(), 0);
        findings.stream().limit(EXAMPLES).forEach(finding -> System.out.println("    " + finding));
    }

    private List<FaultKind> injectedKinds() {
        return results.stream().map(FaultResult::kind).distinct().sorted().toList();
    }

    private List<FaultResult> resultsOf(FaultKind kind) {
        return results.stream().filter(result -> result.kind() == kind).toList();
    }

    private double[] sortedRecoverySeconds(FaultKind kind) {
        return resultsOf(kind).stream()
                .flatMap(result -> result.recoverySeconds().stream())
                .mapToDouble(Double::doubleValue)
                .sorted()
                .toArray();
    }

    private static double percentile(double[] sorted, double share) {
        return sorted.length == 0 ? Double.NaN : sorted[(int) Math.ceil(share * sorted.length) - 1];
    }

    private void progress(String text) {
        Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
        System.out.printf(Locale.ROOT, "%2d:%02d  %s%n", elapsed.toMinutes(), elapsed.toSecondsPart(), text);
    }
}
