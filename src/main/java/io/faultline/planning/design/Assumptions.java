package io.faultline.planning.design;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.ScenarioField;
import java.util.Optional;

/// Collects the values that are assumed while a design is built.
final class Assumptions {

    private final Holdings stated;
    private Holdings assumed = Holdings.UNKNOWN;

    Assumptions(Holdings stated) {
        this.stated = stated;
    }

    Holdings stated() {
        return stated;
    }

    Holdings assumed() {
        return assumed;
    }

    /// Returns the stated value, or else records and returns the fallback.
    <T> T resolve(ScenarioField<T> field, T fallback) {
        Optional<T> known = stated.get(field).or(() -> assumed.get(field));
        if (known.isEmpty()) {
            assumed = assumed.with(field, fallback);
        }
        return known.orElse(fallback);
    }
}
