package io.faultline.planning.workshop.link;

import io.faultline.advisor.Need;
import io.faultline.planning.report.DecisionNotes;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.simulation.Evidence;
import io.faultline.planning.workshop.analysis.DesignKey;
import io.faultline.units.Units;
import java.time.Duration;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// What people add to an answer when they take it along, and what the record remembers of that day.
///
/// @param design   as it was called when it was chosen; empty while nothing is recorded
/// @param key      identifies that design; empty while nothing is recorded
/// @param verdicts the worst verdict for each need; none in a record of an earlier release
/// @param why      in their own words
/// @param dissent  in its own words
/// @param review   when it is to be looked at again
/// @param measured the worst of each need in the simulator
public record Decision(
        String design,
        Optional<DesignKey> key,
        Map<Need, VerdictState> verdicts,
        String why,
        String by,
        String dissent,
        Optional<LocalDate> on,
        Optional<LocalDate> review,
        Map<Need, Worst> measured) {

    public static final int LONGEST = 700;
    public static final Decision NONE = new Decision(
            "", Optional.empty(), Map.of(), "", "", "", Optional.empty(), Optional.empty(), new EnumMap<>(Need.class));

    private static final JsonMapper JSON = new JsonMapper();

    /// @param back until all VMs ran again, in whole seconds; nothing where one never did
    public record Worst(Optional<Duration> back, Duration lost) {

        static Worst of(Evidence evidence) {
            boolean all = evidence.runs().stream().allMatch(run -> run.rto().isPresent());
            return new Worst(
                    evidence.runs().stream()
                            .flatMap(run -> run.rto().stream())
                            .max(Duration::compareTo)
                            .filter(_ -> all)
                            .map(Worst::whole),
                    evidence.runs().stream()
                            .map(run -> whole(run.rpo()))
                            .max(Duration::compareTo)
                            .orElse(Duration.ZERO));
        }

        private static Duration whole(Duration length) {
            return Duration.ofSeconds(length.toSeconds());
        }

        public String words() {
            return "RPO " + Units.duration(lost) + ", "
                    + back.map(time -> "RTO " + Units.duration(time)).orElse("no recovery");
        }
    }

    public Decision {
        measured = Collections.unmodifiableMap(measured);
    }

    /// One that is made today, to be looked at again in a year.
    public static Decision of(DesignResult design, LocalDate today) {
        return NONE.said("", "", "", Optional.of(today.plusYears(1))).on(design, today);
    }

    public Decision on(DesignResult chosen, LocalDate day) {
        return new Decision(
                chosen.title(),
                Optional.of(DesignKey.of(chosen)),
                verdictsOf(chosen),
                why,
                by,
                dissent,
                Optional.of(day),
                review,
                measured);
    }

    public static Map<Need, VerdictState> verdictsOf(DesignResult design) {
        Map<Need, VerdictState> worst = new EnumMap<>(Need.class);
        design.requirements()
                .forEach(verdict -> worst.merge(
                        verdict.need(), verdict.finalState(), BinaryOperator.maxBy(Comparator.naturalOrder())));
        return worst;
    }

    public Decision with(List<Evidence> evidence) {
        Map<Need, Worst> worst = new EnumMap<>(Need.class);
        evidence.stream().filter(one -> !one.runs().isEmpty()).forEach(one -> worst.put(one.need(), Worst.of(one)));
        return new Decision(design, key, verdicts, why, by, dissent, on, review, worst);
    }

    public Decision said(String reason, String who, String other, Optional<LocalDate> again) {
        return new Decision(design, key, verdicts, reason, who, other, on, again, measured);
    }

    public DecisionNotes notes() {
        return new DecisionNotes("", on, by, why, dissent, review, List.of(), List.of());
    }

    /// As a part of an address.
    public String text() {
        var node = JSON.createObjectNode();
        node.put("design", design).put("why", why).put("by", by).put("dissent", dissent);
        key.filter(one -> !one.coarse()).ifPresent(one -> node.put("key", one.text()));
        var states = node.putObject("verdicts");
        verdicts.forEach((need, state) -> states.put(need.key(), state.name()));
        on.ifPresent(day -> node.put("on", day.toString()));
        review.ifPresent(day -> node.put("review", day.toString()));
        var all = node.putObject("measured");
        measured.forEach((need, worst) -> all.putArray(need.key())
                .add(worst.back().map(Duration::toSeconds).orElse(-1L))
                .add(worst.lost().toSeconds()));
        return Packed.of(JSON.writeValueAsString(node));
    }

    /// Nothing where it cannot be read. What is not there is empty.
    public static Optional<Decision> read(String text) {
        try {
            var node = JSON.readTree(Packed.read(text));
            Map<Need, Worst> measured = new EnumMap<>(Need.class);
            for (var need : Need.values()) {
                var worst = node.path("measured").path(need.key());
                if (worst.size() == 2) {
                    long back = worst.get(0).asLong(-1);
                    measured.put(
                            need,
                            new Worst(
                                    back < 0 ? Optional.empty() : Optional.of(Duration.ofSeconds(back)),
                                    Duration.ofSeconds(Math.max(0, worst.get(1).asLong(0)))));
                }
            }
            return Optional.of(new Decision(
                    words(node, "design"),
                    node.has("key")
                            ? Optional.of(DesignKey.parse(words(node, "key")))
                            : Optional.of(words(node, "design"))
                                    .filter(title -> !title.isEmpty())
                                    .map(DesignKey::ofReleasedTitle),
                    verdicts(node.path("verdicts")),
                    words(node, "why"),
                    words(node, "by"),
                    words(node, "dissent"),
                    day(node, "on"),
                    day(node, "review"),
                    measured));
        } catch (IllegalArgumentException | JacksonException damaged) {
            return Optional.empty();
        }
    }

    private static Map<Need, VerdictState> verdicts(JsonNode node) {
        Map<Need, VerdictState> verdicts = new EnumMap<>(Need.class);
        for (var need : Need.values()) {
            Stream.of(VerdictState.values())
                    .filter(state -> state.name().equals(node.path(need.key()).asString("")))
                    .forEach(state -> verdicts.put(need, state));
        }
        return verdicts;
    }

    private static String words(JsonNode node, String name) {
        var words = node.path(name).asString("");
        return words.substring(0, Math.min(words.length(), LONGEST));
    }

    private static Optional<LocalDate> day(JsonNode node, String name) {
        try {
            return Optional.of(LocalDate.parse(node.path(name).asString("")));
        } catch (DateTimeParseException none) {
            return Optional.empty();
        }
    }
}
