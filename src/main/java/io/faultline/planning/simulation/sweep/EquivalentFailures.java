package io.faultline.planning.simulation.sweep;

import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.failure.SingleFailure.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Failures of several subjects that can be compared. Hosts correspond by name. Storage and sites correspond by their
/// position, because designs name them differently: the loss of an array is compared with that of a pool's drive.
///
/// @param bySubject empty for a subject that has no such component; at least one is present
public record EquivalentFailures(List<Optional<SingleFailure>> bySubject) {

    /// Returns every failure in exactly one row: sites, then storage, then hosts.
    ///
    /// @param failures [FailureSweep#failures()] of each subject
    public static List<EquivalentFailures> align(List<List<SingleFailure>> failures) {
        List<EquivalentFailures> rows = new ArrayList<>();
        for (Kind kind : List.of(Kind.SITE, Kind.STORAGE)) {
            int most = failures.stream()
                    .mapToInt(own -> (int) ofKind(own, kind).count())
                    .max()
                    .orElse(0);
            for (int position = 0; position < most; position++) {
                int skipped = position;
                rows.add(row(failures, own -> ofKind(own, kind).skip(skipped).findFirst()));
            }
        }
        failures.stream()
                .flatMap(own -> ofKind(own, Kind.HOST))
                .distinct()
                .forEach(host -> rows.add(row(failures, own -> Optional.of(host).filter(own::contains))));
        return rows;
    }

    private static Stream<SingleFailure> ofKind(List<SingleFailure> failures, Kind kind) {
        return failures.stream().filter(failure -> failure.kind() == kind);
    }

    private static EquivalentFailures row(
            List<List<SingleFailure>> failures, Function<List<SingleFailure>, Optional<SingleFailure>> select) {
        return new EquivalentFailures(failures.stream().map(select).toList());
    }

    /// Returns the failure of the first subject that has one, which names the row.
    public SingleFailure first() {
        return bySubject.stream().flatMap(Optional::stream).findFirst().orElseThrow();
    }
}
