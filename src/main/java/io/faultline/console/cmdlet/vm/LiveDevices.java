package io.faultline.console.cmdlet.vm;

import io.faultline.console.Moment;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Reachability;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Row;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Keeps the devices and services of a VM current in variables, as Hyper-V's eventing does.
public final class LiveDevices {
    private static final Set<String> QUERIES = Set.of(
            "Get-VMIntegrationService",
            "Get-VMMemory",
            "Get-VMProcessor",
            "Get-VMNetworkAdapter",
            "Get-VMDvdDrive",
            "Get-VMHardDiskDrive");

    private LiveDevices() {}

    /// Makes the results of a query live if they belong to a VM. A device that is gone keeps its last values.
    public static void track(Body.Query query, Call call, Listing found) {
        if (!QUERIES.contains(call.cmdlet().name())) {
            return;
        }
        Function<Moment, Call> callAt = call.detached();
        for (Row row : found.rows()) {
            if (row.get("VMName") instanceof String vm && row.get("ComputerName") instanceof String host) {
                List<String> key = key(row);
                Kind kind = row.kind();
                row.live(moment -> moment.state()
                        .vmsCalled(vm)
                        .filter(one ->
                                one.owner().name().equals(host) && Reachability.reaches(moment.state(), one.owner()))
                        .flatMap(_ -> query
                                .ask(callAt.apply(moment)
                                        .with(Map.of("VMName", List.of(vm), "ComputerName", List.of(host))))
                                .rows()
                                .stream())
                        .filter(current -> key(current).equals(key))
                        .findFirst()
                        .orElseGet(() -> Row.of(kind)));
            }
        }
    }

    private static List<String> key(Row row) {
        return Stream.of("Name", "ControllerType", "ControllerNumber", "ControllerLocation")
                .filter(row.names()::contains)
                .map(name -> Cells.text(row.get(name)))
                .toList();
    }
}
