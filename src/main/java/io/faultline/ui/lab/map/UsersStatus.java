package io.faultline.ui.lab.map;

import com.vaadin.flow.component.html.Span;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.SimTime;
import io.faultline.lab.view.LabView;
import io.faultline.ui.fabric.text.Amounts;
import io.faultline.units.Plural;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.view.Aid;
import io.faultline.workbench.view.LearnerView;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// What the users of the VMs notice: who is offline, and for how long.
@NullMarked
final class UsersStatus extends Span {
    private static final int MAX_NAMED = 2;

    UsersStatus() {
        addClassName("users-status");
    }

    /// Shows the present, without the duration while a question asks for a measurement of it.
    void show(BenchView view, LearnerView viewer) {
        Map<String, SimTime> offline = findOffline(view);
        boolean timed = !offline.isEmpty() && !viewer.isAskedNow("replica.") && !viewer.isAskedNow("failover.");
        String text = !viewer.allows(Aid.MAP)
                ? ""
                : offline.isEmpty() ? describeOnline(view.state()) : describeOffline(offline, view.now(), timed);
        setClassName("down", !offline.isEmpty());
        if (!text.equals(getText())) {
            setText(text);
        }
    }

    /// Time alone changes nothing while everybody is online.
    void pass(BenchView view, LearnerView viewer) {
        if (hasClassName("down")) {
            show(view, viewer);
        }
    }

    private static Map<String, SimTime> findOffline(BenchView view) {
        Map<String, SimTime> offline = new TreeMap<>();
        view.outages().all().forEach((title, history) -> {
            if (history.isOffline()) {
                offline.put(title, Objects.requireNonNull(history.since()));
            }
        });
        view.state().replicas().current().stream()
                .map(replication -> replication.test())
                .filter(Objects::nonNull)
                .forEach(test -> offline.remove(test.title()));
        return offline;
    }

    private static String describeOffline(Map<String, SimTime> offline, SimTime now, boolean timed) {
        SimTime first = offline.values().stream().min(Comparator.naturalOrder()).orElseThrow();
        String who = offline.size() > MAX_NAMED
                ? Plural.grouped(offline.size(), "VM")
                : String.join(" and ", offline.keySet());
        String duration = (offline.values().stream().allMatch(first::equals) ? " for " : " for up to ")
                + Amounts.passed(now.microsSince(first) / 1_000_000 * 1_000_000);
        return "Users: " + who + (timed ? " offline" + duration : offline.size() == 1 ? " is offline" : " are offline");
    }

    private static String describeOnline(FabricState state) {
        List<Vm> served = state.vms().stream()
                .filter(vm -> !state.replicas().isTestVm(vm.id()))
                .toList();
        long all = served.stream().map(vm -> vm.id().title()).distinct().count();
        List<String> online = served.stream()
                .filter(vm -> LabView.servesUsers(state, vm))
                .map(vm -> vm.id().title())
                .distinct()
                .toList();
        if (all == 0) {
            return "";
        }
        if (online.size() < all) {
            return "Users: " + online.size() + " of " + Plural.grouped(all, "VM") + " online";
        }
        if (all == 2) {
            return "Users: both VMs are online";
        }
        return all == 1
                ? "Users: " + online.getFirst() + " is online"
                : "Users: all " + Plural.grouped(all, "VM") + " are online";
    }
}
