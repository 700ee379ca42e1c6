package io.faultline.planning.search;

import io.faultline.advisor.ActualLayout.ActualSite;
import io.faultline.advisor.Piece;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Times;
import io.faultline.fabric.Witness;
import io.faultline.planning.assessment.check.NewSiteHosts;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.result.bill.Bill;
import io.faultline.planning.result.bill.PurchaseNote;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.result.verdict.DesignCondition.Kind;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.TopicVerdict;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Collects the one list of conditions that every output shows for a design.
final class DesignConditions {

    private DesignConditions() {}

    /// Returns the conditions with those that can still overturn a verdict first, because a cell shows only one. The
    /// notes on the hosts, the work in the order of the setup and the checks of owned equipment follow.
    static List<DesignCondition> of(
            InfrastructureDesign design,
            List<Change> changes,
            List<RequirementVerdict> requirements,
            Bill bill,
            TopicVerdict quorum,
            List<Check> limits) {
        return Stream.of(
                        limits.stream()
                                .map(limit -> new DesignCondition(
                                        Kind.LIMIT,
                                        "Confirm that " + limit.condition() + ".",
                                        limit.text(),
                                        limit.rule(),
                                        limit.fields())),
                        ofChanges(design, changes, requirements, Change::isUncertain),
                        secondSiteProcessors(design),
                        bill.notes(PurchaseNote.Kind.HOSTS, PurchaseNote.Kind.HOST_ADVICE).stream()
                                .map(DesignConditions::ofNote),
                        ofChanges(design, changes, requirements, change -> !change.isUncertain()),
                        replicaBroker(design),
                        siteRecoveryProvider(design),
                        longerFrequencies(design),
                        design.activeTransfers().map(DesignConditions::activeTransfers).stream(),
                        design.replication().transferQueueWarning(design).stream()
                                .map(text -> new DesignCondition(
                                        Kind.SETTING, "Check MaximumActiveTransfers.", text, "", List.of())),
                        quorum.trace().stream()
                                .filter(Check::advisesWitness)
                                .map(advice -> new DesignCondition(
                                        Kind.REMARK, advice.summary(), advice.text(), advice.rule(), advice.fields())),
                        unsizedHosts(design, changes),
                        emptySecondSite(design),
                        conversion(design),
                        conversion(design).flatMap(_ -> ConversionHosts.conditions(design)),
                        bill.notes(PurchaseNote.Kind.EQUIPMENT, PurchaseNote.Kind.PREPARATION).stream()
                                .map(DesignConditions::ofNote))
                .flatMap(Function.identity())
                .collect(Collectors.toMap(
                        DesignCondition::text, Function.identity(), DesignCondition::merge, LinkedHashMap::new))
                .values()
                .stream()
                .toList();
    }

    private static Stream<DesignCondition> ofChanges(
            InfrastructureDesign design,
            List<Change> changes,
            List<RequirementVerdict> requirements,
            Predicate<Change> selected) {
        return changes.stream()
                .filter(selected)
                .sorted(Change.IN_SETUP_ORDER)
                .flatMap(change -> DesignCondition.of(change).stream()
                        .map(condition -> change.kind() == ChangeKind.WITNESS
                                ? condition
                                        .withReason(witnessReason(design))
                                        .withDetail(DesignCondition.remarkIfOptional(change, requirements))
                                : change.values().has(ScenarioField.REPLICATION_FREQUENCY)
                                        ? withGroups(condition, design)
                                        : condition));
    }

    /// Names the groups that a replication frequency is for, unless it is for all.
    private static DesignCondition withGroups(DesignCondition condition, InfrastructureDesign design) {
        List<VmGroup> slower = design.groupsWithLongerFrequency().values().stream()
                .flatMap(List::stream)
                .toList();
        List<String> names = design.groups().stream()
                .filter(group -> group.replicaTarget() != ReplicaTarget.NONE && !slower.contains(group))
                .map(VmGroup::name)
                .toList();
        return names.isEmpty() || names.size() == design.groups().size() ? condition : condition.forGroups(names);
    }

    private static String witnessReason(InfrastructureDesign design) {
        Optional<Witness.Kind> stated = design.values().given().get(ScenarioField.WITNESS_KIND);
        if (stated.isPresent() && !stated.equals(design.witness())) {
            return "because this cluster cannot rely on a " + Phrases.witness(stated.get());
        }
        if (design.topology().stretched()) {
            return "so that either site keeps quorum";
        }
        return design.topology().nodes() == 2
                ? "so that either node keeps quorum"
                : "so that a tie cannot stop the cluster";
    }

    private static DesignCondition ofNote(PurchaseNote note) {
        boolean remark = note.kind() == PurchaseNote.Kind.HOST_ADVICE || note.kind() == PurchaseNote.Kind.PREPARATION;
        return new DesignCondition(remark ? Kind.REMARK : Kind.EQUIPMENT, note.summary(), note.text(), "", List.of());
    }

    /// A cluster sends and receives replicas only through its broker, also with Site Recovery.
    private static Stream<DesignCondition> replicaBroker(InfrastructureDesign design) {
        ActualSite second = design.layout().second();
        boolean sends = design.topology().clustered()
                && design.replicatesVms()
                && design.layout().primary().broker().isEmpty();
        boolean receives = design.replicatesTo(ReplicaTarget.SECONDARY_SITE)
                && !second.cluster().isEmpty()
                && second.broker().isEmpty();
        String text = "Configure a Replica Broker"
                + (!receives ? "." : sends ? " on both clusters." : " at the second site.");
        return (sends || receives) && !design.isCurrent()
                ? Stream.of(new DesignCondition(
                        Kind.EQUIPMENT,
                        text,
                        text + " A cluster replicates its VMs only through the Hyper-V Replica Broker role.",
                        "",
                        List.of()))
                : Stream.empty();
    }

    private static Stream<DesignCondition> siteRecoveryProvider(InfrastructureDesign design) {
        String text = "Install the current Site Recovery provider on each host.";
        return design.replicatesTo(ReplicaTarget.AZURE_REGION) && !design.isCurrent()
                ? Stream.of(new DesignCondition(
                        Kind.EQUIPMENT,
                        text,
                        text + " Large disks need it, and replicate only to managed disks. Secure Boot in a VM and"
                                + " Azure Backup on the same host are not supported.",
                        "",
                        List.of()))
                : Stream.empty();
    }

    private static Stream<DesignCondition> longerFrequencies(InfrastructureDesign design) {
        return design.groupsWithLongerFrequency().entrySet().stream().map(entry -> {
            List<String> names = entry.getValue().stream().map(VmGroup::name).toList();
            String frequency = " at a frequency of " + Times.words(entry.getKey()) + ".";
            return new DesignCondition(
                    Kind.SETTING,
                    "Keep " + Phrases.shortList(names) + frequency,
                    "Keep " + Phrases.list(names) + frequency + " Only groups with a stricter RPO need a shorter one.",
                    "",
                    List.of());
        });
    }

    private static DesignCondition activeTransfers(int count) {
        String text = "Let each host replicate " + count + " VMs at a time (MaximumActiveTransfers).";
        return new DesignCondition(
                Kind.SETTING,
                text,
                text + " Otherwise, VMs wait for their turn during a write peak, and can miss the RPO.",
                "",
                List.of());
    }

    /// Without a target, the advisor proposes only the fewest hosts that the technologies allow.
    private static Stream<DesignCondition> unsizedHosts(InfrastructureDesign design, List<Change> changes) {
        boolean unsized = design.values().isProposed(ScenarioField.HOSTS)
                && !design.values().given().has(ScenarioField.HOSTS)
                && !design.values().isStated(ScenarioField.HOST_MEMORY)
                && design.scenario().target().strategy().isEmpty();
        boolean copied = design.scenario().target().strategy().isEmpty()
                && changes.stream()
                        .anyMatch(change -> change.piece() == Piece.PROCESSORS
                                && change.values().has(ScenarioField.NEW_HOSTS));
        String text = unsized
                ? "The hosts are not sized, so their number and licenses are minimums."
                : "The new hosts copy the number, sockets and Windows Server version of the old ones.";
        return unsized || copied
                ? Stream.of(new DesignCondition(
                        Kind.EQUIPMENT,
                        text,
                        text + " To size new hosts, choose to replace the existing ones.",
                        "",
                        List.of()))
                : Stream.empty();
    }

    private static Stream<DesignCondition> secondSiteProcessors(InfrastructureDesign design) {
        return design.assumesSecondSiteProcessors()
                ? Stream.of(new DesignCondition(
                        Kind.EQUIPMENT,
                        "Confirm that both sites have the same processors.",
                        "The inventory does not list the hosts of the second site, so their processors are assumed to "
                                + "match those of the primary site. Live migration between the sites needs the same "
                                + "vendor, and compatibility mode if the generations differ.",
                        "",
                        List.of()))
                : Stream.empty();
    }

    private static Stream<DesignCondition> emptySecondSite(InfrastructureDesign design) {
        String text = "The second site is assumed to have no hosts, so the bill has new ones.";
        return design.values().isProposed(ScenarioField.SECOND_SITE_CAPACITY) && NewSiteHosts.isSiteEmpty(design)
                ? Stream.of(new DesignCondition(
                        Kind.EQUIPMENT,
                        text,
                        text + " If it has hosts, state their number and memory.",
                        "",
                        List.of(ScenarioField.SECOND_SITE_HOSTS, ScenarioField.SECOND_SITE_HOST_MEMORY)))
                : Stream.empty();
    }

    private static Stream<DesignCondition> conversion(InfrastructureDesign design) {
        return design.layout().esxi()
                        && !design.isCurrent()
                        && !design.technologies().isEmpty()
                ? Stream.of(new DesignCondition(
                        Kind.CONVERSION,
                        "Convert the VMs from VMware.",
                        "Convert the VMs from VMware to Hyper-V"
                                + (design.layout().stoppedDiskBytes() > 0
                                        ? ", including those that are off, which get disk space but no memory or CPU."
                                        : "."),
                        "",
                        List.of()))
                : Stream.empty();
    }
}
