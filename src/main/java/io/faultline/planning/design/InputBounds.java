package io.faultline.planning.design;

import static io.faultline.advisor.ScenarioField.AVERAGE_WRITES;
import static io.faultline.advisor.ScenarioField.LARGEST_DISK;
import static io.faultline.advisor.ScenarioField.VM_STORAGE;
import static io.faultline.advisor.ScenarioField.WRITES;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.ScenarioField;

/// The range in which a numeric input lies. A stated value is both of its bounds.
///
/// @param least 0 if nothing bounds the input from below
/// @param most  `Long.MAX_VALUE` if nothing bounds it from above
public record InputBounds(long least, long most) {

    private static final InputBounds OPEN = new InputBounds(0, Long.MAX_VALUE);

    /// Resolves an input. A missing peak is at least the average, and a missing total at least its largest part.
    public static InputBounds of(Holdings stated, ScenarioField<? extends Number> field) {
        if (stated.has(field)) {
            long value = stated.get(field).orElseThrow().longValue();
            return new InputBounds(value, value);
        }
        if (field.equals(WRITES)) {
            return from(of(stated, AVERAGE_WRITES));
        }
        return field.equals(VM_STORAGE) ? from(of(stated, LARGEST_DISK)) : OPEN;
    }

    private static InputBounds from(InputBounds part) {
        return new InputBounds(part.least, Long.MAX_VALUE);
    }

    /// Returns the value as facts and purchases carry it: 0 unless it is known exactly.
    public long figure() {
        return least == most ? least : 0;
    }
}
