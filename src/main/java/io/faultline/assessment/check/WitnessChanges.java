package io.faultline.assessment.check;

import static io.faultline.advisor.ScenarioField.AZURE;
import static io.faultline.advisor.ScenarioField.WINDOWS;
import static io.faultline.advisor.ScenarioField.WITNESS;
import static io.faultline.advisor.ScenarioField.WITNESS_APART;
import static io.faultline.advisor.ScenarioField.WITNESS_KIND;

import io.faultline.advisor.Piece;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.Witness;
import java.util.List;
import java.util.stream.Stream;

/// Proposes a witness that the cluster supports and the policy allows.
public final class WitnessChanges {

    private WitnessChanges() {}

    /// Returns a change for each possible type: the stated one first, then cloud, file share and disk.
    public static List<Change> alternatives(CheckContext context) {
        List<Witness.Kind> allowed = context.policy().witnessTypes();
        Stream<Witness.Kind> usual = Stream.of(Witness.Kind.CLOUD, Witness.Kind.FILE_SHARE, Witness.Kind.DISK)
                .filter(kind -> kind != Witness.Kind.CLOUD || !context.values.isNo(AZURE));
        return Stream.concat(context.values.stated().get(WITNESS_KIND).stream(), usual)
                .distinct()
                .filter(kind -> isPossible(kind, context) && (allowed.isEmpty() || allowed.contains(kind)))
                .map(kind -> change(kind, context))
                .toList();
    }

    private static boolean isPossible(Witness.Kind kind, CheckContext context) {
        return switch (kind) {
            case FILE_SHARE -> true;
            case CLOUD ->
                context.policy().allowCloudServices()
                        && context.values.get(WINDOWS).isAtLeast(WindowsVersion.WS2016);
            case DISK -> !context.isPooled() && !context.topology.stretched();
        };
    }

    private static Change change(Witness.Kind kind, CheckContext context) {
        String where = context.topology.stretched() ? " in a third location" : " that is not hosted on a cluster node";
        return Change.of(
                        Piece.WITNESS,
                        "Configure a " + name(kind) + (kind == Witness.Kind.CLOUD ? "" : where),
                        WITNESS,
                        true)
                .and(WITNESS_KIND, kind)
                .and(WITNESS_APART, true);
    }

    public static String name(Witness.Kind kind) {
        return switch (kind) {
            case DISK -> "disk witness";
            case FILE_SHARE -> "file share witness";
            case CLOUD -> "cloud witness";
        };
    }
}
