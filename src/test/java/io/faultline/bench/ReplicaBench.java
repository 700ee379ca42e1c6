package io.faultline.bench;

import java.io.IOException;

/// 500 VMs are replicated every five minutes over a day, in at most 20 times the time of a lost node of 64 with its 125
/// VMs; every 30 s over an hour in at most 8 times.
final class ReplicaBench {
    private ReplicaBench() {}

    static void run() throws IOException, InterruptedException {
        double[] node = FreshJvm.medians(NodeLossRun.class, 64, 125, 40);
        double[] day = FreshJvm.medians(ReplicaRun.class, 500, 300, 24, 3);
        double[] hour = FreshJvm.medians(ReplicaRun.class, 500, 30, 1, 5);
        Table table = new Table("what", "events", "ms cold", "ms warm");
        table.row("a node of 64 is lost", "", node[1] * 1e3, node[2] * 1e3);
        table.row("500 VMs every 5 min, a day", day[0], day[1] * 1e3, day[2] * 1e3);
        table.row("500 VMs every 30 s, an hour", hour[0], hour[1] * 1e3, hour[2] * 1e3);
        table.print();
        Goal.report("a day of replication every 5 min, to a node lost, cold", day[1] / node[1]);
        Goal.report("an hour of replication every 30 s, to a node lost, cold", hour[1] / node[1]);
    }
}
