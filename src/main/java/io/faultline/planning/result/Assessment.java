package io.faultline.planning.result;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.verdict.RequirementVerdict;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The advisor's answer to a scenario.
///
/// @param withoutPurchases the best design that needs only settings and the purchases which `buy` lists
/// @param designs          the recommended one first; those after the third meet everything while others are
///                         Unknown, or were added by the user
/// @param screening        the ratings of the scenario rules, from which the candidates come and which links remember
public record Assessment(
        Scenario scenario, DesignResult withoutPurchases, List<DesignResult> designs, Advice screening) {

    /// The values that are added to a design after the ranking.
    private static final List<ScenarioField<?>> COMPLETED = List.of(
            ScenarioField.WITNESS,
            ScenarioField.WITNESS_KIND,
            ScenarioField.WITNESS_APART,
            ScenarioField.NEW_HOSTS,
            ScenarioField.COMPATIBILITY_MODE);

    public DesignResult recommended() {
        return designs.getFirst();
    }

    /// Returns the assessment with simulated designs, in the same order. The design without purchases takes over the
    /// results if it is one of them.
    public Assessment withSimulated(List<DesignResult> simulated) {
        DesignResult current = simulated.stream()
                .filter(this::standsForNoPurchases)
                .findFirst()
                .map(same -> withoutPurchases.withVerdicts(withRunsOf(same)).withSweep(same.failures()))
                .orElse(withoutPurchases);
        return new Assessment(scenario, current, simulated, screening);
    }

    private List<RequirementVerdict> withRunsOf(DesignResult same) {
        List<RequirementVerdict> own = withoutPurchases.requirements();
        return IntStream.range(0, own.size())
                .mapToObj(index -> own.get(index)
                        .with(same.requirements().get(index).simulated().orElseThrow()))
                .toList();
    }

    /// Returns the designs, followed by the one without purchases if it covers anything and is not among them.
    /// A stated target has only its configurations.
    public List<DesignResult> allDesigns() {
        boolean separate = !withoutPurchases.technologies().isEmpty()
                && (scenario.target().strategy().isEmpty()
                        || recommended().configuration().isEmpty())
                && designs.stream().noneMatch(this::standsForNoPurchases);
        return separate
                ? Stream.concat(designs.stream(), Stream.of(withoutPurchases)).toList()
                : designs;
    }

    private static List<DesignHost> plannedHosts(InfrastructureDesign design) {
        return design.hosts().stream().map(DesignHost::withPlannedProcessor).toList();
    }

    /// Returns whether a design is the one without purchases, at most with a witness or current processors added.
    public boolean standsForNoPurchases(DesignResult result) {
        InfrastructureDesign design = result.design();
        InfrastructureDesign plain = withoutPurchases.design();
        Holdings stated = design.values().stated();
        Holdings before = plain.values().stated();
        return design.equals(plain)
                || (design.groups().equals(plain.groups())
                        && design.topology().equals(plain.topology())
                        && plannedHosts(design).equals(plannedHosts(plain))
                        && !stated.equals(before)
                        && stated.only(field -> !COMPLETED.contains(field))
                                .equals(before.only(field -> !COMPLETED.contains(field))));
    }
}
