package io.faultline.lab.incident;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The incidents of one topic and level, which are stored and assigned as one lab.
public record IncidentSeries(IncidentTopic topic, IncidentLevel level) {
    private static final String PREFIX = "incidents-";

    public static List<IncidentSeries> all() {
        return Stream.of(IncidentTopic.values())
                .flatMap(topic -> Stream.of(IncidentLevel.values()).map(level -> new IncidentSeries(topic, level)))
                .toList();
    }

    /// Returns the series with this lab ID, if it is the ID of one.
    public static Optional<IncidentSeries> ofId(String labId) {
        return labId.startsWith(PREFIX)
                ? all().stream().filter(series -> series.id().equals(labId)).findFirst()
                : Optional.empty();
    }

    public String id() {
        return PREFIX + topic.id() + "-" + level.id();
    }

    public String title() {
        return "Incident: " + topic.label() + (level == IncidentLevel.HARD ? " (hard)" : "");
    }
}
