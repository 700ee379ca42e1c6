package io.faultline.bench.cluster;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/// What can happen to the cluster.
public enum FaultKind {
    /// SIGKILL, and a restart.
    KILL("kill"),
    /// SIGSTOP for longer than the lease, and SIGCONT.
    FREEZE("freeze"),
    /// PostgreSQL stops without a checkpoint, and recovers from its write-ahead log.
    DATABASE_CRASH("database crash"),
    /// SIGTERM, and a restart.
    GRACEFUL_STOP("graceful stop"),
    /// The primary crashes, and a synchronous standby is promoted.
    SYNCHRONOUS_FAILOVER("synchronous failover"),
    /// The primary crashes, and a standby is promoted that lacks acknowledged commands of every learner.
    LAGGING_FAILOVER("lagging failover"),
    /// Commits wait for a synchronous standby that is not there.
    COMMIT_STALL("commit stall");

    /// The faults of `--failover`.
    public static final List<FaultKind> FAILOVER = List.of(SYNCHRONOUS_FAILOVER, LAGGING_FAILOVER, COMMIT_STALL);

    private final String label;

    FaultKind(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    /// Returns a sequence of faults in which each group has every given kind once.
    public static List<FaultKind> schedule(List<FaultKind> kinds, int count, Random random) {
        List<FaultKind> faults = new ArrayList<>();
        while (faults.size() < count) {
            List<FaultKind> group = new ArrayList<>(kinds);
            Collections.shuffle(group, random);
            faults.addAll(group);
        }
        return List.copyOf(faults.subList(0, count));
    }
}
