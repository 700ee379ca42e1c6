package io.faultline.lab.view;

import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.SimTime;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// The outages that the users of each VM have noticed. Immutable.
///
/// A VM is known by its title, so its users are online again once its replica has taken over. A VM that has never been
/// online has no users.
@NullMarked
public final class UserOutages {
    public static final UserOutages NONE = new UserOutages(FabricState.empty(), new BitSet(), new TreeMap<>());

    private final FabricState seen;
    private final BitSet online;
    private final SortedMap<String, DowntimeLog> byTitle;

    private UserOutages(FabricState seen, BitSet online, SortedMap<String, DowntimeLog> byTitle) {
        this.seen = seen;
        this.online = online;
        this.byTitle = byTitle;
    }

    public static UserOutages startingWith(FabricState state) {
        return new UserOutages(state, findOnline(state), new TreeMap<>());
    }

    /// Returns the outages after an instant.
    @SuppressWarnings("ReferenceEquality") // unchanged parts of the state are shared
    public UserOutages after(FabricState state, SimTime now) {
        if (state.residents() == seen.residents() && state.hosts() == seen.hosts()) {
            return this;
        }
        BitSet next = findOnline(state);
        if (next.equals(online) && state.vms().size() == seen.vms().size()) {
            return new UserOutages(state, online, byTitle);
        }
        Map<String, Boolean> titles = new HashMap<>();
        state.vms().forEach(vm -> titles.merge(vm.id().title(), next.get(vm.id().index()), Boolean::logicalOr));
        SortedMap<String, DowntimeLog> changed = new TreeMap<>(byTitle);
        for (Vm vm : seen.vms()) {
            if (online.get(vm.id().index()) && !titles.getOrDefault(vm.id().title(), true)) {
                changed.putIfAbsent(vm.id().title(), DowntimeLog.NONE);
            }
        }
        // The outage of a VM ends when the VM is removed.
        changed.replaceAll((title, history) -> history.observe(titles.getOrDefault(title, true), now));
        return new UserOutages(state, next, changed);
    }

    private static BitSet findOnline(FabricState state) {
        var found = new BitSet();
        for (Vm vm : state.vms()) {
            found.set(vm.id().index(), LabView.isOnline(state, vm));
        }
        return found;
    }

    public DowntimeLog of(String title) {
        return byTitle.getOrDefault(title, DowntimeLog.NONE);
    }

    /// Returns the history of each VM that has had an outage, by title.
    public SortedMap<String, DowntimeLog> all() {
        return Collections.unmodifiableSortedMap(byTitle);
    }

    /// Returns the outages as they were at an earlier time, with the state of that time.
    public UserOutages until(FabricState past, SimTime time) {
        SortedMap<String, DowntimeLog> earlier = new TreeMap<>(byTitle);
        earlier.replaceAll((_, history) -> history.until(time));
        return new UserOutages(past, findOnline(past), earlier);
    }
}
