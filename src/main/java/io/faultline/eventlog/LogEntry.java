package io.faultline.eventlog;

import io.faultline.fabric.HostId;
import io.faultline.kernel.SimTime;
import java.util.List;

/// What one happening left in the logs.
///
/// @param cause number of the event that it tells of; 0 for a background event
/// @param hosts in whose logs it stands, each with the same words
/// @param data  the event data in the order of Windows, with a VmId for the GUID of a VM; empty if not simulated
public record LogEntry(long cause, SimTime at, Message message, String text, List<HostId> hosts, List<Object> data) {
    public LogEntry {
        hosts = List.copyOf(hosts);
        data = List.copyOf(data);
    }

    /// Returns whether this is routine activity of Windows, which no simulation event caused.
    public boolean isBackground() {
        return cause == 0;
    }

    public boolean isOn(HostId host) {
        return hosts.contains(host);
    }
}
