package io.faultline.fabric.vm;

import io.faultline.fabric.FeatureSet;
import io.faultline.kernel.SimTime;
import org.jspecify.annotations.Nullable;

/// A point to which a VM can go back. What its guest writes after it goes to a file of its own, until that is merged.
///
/// @param at     when it was made
/// @param memory bytes of memory that were saved with it; 0 where the guest made its files consistent instead
/// @param bytes  written since, until the next one
/// @param merges it was removed, and what was written since is being merged into the file before it
/// @param features the processor features that the saved memory depends on; null without memory
/// @param configuration the settings of the VM at that time; null if applying it changes none
public record Checkpoint(
        String name,
        SimTime at,
        long memory,
        long bytes,
        boolean merges,
        @Nullable FeatureSet features,
        @Nullable VmConfiguration configuration) {
    public Checkpoint(String name, SimTime at, long memory, long bytes, boolean merges, @Nullable FeatureSet features) {
        this(name, at, memory, bytes, merges, features, null);
    }

    /// The name of the checkpoint that Hyper-V Replica keeps during a failover.
    public static final String FAILOVER = "Replica failover";

    public Checkpoint(String name, SimTime at, long memory, long bytes, boolean merges) {
        this(name, at, memory, bytes, merges, null);
    }

    public boolean isOfFailover() {
        return name.equalsIgnoreCase(FAILOVER);
    }

    public Checkpoint withBytes(long next) {
        return new Checkpoint(name, at, memory, next, merges, features, configuration);
    }

    public Checkpoint merging() {
        return new Checkpoint(name, at, 0, bytes, true);
    }

    long taken() {
        return memory + bytes;
    }
}
