package io.faultline.course.incidents;

import io.faultline.lab.incident.CauseSummary;
import io.faultline.lab.incident.IncidentTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The causes of the current catalog that a learner has solved unaided.
///
/// @param history their attempts, newest first
/// @param closed why an exam or assignment closes practice incidents; no cause is named meanwhile
public record IncidentProgress(List<Topic> topics, List<IncidentRecord> history, Optional<String> closed) {
    /// The progress in one topic.
    ///
    /// @param solvedCauses their titles
    public record Topic(IncidentTopic topic, int solved, int total, List<String> solvedCauses) {}

    static IncidentProgress of(List<CauseSummary> catalog, List<IncidentRecord> history, Optional<String> closed) {
        Set<String> solved = solvedCauseIds(history);
        List<Topic> topics = new ArrayList<>();
        for (IncidentTopic topic : IncidentTopic.values()) {
            var causes =
                    catalog.stream().filter(cause -> cause.topic() == topic).toList();
            var titles = causes.stream()
                    .filter(cause -> solved.contains(cause.id()))
                    .map(CauseSummary::title)
                    .sorted()
                    .toList();
            if (!causes.isEmpty()) {
                topics.add(new Topic(topic, titles.size(), causes.size(), closed.isPresent() ? List.of() : titles));
            }
        }
        return new IncidentProgress(
                List.copyOf(topics),
                closed.isPresent()
                        ? history.stream().map(IncidentRecord::withoutCauses).toList()
                        : history,
                closed);
    }

    static Set<String> solvedCauseIds(List<IncidentRecord> history) {
        return history.stream()
                .filter(one -> one.status() == IncidentStatus.UNAIDED)
                .flatMap(one -> one.causes().stream())
                .map(CauseSummary::id)
                .collect(Collectors.toSet());
    }

    public int solved() {
        return topics.stream().mapToInt(Topic::solved).sum();
    }

    public int total() {
        return topics.stream().mapToInt(Topic::total).sum();
    }

    /// Returns the practice incidents in progress, newest first.
    public List<IncidentRecord> open() {
        return history.stream()
                .filter(one -> !one.assigned() && one.status() == IncidentStatus.OPEN)
                .toList();
    }
}
