package io.faultline.planning.search;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignAim;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.simulation.DesignProof;
import io.faultline.planning.simulation.Proof;
import io.faultline.testing.SharedAssessments;
import java.util.List;

/// Assesses scenarios that tests write as two YAML maps.
final class Assessments {
    static final Assessor ASSESSOR = new Assessor(Advisor.shipped());

    private Assessments() {}

    static Assessment assess(String needs, String have, String... workloads) {
        String text = "format: faultline/scenario/1\nneeds: { " + needs + " }\nhave: { " + have + " }\nworkloads: ["
                + String.join(", ", workloads) + "]\n";
        return SharedAssessments.of(Scenario.of("test.yaml", text));
    }

    static DesignResult designFor(Assessment assessment, DesignAim aim) {
        return assessment.designs().stream()
                .filter(design -> design.aims().contains(aim))
                .findFirst()
                .orElseThrow();
    }

    static List<String> changes(DesignResult design) {
        return design.changes().stream().map(Change::text).toList();
    }

    static List<String> questions(DesignResult design) {
        return design.questions().stream().map(Check::text).toList();
    }

    static List<String> reasons(DesignResult design) {
        return design.requirements().stream()
                .flatMap(verdict -> verdict.reasons().stream())
                .map(Check::text)
                .toList();
    }

    static DesignProof simulate(DesignResult design) {
        return DesignProof.run(design, ProductLimits.shipped(), Proof.SEED);
    }
}
