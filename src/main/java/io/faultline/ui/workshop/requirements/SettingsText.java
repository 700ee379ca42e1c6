package io.faultline.ui.workshop.requirements;

import static io.faultline.advisor.ScenarioField.GROWTH_YEARS;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.TargetHardware;
import io.faultline.advisor.Told;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.List;

/// Summarizes the target hardware, the growth and the policy in one line each.
final class SettingsText {

    private static final int LONGEST_POLICY = 55;

    private SettingsText() {}

    static String hardware(TargetHardware target) {
        long fixed = TargetHardware.FIELDS.stream().filter(target.values()::has).count()
                + target.storage().stream().count()
                + target.architecture().stream().count();
        return fixed == 0 ? "" : Plural.of(fixed, "fixed value");
    }

    /// Returns the text beside the growth rate.
    ///
    /// @param summed whether the sum of a design follows
    static String growth(Holdings have, boolean summed) {
        int years = have.get(GROWTH_YEARS).orElse(1);
        if (years > 1) {
            return "a year for " + years + " years";
        }
        return summed ? "" : "Added to memory, CPU and storage";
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
