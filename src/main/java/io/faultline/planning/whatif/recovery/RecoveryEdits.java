package io.faultline.planning.whatif.recovery;

import io.faultline.advisor.Answer;
import io.faultline.advisor.Demand;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Times;
import io.faultline.advisor.Told;
import io.faultline.advisor.Workload;
import io.faultline.planning.whatif.DesignEdits;
import io.faultline.planning.whatif.WhatIfOption;
import io.faultline.units.Units;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// Turns the differences between two cases into changes of a scenario.
final class RecoveryEdits {

    private static final String REMOVED = "not specified";

    private final RecoveryCase before;
    private final RecoveryCase after;
    private final List<DesignEdits.Edit> edits = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();

    private RecoveryEdits(RecoveryCase before, RecoveryCase after) {
        this.before = before;
        this.after = after;
    }

    static DesignEdits between(RecoveryCase before, RecoveryCase after) {
        return new RecoveryEdits(before, after).find();
    }

    private DesignEdits find() {
        total(RecoveryOptions.DATA, ScenarioField.VM_STORAGE, RecoveryCase::dataBytes, Units::storage);
        total(
                RecoveryOptions.CHANGES,
                ScenarioField.AVERAGE_WRITES,
                RecoveryCase::averageBytesPerSecond,
                RecoveryText::perDay);
        total(RecoveryOptions.PEAK, ScenarioField.WRITES, RecoveryCase::peakBytesPerSecond, Units::byteRate);
        field(RecoveryOptions.PEAK_DURATION, ScenarioField.PEAK_DURATION);
        add(RecoveryOptions.LINK, RecoveryCase::linkBitsPerSecond, LinkSizing::format, this::withLink);
        field(RecoveryOptions.FREQUENCY, ScenarioField.REPLICATION_FREQUENCY);
        target(RecoveryOptions.RPO, RecoveryCase::rpo, Need.SITE_DISASTER, true);
        target(RecoveryOptions.SITE_RTO, RecoveryCase::siteRto, Need.SITE_DISASTER, false);
        target(RecoveryOptions.HOST_RTO, RecoveryCase::hostRto, Need.UNPLANNED_HOST_FAILURE, false);
        RecoveryOptions.SETTINGS.forEach(setting -> field(setting.option(), setting.field()));
        field(RecoveryOptions.WINDOWS, ScenarioField.WINDOWS);
        if (!before.hostVms().equals(after.hostVms())) {
            skipped.add(RecoveryOptions.HOST_VMS.label());
        }
        if (!before.siteVms().equals(after.siteVms())) {
            skipped.add(RecoveryOptions.SITE_VMS.label());
        }
        return new DesignEdits(List.copyOf(edits), List.copyOf(skipped));
    }

    private <T> void field(WhatIfOption option, ScenarioField<T> field) {
        add(
                option,
                entered -> entered.stated().get(field),
                field.type().formatter(),
                scenario -> with(scenario, field, after.stated().get(field)));
    }

    /// A design may replicate only some VMs, so the scenario's total for all of them changes by the same factor.
    private void total(
            WhatIfOption option,
            ScenarioField<Long> field,
            Function<RecoveryCase, Optional<Long>> value,
            Function<Long, String> formatter) {
        add(option, value, formatter, scenario -> {
            long shown = value.apply(before).orElse(0L);
            long all = scenario.together().have().get(field).orElse(0L);
            double factor = shown > 0 && all > shown ? (double) all / (double) shown : 1;
            return with(scenario, field, value.apply(after).map(amount -> Math.round((double) amount * factor)));
        });
    }

    /// The WAN link also stands in for the link to Azure, unless that one was shown.
    private Scenario withLink(Scenario scenario) {
        Holdings have = scenario.have();
        boolean azure = have.has(ScenarioField.TO_AZURE)
                && !have.get(ScenarioField.BETWEEN_SITES).equals(before.linkBitsPerSecond())
                && (have.get(ScenarioField.TO_AZURE).equals(before.linkBitsPerSecond())
                        || have.secondSite() != Told.YES);
        return with(scenario, azure ? ScenarioField.TO_AZURE : ScenarioField.BETWEEN_SITES, after.linkBitsPerSecond());
    }

    /// Changes the target wherever it has the value that was shown, and otherwise for all VMs.
    private void target(WhatIfOption option, Function<RecoveryCase, Optional<Duration>> value, Need need, boolean rpo) {
        Answer<Duration> changed = JudgedFailure.answer(value.apply(after));
        Predicate<Demand> shown = demand -> value.apply(before).isPresent()
                && (rpo ? demand.rpo() : demand.rto()).optional().equals(value.apply(before));
        UnaryOperator<Map<Need, Demand>> change = demands -> {
            Map<Need, Demand> copy = new EnumMap<>(demands);
            copy.computeIfPresent(
                    need, (_, old) -> new Demand(need, Told.YES, rpo ? changed : old.rpo(), rpo ? old.rto() : changed));
            return copy;
        };
        add(option, value, Times::words, scenario -> {
            List<Workload> workloads = scenario.workloads().stream()
                    .map(one -> shown.test(Objects.requireNonNull(one.demands().get(need)))
                            ? one.withDemands(change.apply(one.demands()))
                            : one)
                    .toList();
            boolean forAll = shown.test(scenario.demand(need)) || workloads.equals(scenario.workloads());
            return scenario.withWorkloads(workloads)
                    .withDemands(forAll ? change.apply(scenario.demands()) : scenario.demands());
        });
    }

    private static <T> Scenario with(Scenario scenario, ScenarioField<T> field, Optional<T> value) {
        return scenario.withHoldings(scenario.have().with(field, JudgedFailure.answer(value)));
    }

    private <T> void add(
            WhatIfOption option,
            Function<RecoveryCase, Optional<T>> value,
            Function<T, String> formatter,
            UnaryOperator<Scenario> change) {
        if (!value.apply(before).equals(value.apply(after))) {
            edits.add(new DesignEdits.Edit(
                    option.label() + ": " + value.apply(after).map(formatter).orElse(REMOVED), change));
        }
    }
}
