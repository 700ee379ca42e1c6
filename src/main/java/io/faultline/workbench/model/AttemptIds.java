package io.faultline.workbench.model;

import java.util.Collection;
import java.util.stream.Collectors;

/// Writes attempt IDs into SQL.
public final class AttemptIds {

    private AttemptIds() {}

    /// Returns a list of number literals for an `in` condition, such as `(3, 4, 7)`.
    ///
    /// H2 looks constants up in a set, but compares each row with every bound parameter, even after an index
    /// lookup. With parameters, reading the attempts of a class takes quadratic time.
    public static String sqlList(Collection<AttemptId> attempts) {
        return attempts.isEmpty()
                ? "(null)"
                : attempts.stream().map(id -> Long.toString(id.value())).collect(Collectors.joining(", ", "(", ")"));
    }
}
