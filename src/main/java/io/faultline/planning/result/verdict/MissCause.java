package io.faultline.planning.result.verdict;

import org.jspecify.annotations.NullMarked;

/// Why a VM misses its target in a simulation, with what would help.
@NullMarked
public enum MissCause {
    STORAGE_LOST("Keep a copy of its disks on other storage"),
    UNSUPPORTED_DISKS("Change its disks, or protect it in another way"),
    NOT_CLUSTERED("Make it a clustered role, or replicate it"),
    NO_NODE_LEFT("Add a node or a replica outside the failed site or host"),
    QUORUM_LOST("Add a witness or votes that survive this failure"),
    NO_AUTO_START("Set its priority to Low or higher"),
    NO_POSSIBLE_OWNER("Make every node a possible owner"),
    LOCAL_DISKS("Move its disks to cluster storage"),
    LOCAL_ISO("Eject the ISO file, or store it where every node can read it"),
    MISSING_SWITCH("Create a virtual switch with the same name on every node"),
    ISOLATED_SWITCH("Connect it to an external virtual switch on every node"),
    NO_MEMORY("Add memory or a host where it must start"),
    NOT_RESTARTED("Check its failover settings and its replica"),
    QUICK_MIGRATION("Set its priority to Medium or higher"),
    NOT_MIGRATED("Provide another host with enough memory and a compatible processor"),
    LONG_BLACKOUT("Use a faster live migration network"),
    SLOW_RESTART("Shorten the resiliency period or its boot time"),
    SLOW_FAILOVER("Start the failover sooner, or shorten its boot time"),
    REPLICA_BEHIND("Replicate more often or over a faster link");

    private final String remedy;

    MissCause(String remedy) {
        this.remedy = remedy;
    }

    /// Returns an instruction without a final period.
    public String remedy() {
        return remedy;
    }
}
