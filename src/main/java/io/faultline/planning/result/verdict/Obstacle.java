package io.faultline.planning.result.verdict;

import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// One reason why requirements are not met, however many workloads and technologies run into it.
///
/// @param subject the requirements that it stops, and the technology if it stops only one
/// @param check the first check that reported it; its message ends with the remedy, if there is one
/// @param nearest whether it stops the technology that comes nearest to meeting a requirement
public record Obstacle(String subject, Check check, boolean nearest) {

    private record Report(RequirementVerdict verdict, Check check) {

        boolean isNearest() {
            return check.technology().equals(verdict.finalReasons().getFirst().technology());
        }
    }

    /// Returns the obstacles of all verdicts. Shortages that one purchase would end are one obstacle.
    public static List<Obstacle> of(List<RequirementVerdict> verdicts) {
        Map<String, List<Report>> alike = new LinkedHashMap<>();
        Map<String, String> keys = new HashMap<>();
        for (RequirementVerdict verdict : verdicts) {
            for (Check check : reasons(verdict)) {
                String key = keys.computeIfAbsent(
                        check.statement(), text -> check.remedy().isEmpty() ? text : check.remedy());
                alike.computeIfAbsent(key, _ -> new ArrayList<>()).add(new Report(verdict, check));
            }
        }
        return alike.values().stream()
                .map(reports -> new Obstacle(
                        subject(reports, verdicts),
                        reports.getFirst().check(),
                        reports.stream().anyMatch(Report::isNearest)))
                .toList();
    }

    /// For the nearest technology, every purchase is named, because one alone would not meet the requirement.
    private static List<Check> reasons(RequirementVerdict verdict) {
        List<Check> reasons = verdict.finalReasons();
        Stream<Check> nearest = reasons.stream()
                .limit(1)
                .flatMap(first -> Stream.concat(
                        Stream.of(first),
                        verdict.trace().stream()
                                .filter(check -> !check.remedy().isEmpty()
                                        && check.technology().equals(first.technology()))));
        return Stream.concat(nearest, reasons.stream()).toList();
    }

    private static String subject(List<Report> reports, List<RequirementVerdict> all) {
        List<Need> needs = reports.stream()
                .map(report -> report.verdict().need())
                .distinct()
                .sorted()
                .toList();
        List<String> stopped = needs.stream()
                .map(need -> Phrases.lowerFirst(ScenarioTerms.title(need)) + workloads(need, reports, all))
                .toList();
        List<Optional<Technology>> technologies = reports.stream()
                .filter(report -> report.check()
                        .remedy()
                        .equals(reports.getFirst().check().remedy()))
                .map(report -> report.check().technology())
                .distinct()
                .toList();
        return Phrases.upperFirst(Phrases.list(stopped))
                + technologies
                        .getFirst()
                        .filter(_ -> technologies.size() == 1)
                        .map(technology -> " with " + technology.displayName())
                        .orElse("");
    }

    /// Names the workloads unless the obstacle stops all that have the requirement.
    private static String workloads(Need need, List<Report> reports, List<RequirementVerdict> all) {
        List<String> names = reports.stream()
                .map(Report::verdict)
                .filter(verdict -> verdict.need() == need)
                .map(RequirementVerdict::workload)
                .distinct()
                .toList();
        return names.size()
                        == all.stream()
                                .filter(verdict -> verdict.need() == need)
                                .count()
                ? ""
                : " (" + Phrases.shortList(names) + ")";
    }

    public String text() {
        return subject + ": " + check.message();
    }
}
