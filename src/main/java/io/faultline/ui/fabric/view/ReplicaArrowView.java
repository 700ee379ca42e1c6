package io.faultline.ui.fabric.view;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The replication from one host or cluster to another, as that of its worst VM.
///
/// @param from the host of that VM
/// @param to the host of its replica
/// @param vms the name of the only VM, or how many have that health
/// @param health such as "Replication is Critical"; cut while no changes can arrive
/// @param details what is going on, and how old the copy is
@NullMarked
public record ReplicaArrowView(String from, String to, String vms, StateView health, List<String> details) {}
