package io.faultline.planning.search;

import io.faultline.advisor.Need;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.advisor.facts.Remedy;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.assessment.check.NewSiteHosts;
import io.faultline.planning.assessment.check.Remedies;
import io.faultline.planning.assessment.check.ReplicationLink;
import io.faultline.planning.assessment.check.Requirement;
import io.faultline.planning.design.InputBounds;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.result.verdict.ChangeSite;
import io.faultline.planning.result.verdict.ChangeSubject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Adds to a shortlisted plan what no requirement asks for, but every order needs: current processors in added hosts,
/// headroom in upgrades, a quorum witness, and the replication frequency for which a new link is sized. It runs after
/// the ranking, and drops an addition that would make a check worse.
final class PlanCompletion {

    private static final Set<String> UPGRADES = Stream.of(
                    ScenarioField.HOST_MEMORY,
                    ScenarioField.SECOND_SITE_HOST_MEMORY,
                    ScenarioField.HOST_CORES,
                    ScenarioField.SECOND_SITE_HOST_CORES,
                    ScenarioField.CAPACITY_DRIVES,
                    ScenarioField.SECOND_SITE_STORAGE)
            .map(ScenarioField::key)
            .collect(Collectors.toUnmodifiableSet());

    private static final int MOST_STEPS = 3;

    private PlanCompletion() {}

    static DesignPlan complete(DesignPlan plan) {
        return plan.design().technologies().isEmpty()
                ? plan
                : withSizingFrequency(withWitness(
                        withCurrentProcessors(withFinalHostSizes(withHeadroom(NewSiteMemory.reduce(plan))))));
    }

    /// Enlarges each upgrade, and then the number of added hosts, until the rules would
    /// accept the result as new hardware, if any size achieves that.
    static DesignPlan withHeadroom(DesignPlan first) {
        List<Change> upgrades = Stream.concat(
                        first.changes().stream().filter(change -> UPGRADES.contains(change.topic())),
                        first.changes().stream().filter(change -> extendsByHosts(change, first)))
                .toList();
        DesignPlan plan = first;
        for (Change upgrade : upgrades) {
            // Each check asks only for what it needs itself.
            for (int step = 0; step < MOST_STEPS; step++) {
                Optional<DesignPlan> larger = enlarged(plan, upgrade).filter(other -> other.isAsGoodAs(first));
                if (larger.isEmpty()) {
                    break;
                }
                plan = larger.get();
            }
        }
        return plan;
    }

    /// A host is a large step and needs licenses, so a further one is added only for less than half the headroom.
    private static Optional<DesignPlan> enlarged(DesignPlan plan, Change upgrade) {
        int percent = plan.design().scenario().policy().newHardwareHeadroomPercent();
        boolean hosts = !UPGRADES.contains(upgrade.topic());
        return plan.shortagesWithHeadroom(hosts ? percent / 2 : percent).stream()
                .filter(check -> !hosts || check.topic() == DesignTopic.MEMORY)
                .flatMap(check -> check.remedies().stream())
                .filter(larger -> larger.topic().equals(upgrade.topic())
                        && plan.design().scenario().target().allows(larger.values()))
                .findFirst()
                .map(larger -> larger.withCauses(List.of()).replacing(upgrade))
                .map(plan::withReplaced);
    }

    /// Returns whether a change adds hosts to owned ones that run VMs, beyond the spares. The hosts of a new site are
    /// sized with headroom from the start.
    private static boolean extendsByHosts(Change change, DesignPlan plan) {
        long owned = InputBounds.of(plan.design().values().given(), ScenarioField.HOSTS)
                .least();
        return change.topic().equals(ScenarioField.HOSTS.key())
                ? owned > plan.context().spareHosts()
                : change.topic().equals(ScenarioField.SECOND_SITE_HOSTS.key())
                        && !new NewSiteHosts(plan.context()).areProvided();
    }

    /// Hosts that are added before an upgrade are ordered with the upgraded memory.
    private static DesignPlan withFinalHostSizes(DesignPlan first) {
        DesignPlan plan = first;
        for (Change change : first.changes()) {
            boolean primary = change.subject().site() == ChangeSite.PRIMARY;
            ScenarioField<Integer> count = primary ? ScenarioField.HOSTS : ScenarioField.SECOND_SITE_HOSTS;
            ScenarioField<Long> memory = primary ? ScenarioField.HOST_MEMORY : ScenarioField.SECOND_SITE_HOST_MEMORY;
            if (change.topic().equals(count.key())
                    && !change.piece().isFree()
                    && first.changes().stream().anyMatch(other -> other.topic().equals(memory.key()))
                    && !change.values().has(memory)) {
                plan = plan.withReplaced(change.withText(
                        Remedies.hosts(first.context(), primary, first.design().get(count))
                                .text()));
            }
        }
        return plan;
    }

    private static DesignPlan withSizingFrequency(DesignPlan plan) {
        CheckContext context = plan.context();
        if (context.values.isStated(ScenarioField.REPLICATION_FREQUENCY)) {
            return plan;
        }
        return Stream.of(ReplicaTarget.SECONDARY_SITE, ReplicaTarget.AZURE_REGION)
                .flatMap(target -> ReplicationLink.to(target, plan.design(), context.limits).stream())
                .flatMap(link -> plan.changes().stream()
                        .filter(change -> change.values().has(link.field()) && link.needsSizingFrequency(context)))
                .findFirst()
                .map(order -> withFrequencyFor(order, plan))
                .filter(other -> other.isAsGoodAs(plan))
                .orElse(plan);
    }

    /// The setting has the causes of the link's order, and serves the same needs.
    private static DesignPlan withFrequencyFor(Change order, DesignPlan plan) {
        Change frequency = Remedies.frequency(ReplicationLink.sizingFrequency(plan.context()));
        var setting = new Change(
                frequency.piece(),
                frequency.text(),
                order.causes(),
                new ChangeSubject(frequency.kind(), frequency.subject().site(), Change.SIZING_FREQUENCY),
                frequency.values(),
                List.of());
        Map<String, Set<Need>> needs = new HashMap<>(plan.needsByTopic());
        needs.put(setting.topic(), needs.getOrDefault(order.topic(), Set.of()));
        return plan.with(setting).serving(needs);
    }

    /// Adds the witness that a rule advises.
    static DesignPlan withWitness(DesignPlan plan) {
        return plan.checks().stream()
                .filter(check -> check.is(CheckOutcome.WARNING) && check.remedy() == Remedy.CONFIGURE_WITNESS)
                .flatMap(check -> check.remedies().stream())
                .map(plan::with)
                .filter(other -> other.isAsGoodAs(plan))
                .findFirst()
                .orElse(plan);
    }

    private static DesignPlan withCurrentProcessors(DesignPlan plan) {
        return plan.checks().stream()
                .filter(check -> check.topic() == DesignTopic.LIFECYCLE && check.is(CheckOutcome.WARNING))
                .flatMap(check -> check.remedies().stream())
                .filter(change -> change.kind() == ChangeKind.HOST_MODEL)
                .findFirst()
                .map(change -> withCompatibilityMode(plan.with(change)))
                .filter(other -> other.isAsGoodAs(plan))
                .orElse(plan);
    }

    private static DesignPlan withCompatibilityMode(DesignPlan plan) {
        return plan.checks().stream()
                .filter(check -> check.topic() == DesignTopic.CPU_COMPATIBILITY && check.isUnresolved())
                .flatMap(check -> check.remedies().stream())
                .filter(change -> change.kind() == ChangeKind.PROCESSOR_COMPATIBILITY)
                .findFirst()
                .map(change -> plan.with(change).serving(withLiveMigration(plan, change)))
                .orElse(plan);
    }

    /// Returns the needs that each change serves, with those that rely on live migration for one more change.
    private static Map<String, Set<Need>> withLiveMigration(DesignPlan plan, Change change) {
        Map<String, Set<Need>> needs = new HashMap<>(plan.needsByTopic());
        needs.put(
                change.topic(),
                plan.context().requirements.stream()
                        .filter(requirement -> requirement.uses(Technology.LIVE_MIGRATION))
                        .map(Requirement::need)
                        .collect(Collectors.toSet()));
        return needs;
    }
}
