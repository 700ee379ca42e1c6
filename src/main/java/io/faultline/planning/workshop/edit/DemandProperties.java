package io.faultline.planning.workshop.edit;

import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Told;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The editable values of one requirement, for all VMs or for a group.
public final class DemandProperties {

    private final ScenarioProperty<Demand> demand;

    /// What clearing the checkbox stores. A group's no has no effect, and would cause a warning in a saved file.
    private final Told cleared;
    /// A scenario cannot hold the targets of a requirement that is cleared. Selecting it again restores them.
    private Demand lastSelected;

    /// Selects a requirement for all VMs.
    public DemandProperties(Need need) {
        this(new ScenarioProperty<>("", Scenario::demands, Scenario::withDemands), need, Told.NO);
    }

    DemandProperties(ScenarioProperty<Map<Need, Demand>> demands, Need need, Told cleared) {
        this.cleared = cleared;
        lastSelected = Demand.of(need, Told.YES);
        demand = demands.part(need.key(), all -> Objects.requireNonNull(all.get(need)), (all, value) -> {
            Map<Need, Demand> edited = new EnumMap<>(all);
            edited.put(need, value);
            return edited;
        });
    }

    public Need need() {
        return lastSelected.need();
    }

    public ScenarioProperty<Told> wanted() {
        return demand.part("wanted", Demand::wanted, (before, wanted) -> {
            if (before.wanted() == Told.YES) {
                lastSelected = before;
            }
            return wanted == Told.YES ? lastSelected : Demand.of(need(), wanted);
        });
    }

    /// Returns the requirement as a checkbox shows it: cleared for both no and unknown.
    public ScenarioProperty<Boolean> selected() {
        return wanted().part("", wanted -> wanted == Told.YES, (_, selected) -> selected ? Told.YES : cleared);
    }

    /// Returns whether a group is left out of the requirement for all VMs.
    public ScenarioProperty<Boolean> exempt() {
        return demand.part(
                "exempt",
                Demand::exempt,
                (_, exempt) -> exempt ? Demand.exemptFrom(need()) : Demand.of(need(), Told.UNKNOWN));
    }

    /// Returns the RPO. Entering one selects the requirement.
    public ScenarioProperty<Optional<Duration>> rpo() {
        return demand.part(
                "rpo",
                value -> value.rpo().optional(),
                (before, rpo) -> new Demand(
                        need(),
                        rpo.isPresent() ? Told.YES : before.wanted(),
                        ScenarioProperty.toAnswer(rpo),
                        before.rto()));
    }

    /// Returns the RTO. Entering one selects the requirement.
    public ScenarioProperty<Optional<Duration>> rto() {
        return demand.part(
                "rto",
                value -> value.rto().optional(),
                (before, rto) -> new Demand(
                        need(),
                        rto.isPresent() ? Told.YES : before.wanted(),
                        before.rpo(),
                        ScenarioProperty.toAnswer(rto)));
    }
}
