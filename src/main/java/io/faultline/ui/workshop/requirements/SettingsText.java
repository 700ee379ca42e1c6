package io.faultline.ui.workshop.requirements;

import static io.faultline.advisor.ScenarioField.GROWTH_PERCENT;
import static io.faultline.advisor.ScenarioField.GROWTH_YEARS;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.VM_COUNT;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Told;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Summarizes the environment and the policy in one line each.
final class SettingsText {

    private static final int LONGEST_POLICY = 55;

    private SettingsText() {}

    /// Returns the main figures, such as `3 hosts, 40 VMs, 20% growth`.
    static String environment(Scenario scenario) {
        Holdings have = scenario.together().have();
        return Stream.of(
                        have.get(HOSTS).map(count -> Plural.grouped(count, "host")),
                        have.get(VM_COUNT).map(count -> Plural.grouped(count, "VM")),
                        have.display(GROWTH_PERCENT)
                                .map(percent -> percent + " growth"
                                        + have.get(GROWTH_YEARS)
                                                .filter(years -> years > 1)
                                                .map(years -> " a year for " + years + " years")
                                                .orElse("")),
                        scenario.target()
                                .strategy()
                                .map(strategy ->
                                        NewHardwareQuestions.label(strategy).toLowerCase(Locale.ROOT) + " the hosts"))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(", "));
    }

    /// Names the limits that fit on a line, and counts the others.
    static String policy(Scenario scenario) {
        List<String> limits = new ArrayList<>(scenario.policy().describe());
        if (scenario.policy().spareHosts().isEmpty()) {
            limits.addFirst("N+1");
        }
        if (scenario.policy().allowCloudServices() && scenario.have().azure() != Told.NO && limits.size() < 3) {
            // This is the default, and it does not answer whether replicas may be stored in Azure.
            limits.add("cloud services not excluded");
        }
        int named = limits.size();
        while (String.join(", ", limits.subList(0, named)).length()
                > LONGEST_POLICY + (named == limits.size() ? 12 : 0)) {
            named--;
        }
        return String.join(", ", limits.subList(0, named))
                + (named < limits.size() ? " and " + (limits.size() - named) + " more" : "")
                + (scenario.exemptions().isEmpty()
                        ? ""
                        : "; " + Plural.of(scenario.exemptions().size(), "exception"))
                + scenario.assessmentDate().map(date -> "; as of " + date).orElse("");
    }
}
