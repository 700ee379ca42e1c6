package io.faultline.planning.whatif.quorum;

import io.faultline.planning.result.verdict.Phrases;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// What fails at the same instant. The cluster recalculates its votes between two steps.
///
/// @param parts without duplicates: rooms, then nodes, the link and the witness
public record FailureStep(List<Part> parts) {

    private static final int MOST_NAMES = 3;

    public FailureStep {
        parts = parts.stream()
                .distinct()
                .sorted(Comparator.comparing(Part::kind).thenComparingInt(Part::index))
                .toList();
    }

    /// The kinds of parts that can fail.
    public enum Kind {
        ROOM,
        NODE,
        LINK,
        WITNESS
    }

    /// Something that can fail. A room takes its nodes, its storage and a witness in it along.
    ///
    /// @param index of a node, from 0, with those of room A first; 1 for room B; otherwise 0
    public record Part(Kind kind, int index) {

        public static final Part LINK = new Part(Kind.LINK, 0);
        public static final Part WITNESS = new Part(Kind.WITNESS, 0);

        private static final Pattern NODE = Pattern.compile("(?:hv|node)(\\d{1,3})");

        public static Part node(int index) {
            return new Part(Kind.NODE, index);
        }

        public static Part room(Room room) {
            return new Part(Kind.ROOM, room == Room.A ? 0 : 1);
        }

        /// Reads what [#key()] wrote, in any case; `node1` and `site-a` are accepted too.
        public static Optional<Part> parse(String text) {
            String key = text.toLowerCase(Locale.ROOT).replaceAll("[\\s_-]", "");
            Matcher node = NODE.matcher(key);
            if (node.matches()) {
                return Optional.of(node(Integer.parseInt(node.group(1)) - 1)).filter(part -> part.index >= 0);
            }
            return switch (key) {
                case "rooma", "sitea" -> Optional.of(room(Room.A));
                case "roomb", "siteb" -> Optional.of(room(Room.B));
                case "link" -> Optional.of(LINK);
                case "witness" -> Optional.of(WITNESS);
                default -> Optional.empty();
            };
        }

        /// Returns `HV01`, `room-a`, `link` or `witness`.
        public String key() {
            return switch (kind) {
                case ROOM -> room().key();
                case NODE -> QuorumCase.nodeName(index);
                case LINK -> "link";
                case WITNESS -> "witness";
            };
        }

        /// Returns `HV01`, `room A`, `the link` or `the witness`.
        public String label() {
            return switch (kind) {
                case ROOM -> room().label();
                case NODE -> key();
                case LINK, WITNESS -> "the " + key();
            };
        }

        /// Returns the room that a part of the kind `ROOM` stands for.
        public Room room() {
            return index == 0 ? Room.A : Room.B;
        }
    }

    public static FailureStep of(Part... parts) {
        return new FailureStep(List.of(parts));
    }

    static boolean includes(List<FailureStep> steps, Part part) {
        return steps.stream().anyMatch(step -> step.parts.contains(part));
    }

    /// Returns the steps with a part restored if it has failed, and otherwise failed.
    ///
    /// @param atOnce whether it fails together with the last step, instead of after it
    public static List<FailureStep> toggle(List<FailureStep> steps, Part part, boolean atOnce) {
        if (includes(steps, part)) {
            return steps.stream()
                    .map(step -> new FailureStep(step.parts.stream()
                            .filter(each -> !each.equals(part))
                            .toList()))
                    .filter(step -> !step.parts.isEmpty())
                    .toList();
        }
        List<FailureStep> next = new ArrayList<>(steps);
        List<Part> last = new ArrayList<>(atOnce && !next.isEmpty() ? next.removeLast().parts : List.of());
        last.add(part);
        next.add(new FailureStep(last));
        return List.copyOf(next);
    }

    /// Returns the same failures in one step, or each in a step of its own.
    public static List<FailureStep> retime(List<FailureStep> steps, boolean atOnce) {
        List<Part> parts = steps.stream().flatMap(step -> step.parts().stream()).toList();
        return atOnce && !parts.isEmpty()
                ? List.of(new FailureStep(parts))
                : parts.stream().map(FailureStep::of).toList();
    }

    /// Returns the values of the option `fail`.
    public static List<String> texts(Collection<FailureStep> steps) {
        return steps.stream().map(FailureStep::text).toList();
    }

    /// Returns a clause such as `room B fails, and later HV01`.
    public static String describe(List<FailureStep> steps) {
        List<Part> all = steps.stream().flatMap(step -> step.parts.stream()).toList();
        if (steps.size() > 2 && all.size() == steps.size()) {
            return names(all) + " fail one after the other";
        }
        if (steps.size() > 3) {
            return names(all) + " fail in " + steps.size() + " steps";
        }
        FailureStep first = steps.getFirst();
        return names(first.parts)
                + (first.parts.size() == 1 ? " fails" : " fail at once")
                + steps.stream()
                        .skip(1)
                        .map(step -> " and later " + names(step.parts))
                        .collect(Collectors.joining());
    }

    /// Returns one value of the option `fail`, such as `HV01+witness`.
    public String text() {
        return parts.stream().map(Part::key).collect(Collectors.joining("+"));
    }

    private static String names(List<Part> parts) {
        long nodes = parts.stream().filter(part -> part.kind == Kind.NODE).count();
        return Phrases.list(parts.stream()
                .map(part -> part.kind == Kind.NODE && nodes > MOST_NAMES ? Plural.of(nodes, "node") : part.label())
                .distinct()
                .toList());
    }
}
