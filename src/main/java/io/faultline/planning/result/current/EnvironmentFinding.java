package io.faultline.planning.result.current;

import java.util.Map;

/// What a design rule or a simulated failure reports about the environment as it is.
///
/// @param vms the VMs that it singles out, each with its own reason or an empty text
public record EnvironmentFinding(Severity severity, String title, String detail, Map<String, String> vms) {

    /// How much a finding matters, the most serious first.
    public enum Severity {
        PROBLEM,
        CAUTION,
        GOOD
    }
}
