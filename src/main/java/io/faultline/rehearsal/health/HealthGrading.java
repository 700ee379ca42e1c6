package io.faultline.rehearsal.health;

import static io.faultline.lab.health.HealthFact.REPLICATION_HEALTH;
import static io.faultline.lab.health.HealthFact.VM_DATA;
import static io.faultline.lab.health.HealthFact.VM_ONLINE;

import io.faultline.grading.HealthResult;
import io.faultline.grading.HealthResult.Deduction;
import io.faultline.grading.Sheet;
import io.faultline.grading.TestResult;
import io.faultline.grading.Verdict;
import io.faultline.lab.Lab;
import io.faultline.lab.Variant;
import io.faultline.lab.health.HealthPolicy;
import io.faultline.rehearsal.health.HealthComparison.Loss;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Turns a comparison into deductions, with the exceptions of a lab and the progress of an attempt.
public record HealthGrading(
        Lab lab, Variant variant, Sheet sheet, HealthComparison comparison, List<TestResult> tests) {

    public HealthResult result() {
        List<HealthResult.UnmetTask> unmet = new ArrayList<>();
        List<Loss> charged = new ArrayList<>(withoutExemptions(candidates()));
        charged.addAll(withoutExemptions(outages()).stream()
                .filter(loss -> Collections.disjoint(charged, comparison.rootCausesOf(loss)))
                .toList());
        List<Loss> outage = findMajorOutage(charged);
        List<Loss> labFaults = isFinished()
                ? List.of()
                : candidates().stream().filter(loss -> !charged.contains(loss)).toList();
        for (HealthPolicy.RequiredFact required : lab.scoring().health().required()) {
            if (sheet.verdict(required.check())
                            .filter(verdict -> verdict.state() == Verdict.State.PASSED)
                            .isPresent()
                    && isFinal(required.check())
                    && unmet.stream().noneMatch(task -> task.check().equals(required.check()))) {
                new RequiredFacts(comparison.readings(), variant, labFaults)
                        .findUnmet(required, charged)
                        .ifPresent(unmet::add);
            }
        }
        List<Deduction> deductions = new ArrayList<>();
        if (!outage.isEmpty()) {
            List<Loss> causes = outage.stream()
                    .flatMap(loss -> comparison.rootCausesOf(loss).stream())
                    .filter(charged::contains)
                    .filter(loss -> loss.reading().fact() != VM_DATA)
                    .toList();
            charged.removeAll(causes);
            charged.removeAll(outage);
            deductions.add(new Deduction(
                    VM_ONLINE.id(),
                    "Most VMs are down. " + describe(Stream.concat(causes.stream(), outage.stream())),
                    Deduction.CRITICAL_PERCENT));
        }
        // A small task must not make damage cheaper than it is without that task.
        int unmetPercent = 100
                * unmet.stream()
                        .mapToInt(task -> lab.check(task.check()).orElseThrow().points())
                        .sum()
                / lab.points();
        if (!unmet.isEmpty()
                && unmetPercent < Deduction.ORDINARY_PERCENT
                && outage.isEmpty()
                && charged.stream().noneMatch(loss -> loss.reading().fact() == VM_DATA)) {
            deductions.add(new Deduction(
                    "required-fact",
                    unmet.getFirst().reason() + " With the lost task, this costs " + Deduction.ORDINARY_PERCENT
                            + "% in total.",
                    Deduction.ORDINARY_PERCENT - unmetPercent));
        }
        charged.stream()
                .collect(Collectors.groupingBy(loss -> loss.reading().fact(), TreeMap::new, Collectors.toList()))
                .forEach((fact, losses) -> deductions.add(new Deduction(
                        fact.id(),
                        describe(losses.stream()),
                        fact == VM_DATA ? Deduction.CRITICAL_PERCENT : Deduction.ORDINARY_PERCENT)));
        boolean complete = tests.stream().noneMatch(test -> test.outcome() == TestResult.Outcome.NOT_CHECKED);
        return new HealthResult(
                complete ? HealthResult.Status.CHECKED : HealthResult.Status.NOT_CHECKED, deductions, unmet, tests);
    }

    /// Returns the root causes that cost points unless the lab has an exception. What the learner is still building
    /// is judged by its tasks alone.
    List<Loss> candidates() {
        boolean finished = isFinished() && sheet.verdicts().stream().noneMatch(Verdict::wasUndone);
        return comparison.rootCauses().stream()
                .filter(loss -> finished || !loss.added())
                .toList();
    }

    /// Returns the stopped VMs and replications of a finished attempt. Each needs its own exception, because a host
    /// that the lab leaves failed does not excuse a VM that the reference solution brings back.
    List<Loss> outages() {
        return !isFinished()
                ? List.of()
                : comparison.losses().stream()
                        .filter(loss -> !loss.added())
                        .filter(loss -> loss.reading().fact() == VM_ONLINE
                                || (loss.reading().fact() == REPLICATION_HEALTH
                                        && comparison.causesOf(loss).stream()
                                                .noneMatch(cause ->
                                                        cause.reading().fact().isAboutVm())))
                        .toList();
    }

    private boolean isFinished() {
        return lab.checks().stream().filter(check -> check.tense().isDeed()).allMatch(check -> hasPassed(check.id()));
    }

    /// Returns whether a task has passed, even if it was undone later: damage does not bring an exception back.
    boolean hasPassed(String check) {
        return sheet.verdict(check)
                .filter(verdict -> verdict.wasUndone()
                        || verdict.state() == Verdict.State.PASSED
                        || verdict.state().costsNothing())
                .isPresent();
    }

    /// Returns whether all required actions of a task's step are decided. Until then, the task can become open again.
    private boolean isFinal(String task) {
        String step = lab.check(task).orElseThrow().step();
        return lab.checks().stream()
                .filter(check -> check.step().equals(step) && check.tense().isDeed())
                .flatMap(check -> sheet.verdict(check.id()).stream())
                .noneMatch(verdict -> verdict.state() == Verdict.State.OPEN);
    }

    /// Returns the VMs that the learner left offline, if they are most of those that were online.
    private List<Loss> findMajorOutage(List<Loss> charged) {
        List<Loss> offline = comparison.losses().stream()
                .filter(loss -> loss.reading().fact() == VM_ONLINE)
                .toList();
        boolean finished = isFinished();
        List<Loss> own = withoutExemptions(offline).stream()
                .filter(loss -> finished || charged.containsAll(comparison.rootCausesOf(loss)))
                .toList();
        return 2L * own.size() > comparison.onlineVms() ? own : List.of();
    }

    private List<Loss> withoutExemptions(List<Loss> losses) {
        List<Loss> remaining = new ArrayList<>(losses);
        lab.scoring().health().exemptions().stream()
                .filter(this::applies)
                .sorted(Comparator.comparing(exemption -> exemption.atMost() != HealthPolicy.UNLIMITED))
                .forEach(exemption -> {
                    List<String> names = resolve(exemption.objects());
                    List<String> covered = remaining.stream()
                            .filter(loss -> loss.reading().fact() == exemption.fact())
                            .filter(loss -> names.contains(HealthPolicy.ANY)
                                    || names.contains(loss.reading().name())
                                    || (loss.newObject() && names.contains(HealthPolicy.NEW)))
                            .map(loss -> loss.reading().name())
                            .distinct()
                            .limit(exemption.atMost())
                            .toList();
                    remaining.removeIf(loss -> loss.reading().fact() == exemption.fact()
                            && covered.contains(loss.reading().name()));
                });
        return remaining;
    }

    private boolean applies(HealthPolicy.Exemption exemption) {
        return exemption
                        .until()
                        .filter(task -> hasPassed(task) && isFinal(task))
                        .isEmpty()
                && exemption.when().entrySet().stream()
                        .allMatch(value ->
                                variant.text("{{" + value.getKey() + "}}").equals(value.getValue()));
    }

    private List<String> resolve(List<String> objects) {
        return objects.stream().map(variant::text).toList();
    }

    private static String describe(Stream<Loss> losses) {
        return HealthText.describe(losses.map(Loss::reading));
    }
}
