package io.faultline.planning.workshop.analysis;

import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.workshop.Workshop;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// A revealed position, as it relates to the selected design.
///
/// @param stance follows the name, such as `agrees` or `prefers Stretch cluster`
/// @param outdated whether the inputs have changed since it was taken
public record StatedPosition(String name, boolean agrees, String stance, String reason, boolean outdated) {

    /// Returns the positions with the objections first; none while they are hidden.
    ///
    /// @param names the short name of each design of `choices`
    public static List<StatedPosition> of(Workshop workshop, DesignChoices choices, List<String> names, int selected) {
        List<StatedPosition> positions = new ArrayList<>();
        for (Workshop.Participant participant : workshop.participants()) {
            participant.position().filter(_ -> workshop.revealed()).ifPresent(position -> {
                String label = choices.describe(position);
                int index = choices.labels().indexOf(label);
                String stance = label.equals(DesignChoices.NONE_OF_THESE)
                        ? "objects to all designs"
                        : "prefers " + (index < 0 ? label : names.get(index));
                positions.add(new StatedPosition(
                        participant.name(),
                        index == selected,
                        index == selected ? "agrees" : stance,
                        position.reason(),
                        position.revision() < workshop.revision()));
            });
        }
        positions.sort(Comparator.comparing(StatedPosition::agrees));
        return positions;
    }

    /// Returns the same positions with those that agree merged, without their reasons.
    public static List<StatedPosition> summarize(List<StatedPosition> positions) {
        List<StatedPosition> lines = new ArrayList<>();
        for (boolean outdated : List.of(false, true)) {
            List<String> names = positions.stream()
                    .filter(one -> one.agrees && one.outdated == outdated)
                    .map(StatedPosition::name)
                    .toList();
            if (!names.isEmpty()) {
                String who = names.size() > 4 ? names.size() + " participants" : Phrases.list(names);
                lines.add(new StatedPosition(who, true, names.size() == 1 ? "agrees" : "agree", "", outdated));
            }
        }
        positions.stream().filter(one -> !one.agrees).forEach(lines::add);
        return lines;
    }

    /// Returns the rest of the sentence that begins with the name.
    public String text() {
        return " " + datedStance() + (reason.isBlank() ? "." : ": “" + reason + "”");
    }

    /// Returns the stance, marked if the inputs have changed since.
    String datedStance() {
        return stance + (outdated ? " (before the last change)" : "");
    }
}
