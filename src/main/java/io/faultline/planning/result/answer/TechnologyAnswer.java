package io.faultline.planning.result.answer;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Line;
import io.faultline.advisor.Need;
import io.faultline.advisor.Option;
import io.faultline.advisor.Prerequisite;
import io.faultline.advisor.Technology;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.result.verdict.VerdictAdvice;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The technology that a design uses for a requirement, in the words of the rules.
///
/// @param workloads the groups for which it is used; empty if that is all groups with the requirement
/// @param reason empty if no scenario rule speaks for the technology
/// @param prerequisites empty once hardware is entered, because the purchases and conditions then replace them
/// @param gaps what it does not protect against, unless another technology of the design does
/// @param rival empty for only some groups, because the rules rate the technologies for the scenario as a whole
public record TechnologyAnswer(
        Need need,
        List<String> workloads,
        Technology technology,
        Optional<Line> reason,
        List<Line> prerequisites,
        List<Line> gaps,
        Optional<Rival> rival) {

    /// Creates the answer for verdicts with the same requirement and technology.
    ///
    /// @param screening the ratings that list the prerequisites; empty to leave those out
    static TechnologyAnswer of(DesignResult design, List<RequirementVerdict> verdicts, Optional<Advice> screening) {
        Need need = verdicts.getFirst().need();
        Technology technology = verdicts.getFirst().technology().orElseThrow();
        Option option = design.advice().option(technology);
        boolean forAll = verdicts.size()
                == design.requirements().stream()
                        .filter(verdict -> verdict.need() == need)
                        .count();
        return new TechnologyAnswer(
                need,
                forAll
                        ? List.of()
                        : verdicts.stream().map(RequirementVerdict::workload).toList(),
                technology,
                option.cell(need).stream()
                        .filter(line -> line.kind() == Line.Kind.ANSWERS || line.kind() == Line.Kind.STANDS_IN)
                        .min(Comparator.comparing(Line::kind)),
                screening.stream()
                        .flatMap(advice -> advice.option(technology).prerequisites().stream())
                        .filter(prerequisite -> prerequisite.concerns(need)
                                && !prerequisite.piece().isFree())
                        .map(Prerequisite::line)
                        .toList(),
                option.doesNotProtect().stream()
                        .filter(line -> line.need()
                                .filter(design.advice().design().carried()::containsKey)
                                .isEmpty())
                        .sorted(Comparator.comparing(line -> holdsForAll(line, design.advice())))
                        .toList(),
                Rival.find(design.advice(), need, used(design, need)).filter(_ -> forAll));
    }

    private static boolean holdsForAll(Line gap, Advice advice) {
        return advice.options().stream()
                .allMatch(option -> option.doesNotProtect().stream()
                        .anyMatch(line -> line.rule().equals(gap.rule())));
    }

    private static Set<Technology> used(DesignResult design, Need need) {
        Set<Technology> used = EnumSet.noneOf(Technology.class);
        design.requirements().stream()
                .filter(verdict -> verdict.need() == need)
                .flatMap(verdict -> verdict.technology().stream())
                .forEach(one -> used.addAll(List.of(one, VerdictAdvice.asInRules(one))));
        if (design.hasPool()) {
            used.add(Technology.STORAGE_SPACES_DIRECT);
        }
        return used;
    }

    /// Returns the answer, such as `Use Live Migration`.
    public String headline() {
        return "Use " + inSentence(technology);
    }

    /// Returns the requirement, with the groups if the answer is not for all.
    public String subject() {
        return ScenarioTerms.title(need) + (workloads.isEmpty() ? "" : ": " + Phrases.shortList(workloads));
    }

    /// Returns the answer with its requirement, as a sentence.
    public String line() {
        return headline() + " (" + Phrases.lowerFirst(subject()) + ").";
    }

    /// Returns that sentence and the reason.
    public String sentence() {
        return line() + reason.map(line -> " " + line.text()).orElse("");
    }

    /// Returns what it needs, what it does not cover and why not its rival, each by its label if there is any.
    public Map<String, List<String>> details() {
        Map<String, List<String>> details = new LinkedHashMap<>();
        if (!prerequisites.isEmpty()) {
            details.put("It needs", texts(prerequisites).map(text -> text + ".").toList());
        }
        if (!gaps.isEmpty()) {
            details.put("It does not cover", texts(gaps).toList());
        }
        rival.ifPresent(
                other -> details.put(other.question(), List.of(other.reason().text())));
        return details;
    }

    private static Stream<String> texts(List<Line> lines) {
        return lines.stream().map(Line::text).distinct();
    }

    /// Only product names keep their capitals.
    static String inSentence(Technology technology) {
        String name = technology.displayName();
        return switch (technology) {
            case STRETCHED_CLUSTER, CAMPUS_CLUSTER, COLD_MOVE -> "a " + Phrases.lowerFirst(name);
            case SHARED_NOTHING_LIVE_MIGRATION, QUICK_MIGRATION, APPLICATION_AVAILABILITY, BACKUP ->
                Phrases.lowerFirst(name);
            case LIVE_MIGRATION,
                    FAILOVER_CLUSTERING,
                    STORAGE_SPACES_DIRECT,
                    HYPER_V_REPLICA,
                    AZURE_SITE_RECOVERY,
                    STORAGE_LIVE_MIGRATION,
                    STORAGE_REPLICA -> name;
        };
    }
}
