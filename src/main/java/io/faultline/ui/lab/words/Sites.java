package io.faultline.ui.lab.words;

import io.faultline.fabric.SiteId;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.state.FabricState;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The places where the hosts stand, worth a word only when there are several.
public final class Sites {
    private Sites() {}

    public static List<SiteId> of(FabricState state) {
        return state.hosts().stream()
                .map(Host::site)
                .distinct()
                .sorted(Comparator.comparingInt(SiteId::index))
                .toList();
    }

    public static boolean areSeveral(FabricState state) {
        return of(state).size() > 1;
    }

    /// Name of the site of a host; none while all stand together.
    public static @Nullable String name(FabricState state, Host host) {
        return areSeveral(state) ? host.site().name() : null;
    }

    /// "Turin, CLU2": its site and its cluster, as far as there are several of each; none where there are not.
    public static @Nullable String place(FabricState state, Host host) {
        String site = name(state, host);
        if (state.clusters().size() < 2) {
            return site;
        }
        String cluster =
                host.node() == null ? "standalone" : host.node().cluster().name();
        return site == null ? cluster : site + ", " + cluster;
    }
}
