package io.faultline.bench;

import java.io.IOException;

/// A server with 24 retired drives under 64 volumes is lost, and its data is rebuilt: at most 4 times as long as
/// the loss of a node of 64 with its 125 VMs.
final class PoolBench {
    private PoolBench() {}

    static void run() throws IOException, InterruptedException {
        double[] node = FreshJvm.medians(NodeLossRun.class, 64, 125, 40);
        double[] pool = FreshJvm.medians(PoolLossRun.class, 40);
        Table table = new Table("what", "events", "ms cold", "ms warm");
        table.row("a node of 64 is lost", node[0], node[1] * 1e3, node[2] * 1e3);
        table.row("a server of a pool is lost", pool[0], pool[1] * 1e3, pool[2] * 1e3);
        table.print();
        Goal.report("a server of a pool lost and repaired, to a node lost, cold", pool[1] / node[1]);
        Goal.report("a server of a pool lost and repaired, to a node lost, warm", pool[2] / node[2]);
    }
}
