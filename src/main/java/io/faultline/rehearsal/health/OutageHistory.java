package io.faultline.rehearsal.health;

import io.faultline.fabric.host.Host;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.SimTime;
import io.faultline.lab.view.LabView;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Remembers when each VM and host last went offline, to tell which outage violated a constraint.
final class OutageHistory {

    private final Map<String, SimTime> lastOutage = new TreeMap<>();
    private FabricState previous;
    private Set<String> online;

    OutageHistory(FabricState start) {
        previous = start;
        online = onlineIn(start);
    }

    @SuppressWarnings("ReferenceEquality") // unchanged parts of a state are shared
    void accept(FabricState state, SimTime now) {
        if (state.residents() != previous.residents() || state.hosts() != previous.hosts()) {
            Set<String> next = onlineIn(state);
            online.stream().filter(name -> !next.contains(name)).forEach(name -> lastOutage.put(name, now));
            online = next;
        }
        previous = state;
    }

    Optional<SimTime> lastOutage(String name) {
        return Optional.ofNullable(lastOutage.get(name));
    }

    private static Set<String> onlineIn(FabricState state) {
        Set<String> names = new TreeSet<>();
        for (Vm vm : state.vms()) {
            if (LabView.isOnline(state, vm)) {
                names.add(vm.id().title());
            }
        }
        for (Host host : state.hosts()) {
            if (host.isRunning()) {
                names.add(host.id().name());
            }
        }
        return names;
    }
}
