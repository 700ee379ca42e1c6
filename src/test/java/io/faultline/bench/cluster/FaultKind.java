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
    GRACEFUL_STOP("graceful stop");

    private final String label;

    FaultKind(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    /// Returns a sequence of faults in which each group of four has every kind once.
    public static List<FaultKind> schedule(int count, Random random) {
        List<FaultKind> faults = new ArrayList<>();
        while (faults.size() < count) {
            List<FaultKind> group = new ArrayList<>(List.of(values()));
            Collections.shuffle(group, random);
            faults.addAll(group);
        }
        return List.copyOf(faults.subList(0, count));
    }
}
