package io.faultline.bench.cluster;

import io.faultline.bench.learners.ReconnectingLearner;
import io.faultline.testing.PostgresServer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// Injects one fault at a time while commands are under way, times the recovery of the affected learners, and
/// repairs the cluster.
public final class FaultInjector {
    private static final long NEVER = Long.MIN_VALUE;
    private static final int LONGEST_LEAD_MILLIS = 150;

    private final Cluster cluster;
    private final List<ReconnectingLearner> learners;
    private final Duration lease;
    private final Random random;
    private final List<CommitStall> stalls = new ArrayList<>();
    private final List<Long> standbyLags = new ArrayList<>();

    private record Effect(String target, double outageSeconds, List<Double> recoverySeconds, boolean killed) {}

    public FaultInjector(Cluster cluster, List<ReconnectingLearner> learners, Duration lease, Random random) {
        this.cluster = cluster;
        this.learners = learners;
        this.lease = lease;
        this.random = random;
    }

    /// Returns how long a learner is given to recover.
    public static Duration timeout(Duration lease) {
        return lease.multipliedBy(4).plusSeconds(20);
    }

    /// Injects the fault, and returns when HAProxy uses all servers again.
    public FaultResult inject(FaultKind kind) throws IOException, InterruptedException {
        int reloads = reloads();
        long drops = cluster.balancer().drops();
        Effect effect = switch (kind) {
            case KILL -> kill(pickServer());
            case FREEZE -> freeze(pickServer());
            case DATABASE_CRASH -> crashDatabase();
            case GRACEFUL_STOP -> stop(pickServer());
            case SYNCHRONOUS_FAILOVER -> failOverSynchronously();
            case LAGGING_FAILOVER -> failOverWithLag();
            case COMMIT_STALL -> stallCommits();
        };
        for (ServerNode server : cluster.servers()) {
            cluster.balancer().awaitUp(server);
        }
        return new FaultResult(
                kind,
                effect.target(),
                effect.outageSeconds(),
                effect.recoverySeconds(),
                reloads() - reloads,
                cluster.balancer().drops() - drops,
                effect.killed());
    }

    /// Returns how many learners cannot get a command acknowledged now.
    public long countStuckLearners() {
        return recoverySeconds(probe(learners, _ -> true), System.nanoTime()).stream()
                .filter(seconds -> seconds.isInfinite())
                .count();
    }

    public List<CommitStall> stalls() {
        return List.copyOf(stalls);
    }

    /// Returns how many committed commands each lagging standby lacked when it was promoted.
    public List<Long> standbyLags() {
        return List.copyOf(standbyLags);
    }

    private Effect kill(ServerNode server) throws InterruptedException {
        List<ReconnectingLearner> affected = hurry(learnersOn(server));
        long start = System.nanoTime();
        server.kill();
        List<Double> recovery = recoverySeconds(probeOtherServers(affected, server), start);
        server.start();
        return new Effect(server.name(), secondsSince(start), recovery, false);
    }

    private Effect stop(ServerNode server) throws InterruptedException {
        List<ReconnectingLearner> affected = hurry(learnersOn(server));
        long start = System.nanoTime();
        server.beginStop();
        List<Double> recovery = recoverySeconds(probeOtherServers(affected, server), start);
        boolean ended = server.finishStop();
        server.start();
        return new Effect(server.name(), secondsSince(start), recovery, !ended);
    }

    /// The server stays frozen until its learners work elsewhere, so it resumes with commands that it must not save.
    private Effect freeze(ServerNode server) throws IOException, InterruptedException {
        Duration shortest = lease.plusMillis(1_000 + random.nextInt(3_000));
        List<ReconnectingLearner> affected = hurry(learnersOn(server));
        long start = System.nanoTime();
        server.signal("STOP");
        List<Double> recovery = recoverySeconds(probeOtherServers(affected, server), start);
        TimeUnit.NANOSECONDS.sleep(start + shortest.toNanos() - System.nanoTime());
        server.signal("CONT");
        return new Effect(server.name(), secondsSince(start), recovery, false);
    }

    /// About a third of the outages are longer than the lease.
    private Effect crashDatabase() throws InterruptedException {
        long downMillis = 1_000 + random.nextLong(lease.toMillis() * 3 / 2);
        hurry(learners);
        long start = System.nanoTime();
        cluster.postgres().primary().crash();
        hurry(learners);
        Thread.sleep(downMillis);
        return endDatabaseOutage(start, cluster.postgres().primary()::resume);
    }

    private Effect failOverSynchronously() throws IOException, InterruptedException {
        ReplicatedPostgres postgres = cluster.postgres();
        PostgresServer standby = postgres.createStandby();
        postgres.synchronize(standby);
        awaitOneCommandEach();
        hurry(learners);
        long start = System.nanoTime();
        postgres.primary().crash();
        return endDatabaseOutage(start, () -> postgres.promote(standby));
    }

    private Effect failOverWithLag() throws IOException, InterruptedException {
        ReplicatedPostgres postgres = cluster.postgres();
        PostgresServer standby = postgres.createStandby();
        awaitOneCommandEach();
        awaitOneCommandEach();
        long committed = postgres.countCommands(postgres.primary());
        hurry(learners);
        long start = System.nanoTime();
        postgres.primary().crash();
        standby.resume();
        standbyLags.add(committed - postgres.countCommands(standby));
        return endDatabaseOutage(start, () -> postgres.promote(standby));
    }

    private Effect stallCommits() throws InterruptedException {
        hurry(learners);
        long start = System.nanoTime();
        cluster.postgres().requireStandby(true);
        stalls.add(CommitStall.observe(cluster.servers(), learners, timeout(lease)));
        return endDatabaseOutage(start, () -> cluster.postgres().requireStandby(false));
    }

    private void awaitOneCommandEach() {
        var _ = countStuckLearners();
    }

    private Effect endDatabaseOutage(long start, Runnable repair) {
        List<CompletableFuture<Long>> probes = probe(learners, _ -> true);
        repair.run();
        double outage = secondsSince(start);
        return new Effect("PostgreSQL", outage, recoverySeconds(probes, System.nanoTime()), false);
    }

    /// Returns the server of a random learner, so that every fault affects somebody.
    private ServerNode pickServer() {
        String name = learners.get(random.nextInt(learners.size())).server();
        return cluster.servers().stream()
                .filter(server -> server.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private List<ReconnectingLearner> learnersOn(ServerNode server) {
        return learners.stream()
                .filter(learner -> learner.server().equals(server.name()))
                .toList();
    }

    /// Makes the learners send a command, and returns while those are at various stages.
    private List<ReconnectingLearner> hurry(List<ReconnectingLearner> affected) throws InterruptedException {
        affected.forEach(ReconnectingLearner::hurry);
        Thread.sleep(random.nextInt(LONGEST_LEAD_MILLIS));
        return affected;
    }

    /// What the failing server still acknowledges is no recovery.
    private static List<CompletableFuture<Long>> probeOtherServers(
            List<ReconnectingLearner> affected, ServerNode failed) {
        return probe(affected, server -> !server.equals(failed.name()));
    }

    private static List<CompletableFuture<Long>> probe(List<ReconnectingLearner> affected, Predicate<String> counts) {
        return affected.stream().map(learner -> learner.probe(counts)).toList();
    }

    private List<Double> recoverySeconds(List<CompletableFuture<Long>> probes, long start) {
        List<CompletableFuture<Long>> bounded = probes.stream()
                .map(probe -> probe.completeOnTimeout(NEVER, timeout(lease).toMillis(), TimeUnit.MILLISECONDS))
                .toList();
        return bounded.stream()
                .map(CompletableFuture::join)
                .map(end -> end == NEVER ? Double.POSITIVE_INFINITY : Math.max(0, end - start) / 1e9)
                .toList();
    }

    private int reloads() {
        return learners.stream().mapToInt(ReconnectingLearner::reloads).sum();
    }

    private static double secondsSince(long start) {
        return (System.nanoTime() - start) / 1e9;
    }
}
