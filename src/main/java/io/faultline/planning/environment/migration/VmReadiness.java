package io.faultline.planning.environment.migration;

import java.util.OptionalInt;

/// Whether Microsoft lists a VM's operating system as a guest of the target Hyper-V version.
///
/// @param operatingSystem as the inventory states it; may be empty
/// @param generation the VM generation that matches its firmware; empty if the inventory does not state that
/// @param source the URL of the page that was compared; empty if none applies
/// @param appliance the VMware product that the VM appears to be; otherwise empty
public record VmReadiness(
        String name,
        String operatingSystem,
        OptionalInt generation,
        Support support,
        String reason,
        String source,
        String appliance) {

    /// The result of the comparison. An unsupported guest may still run.
    public enum Support {
        SUPPORTED("Supported"),
        NOT_SUPPORTED("Not supported"),
        UNKNOWN("Unknown");

        private final String title;

        Support(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }
}
