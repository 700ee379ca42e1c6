package io.faultline.planning.runbook.rehearse;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The RTO and RPO against which a rehearsal measures the VMs of one workload. The component names are stored.
///
/// @param workload empty if the scenario names no workloads
/// @param vms the names of the VMs
public record RecoveryTarget(String workload, List<String> vms, Optional<Duration> rto, Optional<Duration> rpo) {}
