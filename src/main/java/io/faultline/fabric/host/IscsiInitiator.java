package io.faultline.fabric.host;

import java.util.List;
import java.util.stream.Stream;

/// The Microsoft iSCSI Initiator Service (MSiSCSI) of a host.
///
/// @param automatic whether its startup type is Automatic instead of Manual
/// @param portals   the addresses of the target portals that were added
/// @param temporary the SANs whose session is not persistent
public record IscsiInitiator(boolean running, boolean automatic, List<String> portals, List<String> temporary) {
    public static final IscsiInitiator STOPPED = new IscsiInitiator(false, false, List.of());

    public IscsiInitiator {
        portals = List.copyOf(portals);
    }

    public IscsiInitiator(boolean running, boolean automatic, List<String> portals) {
        this(running, automatic, portals, List.of());
    }

    public IscsiInitiator withTemporary(String storage, boolean isTemporary) {
        Stream<String> others = temporary.stream().filter(other -> !other.equals(storage));
        return new IscsiInitiator(
                running,
                automatic,
                portals,
                (isTemporary ? Stream.concat(others, Stream.of(storage)) : others).toList());
    }
}
