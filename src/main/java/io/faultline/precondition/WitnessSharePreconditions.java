package io.faultline.precondition;

import io.faultline.fabric.Refusal;
import io.faultline.fabric.host.SharePath;
import io.faultline.fabric.state.FabricState;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Checks that the share of a file share witness exists.
@NullMarked
public final class WitnessSharePreconditions {
    private WitnessSharePreconditions() {}

    /// Refuses a path that is not among the witness shares of the environment. If it lists none, any path is accepted.
    public static Optional<Refusal> check(FabricState state, String path) {
        List<String> listed = state.directory().witnessShares();
        List<SharePath> shares =
                listed.stream().flatMap(one -> SharePath.parse(one).stream()).toList();
        SharePath wanted = SharePath.parse(path).orElse(null);
        if (listed.isEmpty() || (wanted != null && shares.contains(wanted))) {
            return Optional.empty();
        }
        boolean serverExists =
                wanted != null && shares.stream().anyMatch(one -> one.server().equals(wanted.server()));
        String detail = ": '" + path + "'. Available shares: " + String.join(", ", listed) + ".";
        return Optional.of(
                serverExists
                        ? new Refusal("0x80070043", "ShareNotFound", "The network name cannot be found" + detail)
                        : new Refusal("0x80070035", "ShareNotFound", "The network path was not found" + detail));
    }
}
