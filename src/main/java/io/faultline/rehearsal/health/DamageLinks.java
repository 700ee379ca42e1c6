package io.faultline.rehearsal.health;

import static io.faultline.lab.health.HealthFact.HOST_ONLINE;
import static io.faultline.lab.health.HealthFact.REPLICATION_ENCRYPTION;
import static io.faultline.lab.health.HealthFact.VM_CHECKPOINTS;
import static io.faultline.lab.health.HealthFact.VM_DATA;
import static io.faultline.lab.health.HealthFact.VM_DISKS;
import static io.faultline.lab.health.HealthFact.VM_ONLINE;
import static io.faultline.lab.health.HealthFact.VM_PRIORITY;

import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Check;
import io.faultline.lab.EventPattern;
import io.faultline.lab.Expression;
import io.faultline.lab.Guard;
import io.faultline.lab.Lab;
import io.faultline.lab.TaskEvidence;
import io.faultline.lab.Tense;
import io.faultline.lab.Variant;
import io.faultline.lab.health.FactScope;
import io.faultline.lab.health.HealthFact;
import io.faultline.rehearsal.health.HealthComparison.Loss;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the lost checks and violated constraints that have the same cause as a damage.
///
/// A task is linked if it reads the damaged fact of the damaged object, or waits for its repair. A constraint is
/// linked if the event that violated it is the one that caused the damage.
record DamageLinks(Lab lab, Variant variant, Sheet sheet, HealthComparison comparison, OutageHistory outages) {

    /// The facts that change no behavior, so that they fail an acceptance test only if it reads them.
    private static final Set<HealthFact> NOT_TESTED = Set.of(
            VM_CHECKPOINTS, VM_PRIORITY, REPLICATION_ENCRYPTION, HealthFact.HOST_FIREWALL, HealthFact.SHARE_ACCESS);

    /// The collections in which a damaged object has its own entry.
    private static final Set<String> BY_NAME = Set.of("vms", "replications", "hosts", "nodes");

    /// Returns the IDs of the checks that these losses or their consequences cost points.
    List<String> checks(Collection<Loss> causes) {
        List<HealthReading> effects = effectsOf(causes);
        return lab.checks().stream()
                .filter(check -> sheet.verdict(check.id())
                        .filter(verdict -> verdict.points() < check.points())
                        .filter(verdict -> effects.stream().anyMatch(effect -> dependsOn(check, verdict, effect)))
                        .isPresent())
                .map(Check::id)
                .toList();
    }

    /// Returns the protection that a task had set up and that was removed again. The start did not have it either, so
    /// the comparison does not list it.
    List<Loss> undoneProtection() {
        List<Expression> undone = lab.checks().stream()
                .filter(check ->
                        sheet.verdict(check.id()).filter(Verdict::wasUndone).isPresent())
                .flatMap(check -> check.evidence().lasting().stream())
                .map(TaskEvidence.LastingState::condition)
                .toList();
        return comparison.readings().stream()
                .filter(reading -> reading.scale() == HealthReading.Scale.OPTION && reading.isUnhealthy())
                .filter(reading -> undone.stream().anyMatch(condition -> asksFor(condition, reading)))
                .filter(reading -> comparison.losses().stream()
                        .map(Loss::reading)
                        .noneMatch(lost -> lost.equals(reading) || reading.isExplainedBy(lost)))
                .map(reading -> new Loss(reading, false, false))
                .toList();
    }

    private boolean asksFor(Expression condition, HealthReading reading) {
        return switch (reading.fact()) {
            case WITNESS -> condition.uses("witness");
            case VM_CLUSTERED -> condition.uses("clustered") && names(condition, reading.name());
            case REPLICATION -> condition.uses("replications") && names(condition, reading.name());
            default -> false;
        };
    }

    /// Adds the checks that are lost because they need one of these, except those that are lost anyway.
    List<String> withDependents(List<String> checks, Predicate<Check> lostAnyway) {
        List<String> all = new ArrayList<>(checks.stream().distinct().toList());
        for (int i = 0; i < all.size(); i++) {
            for (Check check : lab.checks()) {
                if (check.needs().contains(all.get(i))
                        && !all.contains(check.id())
                        && sheet.verdict(check.id())
                                .filter(verdict -> verdict.points() == 0)
                                .isPresent()
                        && !lostAnyway.test(check)) {
                    all.add(check.id());
                }
            }
        }
        return all;
    }

    /// Returns the ID of a constraint once for each time that it charges for causing these losses.
    List<String> constraints(Collection<Loss> causes) {
        List<HealthReading> effects = effectsOf(causes);
        return lab.guards().stream()
                .flatMap(guard -> sheet.guards().stream()
                        .filter(verdict -> verdict.checkId().equals(guard.id()))
                        .flatMap(verdict -> Collections.nCopies(charges(guard, verdict, effects), guard.id()).stream()))
                .toList();
    }

    /// The VMs of a host that the learner stopped have restarted elsewhere, so all charges count for the host.
    private int charges(Guard guard, Verdict verdict, List<HealthReading> effects) {
        if (effects.stream().anyMatch(effect -> effect.fact() == HOST_ONLINE && isCharged(verdict, effect))) {
            return verdict.offline().size();
        }
        int vms = (int) effects.stream()
                .filter(effect -> isCharged(verdict, effect))
                .map(HealthReading::name)
                .distinct()
                .count();
        return vms == 0 && effects.stream().anyMatch(effect -> violated(guard.never(), verdict, effect)) ? 1 : vms;
    }

    /// An outage rule charges once for a VM, however often it went offline.
    private static boolean isCharged(Verdict verdict, HealthReading lost) {
        return Set.of(VM_ONLINE, HealthFact.VM_NETWORK, VM_DATA, VM_DISKS, HOST_ONLINE)
                        .contains(lost.fact())
                && verdict.offline().contains(lost.name());
    }

    List<HealthReading> effectsOf(Collection<Loss> causes) {
        return Stream.concat(
                        causes.stream(),
                        comparison.losses().stream()
                                .filter(loss ->
                                        comparison.rootCausesOf(loss).stream().anyMatch(causes::contains)))
                .map(Loss::reading)
                .distinct()
                .toList();
    }

    private boolean dependsOn(Check check, Verdict verdict, HealthReading lost) {
        if (verdict.wasUndone() && check.evidence().lasting().isPresent()) {
            return reads(check.evidence().lasting().orElseThrow().condition(), lost);
        }
        return switch (check.tense()) {
            case Tense.Now now -> reads(now.condition(), lost);
            case Tense.Happened _, Tense.Before _, Tense.Within _ ->
                check.tense().patterns().stream().anyMatch(pattern -> awaitsRepair(pattern, lost));
            case Tense.Never never -> violated(never, verdict, lost);
            case Tense.Metric metric ->
                lost.fact() == VM_ONLINE
                        && metric.figure().measuresThePast()
                        && names(metric.figure(), lost.name())
                        && outage(lost)
                                .filter(start -> verdict.at() != null && !start.isAfter(verdict.at()))
                                .isPresent();
            case Tense.Acceptance acceptance -> isTested(acceptance, lost);
            case Tense.Answer _ -> false;
        };
    }

    private boolean reads(Expression condition, HealthReading lost) {
        return FactScope.of(lost.fact()).stream()
                .anyMatch(scope -> condition.uses(scope.collection())
                        && scope.fields().stream().anyMatch(condition::uses)
                        && (!BY_NAME.contains(scope.collection())
                                || names(condition, lost.name())
                                || iterates(condition, lost)));
    }

    private static boolean iterates(Expression condition, HealthReading lost) {
        return lost.fact().isAboutVm()
                ? condition.iterates("vms") || condition.iterates("replications")
                : condition.iterates("nodes") || condition.iterates("hosts");
    }

    private boolean awaitsRepair(EventPattern pattern, HealthReading lost) {
        Expression where = pattern.where();
        return FactScope.of(lost.fact()).stream()
                .anyMatch(scope -> scope.repairs().contains(pattern.event())
                        && (where == null || !BY_NAME.contains(scope.collection()) || names(where, lost.name())));
    }

    private boolean violated(Tense.Never never, Verdict verdict, HealthReading lost) {
        // An outage must be the one that still lasts. An earlier one was a separate mistake.
        boolean isOutage = Set.of(VM_ONLINE, VM_DATA, VM_DISKS, HOST_ONLINE).contains(lost.fact());
        return verdict.state() == Verdict.State.FAILED
                && (!isOutage
                        || outage(lost)
                                .filter(start -> start.equals(verdict.at()))
                                .isPresent())
                && FactScope.of(lost.fact()).stream()
                        .anyMatch(scope -> never.any().stream()
                                .anyMatch(pattern -> scope.causes().contains(pattern.event())));
    }

    private Optional<SimTime> outage(HealthReading lost) {
        return outages.lastOutage(lost.name());
    }

    /// A test runs commands and failures, so it depends on more than it reads: on the infrastructure, and on the VMs
    /// that it names, or on all VMs if it names none.
    private boolean isTested(Tense.Acceptance acceptance, HealthReading lost) {
        List<Expression> used =
                acceptance.tests().stream().flatMap(DamageLinks::expressions).toList();
        if (NOT_TESTED.contains(lost.fact())) {
            return used.stream().anyMatch(condition -> reads(condition, lost));
        }
        List<String> vms = comparison.readings().stream()
                .filter(reading -> reading.fact() == VM_DATA)
                .map(HealthReading::name)
                .toList();
        return !lost.fact().isAboutVm()
                || used.stream().anyMatch(expression -> names(expression, lost.name()))
                || vms.stream().noneMatch(vm -> used.stream().anyMatch(expression -> names(expression, vm)));
    }

    private static Stream<Expression> expressions(Tense.Acceptance.Test test) {
        return Stream.concat(
                test.forEach().stream(),
                test.script().stream()
                        .flatMap(action -> action instanceof Tense.Acceptance.Expect expect
                                ? Stream.of(expect.condition())
                                : Stream.empty()));
    }

    /// Returns whether an expression names an object, directly or through a drawn value.
    private boolean names(Expression expression, String object) {
        return expression.hasLiteral(object)
                || variant.values().entrySet().stream()
                        .anyMatch(value -> object.equals(value.getValue()) && expression.uses(value.getKey()));
    }
}
