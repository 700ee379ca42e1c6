package io.faultline.result.verdict;

import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.design.DesignValues;
import io.faultline.units.Plural;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The verdict on one need of one workload, with its evidence.
///
/// @param group      index into the groups of the design
/// @param workload   empty when the scenario names no workloads
/// @param technology empty when the design has none for it
/// @param expected   empty when the requirement is not met for a reason that makes the figures meaningless
/// @param conditions the changes that it depends on
/// @param questions  what must be known first; not empty for `UNKNOWN`
/// @param reasons    why it is not met; not empty for `NOT_MET`
/// @param trace      every check that counts for it, after its changes
/// @param simulated  empty until the simulation has finished
public record RequirementVerdict(
        int group,
        String workload,
        Demand demand,
        Optional<Technology> technology,
        VerdictState state,
        Optional<RecoveryEstimate> expected,
        List<Change> conditions,
        List<Check> questions,
        List<Check> reasons,
        List<Check> trace,
        Optional<SimulatedResult> simulated) {

    public Need need() {
        return demand.need();
    }

    /// Returns whether simulated runs support the verdict; otherwise it is calculated.
    public boolean isSimulated() {
        return simulated.filter(result -> result.runs() > 0).isPresent();
    }

    /// Adds the result of the simulation. A missed target turns Met and Met if into Not met. Unknown stays, because
    /// those runs used assumed values.
    public RequirementVerdict with(SimulatedResult result) {
        boolean refuted = result.missed() > 0 && state.compareTo(VerdictState.UNKNOWN) < 0;
        List<Check> why = refuted
                ? List.of(Check.withoutRule(
                        CheckOutcome.FAILED,
                        DesignTopic.OTHER,
                        "The target was missed in " + result.missed() + " of "
                                + Plural.of(result.runs(), "simulated run") + "."))
                : reasons;
        return new RequirementVerdict(
                group,
                workload,
                demand,
                technology,
                refuted ? VerdictState.NOT_MET : state,
                expected,
                conditions,
                questions,
                why,
                refuted ? Stream.concat(why.stream(), trace.stream()).toList() : trace,
                Optional.of(result));
    }

    public List<Check> notChecked() {
        return Check.select(trace.stream(), CheckOutcome.NOT_CHECKED);
    }

    /// Returns the limits on missing figures under which the verdict holds; none for `NOT_MET`.
    public List<Check> limits() {
        return state == VerdictState.NOT_MET
                ? List.of()
                : Check.select(trace.stream().filter(Check::isLimit), CheckOutcome.PASSED);
    }

    /// Returns the values that its checks depend on and that neither the scenario nor a required change states.
    public List<ScenarioField<?>> missingFields(DesignValues values) {
        return trace.stream()
                .<ScenarioField<?>>flatMap(check -> check.fields().stream())
                .filter(field -> !values.isStated(field))
                .distinct()
                .toList();
    }
}
