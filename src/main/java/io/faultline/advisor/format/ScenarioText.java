package io.faultline.advisor.format;

import io.faultline.advisor.Answer;
import io.faultline.advisor.Demand;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Need;
import io.faultline.advisor.OrganizationPolicy;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import io.faultline.source.Quantity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Writes a scenario as the file that [ScenarioReader] reads back as the same. What is not known is left out.
public final class ScenarioText {

    private final StringBuilder text = new StringBuilder();

    private ScenarioText() {}

    public static String of(Scenario scenario) {
        ScenarioText written = new ScenarioText();
        written.text.append("format: ").append(ScenarioReader.FORMAT).append('\n');
        if (!scenario.name().isEmpty()) {
            written.text.append("name: ").append(quoted(scenario.name())).append('\n');
        }
        scenario.assessmentDate().ifPresent(date -> written.text.append("assessmentDate: " + date + "\n"));
        written.needs(scenario);
        written.have(scenario.have());
        if (!scenario.workloads().isEmpty()) {
            written.section(
                    "workloads",
                    scenario.workloads().stream().map(WorkloadText::write).toList());
        }
        if (!scenario.policy().equals(OrganizationPolicy.NONE)) {
            written.section(
                    "policy",
                    PolicyText.values(scenario.policy()).entrySet().stream()
                            .map(value -> "  " + value.getKey() + ": " + value.getValue())
                            .toList());
        }
        written.optionalSection("target", TargetText.entries(scenario.target()));
        written.optionalSection(
                "outOfScope",
                scenario.outOfScope().stream().map(name -> "- " + quoted(name)).toList());
        written.optionalSection("prices", UnitPricesText.entries(scenario.prices()));
        written.text.append(ExemptionText.write(scenario.exemptions()));
        return written.text.toString();
    }

    private void needs(Scenario scenario) {
        List<String> lines = new ArrayList<>();
        needs(scenario.demands()).forEach(line -> lines.add("  " + line));
        section("needs", lines);
    }

    static List<String> needs(Map<Need, Demand> demands) {
        return demands.values().stream()
                .filter(demand -> demand.wanted() != Told.UNKNOWN)
                .map(demand -> demand.need().key() + ": " + wanted(demand))
                .toList();
    }

    private static String wanted(Demand demand) {
        if (demand.exempt()) {
            return WorkloadText.EXEMPT;
        }
        List<String> targets = new ArrayList<>();
        if (demand.rpo() instanceof Answer.Known<Duration>(Duration value)) {
            targets.add("rpo: " + Quantity.print(value));
        }
        if (demand.rto() instanceof Answer.Known<Duration>(Duration value)) {
            targets.add("rto: " + Quantity.print(value));
        }
        return targets.isEmpty() ? demand.wanted().words() : "{ " + String.join(", ", targets) + " }";
    }

    private void have(Holdings have) {
        List<String> lines = new ArrayList<>();
        for (ScenarioField<?> field : ScenarioField.all()) {
            have.text(field).ifPresent(value -> lines.add("  " + field.key() + ": " + value));
        }
        if (!lines.isEmpty()) {
            section("have", lines);
        }
    }

    private void optionalSection(String key, List<String> entries) {
        if (!entries.isEmpty()) {
            section(key, entries.stream().map(entry -> "  " + entry).toList());
        }
    }

    private void section(String key, List<String> lines) {
        text.append(key).append(lines.isEmpty() ? ": {}\n" : ":\n");
        lines.forEach(line -> text.append(line).append('\n'));
    }

    /// As `fileShare`.
    public static String camel(Enum<?> constant) {
        StringBuilder words = new StringBuilder();
        for (String word : constant.name().toLowerCase(Locale.ROOT).split("_")) {
            words.append(words.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1));
        }
        return words.toString();
    }

    public static String quoted(String value) {
        return "'" + value.replace("'", "''").replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}\\x{FFFE}\\x{FFFF}]", " ") + "'";
    }
}
