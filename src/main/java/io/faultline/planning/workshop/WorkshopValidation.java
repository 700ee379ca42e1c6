package io.faultline.planning.workshop;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.format.ScenarioText;
import io.faultline.source.ProblemException;
import io.faultline.workbench.model.StorableText;

/// Refuses values that a workshop cannot store.
final class WorkshopValidation {

    private static final int LONGEST_SCENARIO = 2_000_000;

    private WorkshopValidation() {}

    static void validate(Scenario given) {
        String text = ScenarioText.of(given);
        requireStorable("The scenario", text, LONGEST_SCENARIO);
        try {
            Scenario.of("the scenario", text);
        } catch (ProblemException invalid) {
            throw new WorkshopRefusedException("The scenario was not saved. " + WorkshopInputs.describe(invalid));
        }
    }

    static void requireStorable(String what, String text, int longest) {
        StorableText.problem(text, longest).ifPresent(problem -> {
            throw new WorkshopRefusedException(what + " " + problem + ".");
        });
    }

    static void refuseAt(int count, int limit, String what) {
        if (count >= limit) {
            throw new WorkshopRefusedException("The limit of " + limit + " " + what + " is reached.");
        }
    }
}
