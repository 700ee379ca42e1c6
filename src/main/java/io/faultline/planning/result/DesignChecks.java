package io.faultline.planning.result;

import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Sentence;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.RequirementVerdict;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Collects what the rules reported about a design from its requirements, changes and advice.
record DesignChecks(DesignResult assessed) {

    List<Check> withOutcome(CheckOutcome outcome) {
        Stream<Check> untyped = outcome == CheckOutcome.NOT_CHECKED
                ? Stream.concat(
                        new UntypedVms(assessed.design()).notChecked().stream(),
                        assessed.changes().stream().flatMap(change -> change.causes().stream()))
                : Stream.empty();
        return Check.select(
                        Stream.concat(
                                assessed.requirements().stream().flatMap(RequirementVerdict::checksBesideCoverage),
                                untyped),
                        outcome)
                .stream()
                .filter(check -> outcome != CheckOutcome.NOT_CHECKED || !isSettledByBill(check))
                .sorted(Comparator.comparing(Check::topic))
                .toList();
    }

    /// The present storage of the second site does not matter once the bill orders all of it.
    private boolean isSettledByBill(Check skipped) {
        return skipped.fields().contains(ScenarioField.SECOND_SITE_STORAGE)
                && assessed.bill().lines().stream()
                        .anyMatch(line -> line.kind() == PurchaseKind.SHARED_STORAGE
                                && !line.primarySite()
                                && line.isQuantified());
    }

    List<Check> sizing() {
        Set<DesignTopic> topics = EnumSet.of(
                DesignTopic.CPU_CAPACITY,
                DesignTopic.MEMORY,
                DesignTopic.STORAGE,
                DesignTopic.LIVE_MIGRATION,
                DesignTopic.REPLICATION,
                DesignTopic.BACKUP);
        return withOutcome(CheckOutcome.PASSED).stream()
                .filter(check -> topics.contains(check.topic()))
                .toList();
    }

    List<Sentence> appliedRules() {
        Map<String, Sentence> byRule = new TreeMap<>();
        Stream.<Stream<? extends Sentence>>of(
                        assessed.requirements().stream()
                                .flatMap(
                                        verdict -> Stream.concat(verdict.reasons().stream(), verdict.trace().stream())),
                        assessed.changes().stream().flatMap(change -> change.causes().stream()),
                        assessed.choice().stream().flatMap(choice -> choice.trace().stream()),
                        assessed.advice().design().because().stream(),
                        assessed.advice().design().despite().stream(),
                        assessed.advice().design().doesNotProtect().stream())
                .<Sentence>flatMap(statements -> statements)
                .filter(statement -> !statement.rule().isEmpty())
                .forEach(statement -> byRule.putIfAbsent(statement.rule(), statement));
        return List.copyOf(byRule.values());
    }
}
