package io.faultline.planning.workshop;

import java.util.Optional;

/// The number of a workshop. It is no secret and grants no access.
public record WorkshopId(long value) {

    public static Optional<WorkshopId> parse(String text) {
        return text.matches("[0-9]{1,18}") ? Optional.of(new WorkshopId(Long.parseLong(text))) : Optional.empty();
    }

    @Override
    public String toString() {
        return Long.toString(value);
    }
}
