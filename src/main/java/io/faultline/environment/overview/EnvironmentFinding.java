package io.faultline.environment.overview;

import io.faultline.design.DesignVm;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One statement about the environment as it is.
///
/// @param vms the VMs that it singles out, each with its own reason or an empty text
public record EnvironmentFinding(Severity severity, String title, String detail, Map<String, String> vms) {

    /// How much a finding matters, the most serious first.
    public enum Severity {
        PROBLEM,
        CAUTION,
        GOOD;

        EnvironmentFinding finding(String title, String detail) {
            return finding(title, detail, Stream.empty());
        }

        EnvironmentFinding finding(String title, String detail, Stream<DesignVm> vms) {
            return new EnvironmentFinding(this, title, detail, vms.collect(Collectors.toMap(DesignVm::name, _ -> "")));
        }
    }
}
