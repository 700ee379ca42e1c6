package io.faultline.planning.workshop.analysis;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.report.ReportBlock;
import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.VerdictText;
import io.faultline.planning.workshop.WorkshopInputs;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// One row of text for each cluster of a workshop, for the page and the record.
///
/// @param rows each starts with the name of the cluster
/// @param warnings by cluster, for those that share their second site with another
public record ClusterOverview(List<List<String>> rows, Map<String, String> warnings) {

    public static final List<String> COLUMNS = List.of(
            "Cluster",
            "Hosts",
            "VMs in scope",
            "Second site",
            "Current state (calculated)",
            "Recommended design (calculated)",
            "Open questions");

    private static final String UNKNOWN = "Unknown";

    static ClusterOverview of(Stream<WorkshopDesigns> clusters) {
        List<List<String>> rows = new ArrayList<>();
        Map<String, List<String>> bySecondSite = new LinkedHashMap<>();
        clusters.forEachOrdered(designs -> {
            rows.add(row(designs));
            bySecondSite
                    .computeIfAbsent(namedSecondSite(designs.inputs()), _ -> new ArrayList<>())
                    .add(designs.inputs().cluster());
        });
        Map<String, String> warnings = new LinkedHashMap<>();
        bySecondSite.forEach((site, names) -> {
            if (!site.isEmpty() && names.size() > 1) {
                String warning = "Not checked: the combined load of " + Phrases.list(names) + " on their second site, "
                        + site + ". Each is assessed as if it alone used that site's free capacity.";
                names.forEach(name -> warnings.put(name, warning));
            }
        });
        return new ClusterOverview(List.copyOf(rows), Collections.unmodifiableMap(warnings));
    }

    ReportBlock.Table table() {
        return new ReportBlock.Table(
                COLUMNS,
                rows.stream()
                        .map(row -> new ReportBlock.TableRow(
                                row, Optional.empty(), warnings.getOrDefault(row.getFirst(), "")))
                        .toList());
    }

    private static List<String> row(WorkshopDesigns designs) {
        WorkshopInputs inputs = designs.inputs();
        Holdings have = inputs.scenario().have();
        return List.of(
                inputs.cluster(),
                inputs.environment()
                        .filter(_ -> have.has(ScenarioField.HOSTS))
                        .map(one -> Units.count(one.hosts().size()))
                        .orElse(UNKNOWN),
                inputs.environment()
                        .map(_ -> Units.count(have.get(ScenarioField.VM_COUNT).orElse(0)))
                        .orElse(UNKNOWN),
                secondSite(inputs),
                designs.current()
                        .map(current -> VerdictText.counts(current.requirements()))
                        .orElse("Not assessed"),
                designs.recommended()
                        .map(design ->
                                AssessmentSummary.of(List.of(design)).designs().getFirst())
                        .map(design -> design.name() + ": " + design.status())
                        .orElse(inputs.problem().isEmpty() ? "Not assessed" : inputs.problem()),
                designs.recommended()
                        .map(design -> Units.count(design.questions().size()
                                + design.coverage().questions().size()))
                        .orElse(""));
    }

    private static String secondSite(WorkshopInputs inputs) {
        String named = namedSecondSite(inputs);
        return !named.isEmpty()
                ? named
                : inputs.scenario()
                        .have()
                        .get(ScenarioField.SECOND_SITE)
                        .map(exists -> exists ? "Yes" : "No")
                        .orElse(UNKNOWN);
    }

    private static String namedSecondSite(WorkshopInputs inputs) {
        return inputs.environment()
                .map(Environment::secondSite)
                .orElse(inputs.options().secondSite());
    }
}
