package io.faultline.planning.simulation;

import io.faultline.fabric.VmId;
import java.time.Duration;
import java.util.Optional;

/// A VM that stopped responding after a failure. Times count from the failure.
///
/// @param offline  when it first stopped responding
/// @param recovery when it, or its replica, last began to respond; empty if it does not respond in the end
/// @param dataLoss the acknowledged writes that it lost, as time
/// @param host     where it runs in the end; empty if it does not respond
public record Interruption(VmId vm, Duration offline, Optional<Duration> recovery, Duration dataLoss, String host) {}
