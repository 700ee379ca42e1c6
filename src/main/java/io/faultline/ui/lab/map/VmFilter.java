package io.faultline.ui.lab.map;

import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.lab.words.States;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;

/// Selects the VMs that the Roles table shows.
///
/// @param text     words that must all occur in the name or owner node, ignoring case and accents
/// @param host     the owner node; empty for any
/// @param downOnly whether only VMs that are [down][#isDown] match
record VmFilter(String text, String host, boolean downOnly) {
    static final VmFilter NONE = new VmFilter("", "", false);

    private static final Pattern ACCENTS = Pattern.compile("\\p{M}+");
    private static final Pattern SPACES = Pattern.compile("\\s+");

    List<Vm> select(FabricState state) {
        List<String> words = SPACES.splitAsStream(fold(text)).toList();
        return state.vms().stream()
                .filter(vm -> host.isEmpty() || vm.owner().name().equals(host))
                .filter(vm -> !downOnly || isDown(state, vm))
                .filter(vm -> text.isBlank()
                        || words.stream()
                                .allMatch(
                                        fold(vm.id().title() + " " + vm.owner().name())::contains))
                .toList();
    }

    /// Returns whether a VM should be running but does not respond, whether or not the cluster has noticed. A VM and
    /// its replica count as one: neither is down while the other runs, and only one is while both are stopped.
    static boolean isDown(FabricState state, Vm vm) {
        return vm.wanted()
                && !responds(state, vm)
                && state.replicas()
                        .of(vm.id())
                        .filter(pair -> isReplaced(state, pair, vm))
                        .isEmpty();
    }

    private static boolean isReplaced(FabricState state, Replication pair, Vm vm) {
        boolean primary = pair.isPrimary(vm.id());
        Vm other = state.vm(primary ? pair.replica() : pair.primary());
        return responds(state, other) || (primary && other.wanted());
    }

    private static boolean responds(FabricState state, Vm vm) {
        Mark actual = Objects.requireNonNullElseGet(States.truth(state, vm), () -> States.belief(state, vm))
                .mark();
        return actual == Mark.RUNNING || actual == Mark.MOVING;
    }

    private static String fold(String text) {
        String decomposed = Normalizer.normalize(text, Normalizer.Form.NFKD);
        return ACCENTS.matcher(decomposed).replaceAll("").toLowerCase(Locale.ROOT);
    }
}
