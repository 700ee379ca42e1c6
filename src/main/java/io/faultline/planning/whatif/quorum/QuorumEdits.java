package io.faultline.planning.whatif.quorum;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.TargetHardware;
import io.faultline.advisor.Told;
import io.faultline.fabric.Witness;
import io.faultline.planning.assessment.architecture.HostReplacement;
import io.faultline.planning.whatif.DesignEdits;
import io.faultline.planning.whatif.WhatIfOption;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.planning.whatif.quorum.QuorumCase.Storage;
import io.faultline.planning.whatif.quorum.QuorumCase.WitnessLocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Turns the differences between two clusters into changes of a scenario. Failures are no part of a design.
final class QuorumEdits {

    private final QuorumCase before;
    private final QuorumCase after;
    private final WhatIfValues values;
    private final List<DesignEdits.Edit> edits = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();

    private QuorumEdits(QuorumCase before, WhatIfValues values) {
        this.before = before;
        this.values = values.without(QuorumOptions.FAIL);
        after = QuorumOptions.readCluster(this.values);
    }

    static DesignEdits between(WhatIfValues before, WhatIfValues after) {
        var differences = new QuorumEdits(QuorumOptions.readCluster(before.without(QuorumOptions.FAIL)), after);
        differences.findWitness(before);
        differences.findNodes();
        differences.findStorage();
        return new DesignEdits(List.copyOf(differences.edits), List.copyOf(differences.skipped));
    }

    private void findWitness(WhatIfValues earlier) {
        Optional<String> type = QuorumOptions.WITNESS.readChoice(values);
        if (type.isPresent() && !type.equals(QuorumOptions.WITNESS.readChoice(earlier))) {
            add(QuorumOptions.WITNESS, type.get(), inHoldings(this::withWitness));
        }
        boolean movable = after.witness().equals(Optional.of(Witness.Kind.FILE_SHARE));
        if (movable && after.witnessLocation() == WitnessLocation.CLUSTER) {
            skipIf(before.witnessLocation() != WitnessLocation.CLUSTER, QuorumOptions.WITNESS_LOCATION);
        } else if (movable && (before.witness().isEmpty() || after.witnessLocation() != before.witnessLocation())) {
            QuorumOptions.WITNESS_LOCATION
                    .readChoice(values)
                    .ifPresent(place -> add(QuorumOptions.WITNESS_LOCATION, place, inHoldings(this::withWitness)));
        }
    }

    private Holdings withWitness(Holdings have) {
        Holdings changed = have.with(ScenarioField.WITNESS, after.witness().isPresent())
                .without(ScenarioField.WITNESS_KIND)
                .without(ScenarioField.WITNESS_APART);
        if (after.witness().isEmpty()) {
            return changed;
        }
        boolean apart = after.hasTwoRooms()
                ? after.witnessLocation() == WitnessLocation.THIRD
                : after.witnessLocation() != WitnessLocation.CLUSTER;
        changed = changed.with(ScenarioField.WITNESS_KIND, after.witness().get());
        boolean owned =
                have.witness() == Told.YES || (have.witness() == Told.UNKNOWN && have.has(ScenarioField.WITNESS_KIND));
        if (apart && !owned && before.witness().isPresent()) {
            // The design had proposed its witness, so the other type is still to be configured or bought.
            return changed.with(ScenarioField.WITNESS, false);
        }
        // In one room, "apart" would also give an application cluster the third location for its own witness.
        return apart && after.witnessLocation() != WitnessLocation.THIRD
                ? changed
                : changed.with(ScenarioField.WITNESS_APART, apart);
    }

    private void findNodes() {
        if (after.nodesA() != before.nodesA() && values.get(QuorumOptions.NODES).isPresent()) {
            add(QuorumOptions.NODES, String.valueOf(after.nodesA()), ofHosts(ScenarioField.HOSTS, after.nodesA()));
        }
        if (after.hasTwoRooms() != before.hasTwoRooms()) {
            skipped.add(QuorumOptions.NODES_B.label());
        } else if (after.nodesB() != before.nodesB()) {
            add(
                    QuorumOptions.NODES_B,
                    String.valueOf(after.nodesB()),
                    ofHosts(ScenarioField.SECOND_SITE_HOSTS, after.nodesB()));
        }
        if (after.windows() != before.windows()
                && values.get(QuorumOptions.WINDOWS).isPresent()) {
            add(QuorumOptions.WINDOWS, after.windows().toString(), ofHosts(ScenarioField.WINDOWS, after.windows()));
        }
        skipIf(!after.preferredSite().equals(before.preferredSite()), QuorumOptions.PREFERRED_SITE);
        if (after.nonVoting().equals(before.nonVoting())) {
            return;
        }
        boolean balanced = !after.nonVoting().isEmpty();
        if (after.hasTwoRooms() && (!balanced || after.nonVoting().equals(after.surplusNodes()))) {
            add(
                    QuorumOptions.NO_VOTE,
                    values.get(QuorumOptions.NO_VOTE).orElse("none"),
                    inHoldings(have -> have.with(ScenarioField.BALANCED_VOTES, balanced)));
        } else {
            skipped.add(QuorumOptions.NO_VOTE.label());
        }
    }

    private void findStorage() {
        if (after.isPooled() != before.isPooled()) {
            skipped.add(QuorumOptions.STORAGE.label());
        } else if (after.isPooled()) {
            QuorumOptions.RESILIENCY
                    .readChoice(values)
                    .filter(_ -> after.resiliency() != before.resiliency())
                    .ifPresent(type ->
                            add(QuorumOptions.RESILIENCY, type, ofHosts(ScenarioField.RESILIENCY, after.resiliency())));
        } else if (after.storage() != before.storage() && after.hasTwoRooms() && before.hasTwoRooms()) {
            boolean replicated = after.storage() == Storage.SAN_BOTH;
            add(
                    QuorumOptions.SAN_LOCATION,
                    QuorumOptions.SAN_LOCATION.readChoice(values).orElse("both"),
                    inHoldings(have -> have.with(ScenarioField.COPIED_DISKS, replicated)));
        }
    }

    private void add(WhatIfOption option, String value, UnaryOperator<Scenario> change) {
        String shown = option.findChoice(value).map(WhatIfOption.Choice::label).orElse(value);
        edits.add(new DesignEdits.Edit(option.label() + ": " + shown, change));
    }

    private void skipIf(boolean changed, WhatIfOption option) {
        if (changed) {
            skipped.add(option.label());
        }
    }

    private static UnaryOperator<Scenario> inHoldings(UnaryOperator<Holdings> change) {
        return scenario -> scenario.withHoldings(change.apply(scenario.have()));
    }

    /// A value of the hosts goes into the target if the design has new hosts, or if an inventory lists today's.
    private static <T> UnaryOperator<Scenario> ofHosts(ScenarioField<T> field, T value) {
        return scenario -> {
            TargetHardware target = scenario.target();
            boolean replaces = HostReplacement.replacesHosts(scenario);
            boolean listed =
                    field.equals(ScenarioField.HOSTS) && scenario.actual().hasHostsAt(true);
            if (!replaces && !listed && !target.values().has(field)) {
                return scenario.withHoldings(scenario.have().with(field, value));
            }
            Optional<TargetHardware.Strategy> strategy = replaces
                    ? Optional.of(TargetHardware.Strategy.REPLACE)
                    : listed ? Optional.of(TargetHardware.Strategy.EXTEND) : target.strategy();
            return scenario.withTarget(new TargetHardware(
                    strategy,
                    target.storage(),
                    target.values().with(field, value),
                    target.architecture(),
                    target.compared()));
        };
    }
}
