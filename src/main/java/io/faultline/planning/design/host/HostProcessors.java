package io.faultline.planning.design.host;

import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.NEW_HOSTS;
import static io.faultline.advisor.ScenarioField.PROCESSORS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_CAPACITY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;

import io.faultline.advisor.ActualEnvironment;
import io.faultline.advisor.ActualEnvironment.ActualHost;
import io.faultline.advisor.ActualLayout.HostRole;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Processor;
import io.faultline.advisor.ProcessorName;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.TargetHardware.Strategy;
import io.faultline.advisor.Told;
import io.faultline.fabric.CpuVendor;
import io.faultline.planning.design.InputBounds;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Gives each host of a design its processor. An owned host keeps its own, and a new one gets what is ordered.
public final class HostProcessors {

    private static final Processor USUAL_PROCESSOR = new Processor(CpuVendor.INTEL, "Ice Lake");

    private final Holdings given;
    private final Holdings stated;
    private final ActualEnvironment actual;
    private final Processor.Discontinued discontinued;
    private final List<Processor> present;
    private final Optional<Processor> named;
    private final boolean decided;

    /// Creates the choice for one design.
    ///
    /// @param resolve returns the stated processors, or else records its argument as assumed and returns that
    public HostProcessors(
            Holdings given,
            Scenario scenario,
            Holdings stated,
            UnaryOperator<List<ProcessorName>> resolve,
            Processor.Discontinued discontinued) {
        this.given = given;
        this.discontinued = discontinued;
        this.stated = stated;
        actual = scenario.actual();
        List<Processor> listed = actual.processors();
        List<Processor> usual = listed.isEmpty() ? List.of(USUAL_PROCESSOR) : listed;
        List<ProcessorName> names =
                resolve.apply(usual.stream().map(ProcessorName::of).toList());
        present = names.isEmpty()
                ? usual
                : names.stream().map(ProcessorName::processor).toList();
        named = stated.get(NEW_HOSTS).map(ProcessorName::processor);
        decided = scenario.target().is(Strategy.REPLACE);
    }

    /// Returns the processor that an inventory lists for a host, or else one of the stated processors in turn.
    public Processor planned(ActualHost host, int index) {
        // A processor that the scenario no longer lists has been replaced by a required change.
        return host.processor()
                .optional()
                .filter(own -> present.contains(own)
                        || named.equals(Optional.of(own))
                        || actual.layout().host(host.name()).role() == HostRole.RECOVERY)
                .orElse(present.get(actual.hosts().isEmpty() ? index % present.size() : 0));
    }

    /// Returns the processor of a new host. VMs restart on a recovery host, so it need not match the others; for a
    /// host that runs production VMs, a rule decides.
    public Processor ordered(Processor planned, boolean runsProduction) {
        return named.or(() -> discontinued.successorOf(planned).filter(_ -> !runsProduction && !decided))
                .orElse(planned);
    }

    /// Returns whether a host must be bought, as an addition or in place of one of another vendor.
    public boolean isNew(ActualHost host, int index, int inSite, boolean runsProduction) {
        return isAdded(host.primarySite(), inSite) || (runsProduction && changesVendor(host, index));
    }

    private boolean isAdded(boolean primarySite, int inSite) {
        ScenarioField<Integer> count = primarySite ? HOSTS : SECOND_SITE_HOSTS;
        boolean emptySite = !primarySite
                && (isProposed(SECOND_SITE)
                        || (isProposed(SECOND_SITE_CAPACITY)
                                && (!given.has(count) || given.told(SECOND_SITE_CAPACITY) == Told.NO)));
        return emptySite
                || (stated.has(count) && inSite >= InputBounds.of(given, count).least());
    }

    private boolean changesVendor(ActualHost host, int index) {
        List<ProcessorName> before = given.get(PROCESSORS).orElse(List.of());
        if (before.isEmpty() || !isProposed(PROCESSORS)) {
            return false;
        }
        Optional<Processor> own = actual.hosts().isEmpty()
                ? Optional.of(before.get(index % before.size()).processor())
                : host.processor().optional();
        return own.filter(old -> old.maker() != present.getFirst().maker()).isPresent();
    }

    private boolean isProposed(ScenarioField<?> field) {
        return stated.has(field) && !stated.get(field).equals(given.get(field));
    }
}
