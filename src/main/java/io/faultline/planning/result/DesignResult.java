package io.faultline.planning.result;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Cost;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Sentence;
import io.faultline.advisor.TargetHardware;
import io.faultline.advisor.Technology;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.result.bill.Bill;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.compliance.PolicyCompliance;
import io.faultline.planning.result.failure.FailureImpact;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.failure.WorstImpact;
import io.faultline.planning.result.hardware.ArchitectureName;
import io.faultline.planning.result.hardware.DesignSizing;
import io.faultline.planning.result.hardware.HostConfiguration;
import io.faultline.planning.result.hardware.PoolBreakdown;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.result.verdict.DesignFinding;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.TopicVerdict;
import io.faultline.planning.result.verdict.VerdictAdvice;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.result.verdict.VmCoverage;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Everything that the advisor decided about one design. Cards, records, JSON and runbooks read it.
///
/// @param name short, and different from the names of the other designs of an [AssessmentSummary]
/// @param aims   for which no other design is better; may be empty
/// @param findings everything that the scenario rules found about it
/// @param facts  the figures that the design rules judged
/// @param advice what the rules say about the design's technologies once it is built
/// @param choice why it is among the designs; empty for the current state and the design without purchases
/// @param configuration the hardware and its utilization, if the design was sized for a target
/// @param assumedHeadroom the default percentage, if new hardware was sized with it
/// @param compliance with the policy, after the changes; for the current state, see `CurrentCompliance`
/// @param failures its simulated single failures; empty without an inventory
/// @param impacts  the kinds of failure that are simulated so far; see [#impact]
public record DesignResult(
        String name,
        List<DesignAim> aims,
        InfrastructureDesign design,
        List<Change> changes,
        List<RequirementVerdict> requirements,
        TopicVerdict cpuCompatibility,
        TopicVerdict quorum,
        List<DesignFinding> findings,
        List<DesignFact> facts,
        Cost cost,
        Advice advice,
        Optional<ArchitectureChoice> choice,
        Optional<HostConfiguration> configuration,
        Bill bill,
        DesignSizing figures,
        Optional<Integer> assumedHeadroom,
        List<DesignCondition> conditions,
        PolicyCompliance compliance,
        List<FailureResult> failures,
        List<FailureImpact> impacts) {

    /// Returns the scenario as it is after the changes.
    public Scenario scenario() {
        return design.scenario();
    }

    /// Returns whether another result is about the same hosts, storage and technologies.
    public boolean isSameDesign(DesignResult other) {
        return design.equals(other.design);
    }

    public boolean hasPool() {
        return design.storage().pool().isPresent();
    }

    /// Returns whether a verdict on CPU compatibility or quorum says anything. An open question is listed by itself.
    public boolean isRelevant(TopicVerdict topic) {
        return topic.state()
                .filter(state ->
                        state != VerdictState.UNKNOWN || !topic.directions().isEmpty())
                .isPresent();
    }

    public int groupCount() {
        return design.groups().size();
    }

    /// Returns the number of hosts at the primary site before the required changes; empty if it is not stated.
    public Optional<Integer> hostsToday() {
        return design.values().given().get(ScenarioField.HOSTS);
    }

    /// Returns the result for each need of each workload.
    public List<RequirementSummary> byWorkload() {
        return requirements.stream()
                .sorted(Comparator.comparing(RequirementVerdict::need))
                .map(verdict -> RequirementSummary.of(this, verdict))
                .toList();
    }

    /// Returns the worst of the verdicts that are shown.
    public VerdictState finalState() {
        return requirements.stream()
                .map(RequirementVerdict::finalState)
                .max(Comparator.naturalOrder())
                .orElse(VerdictState.MET);
    }

    /// Returns the technologies that cover at least one requirement.
    public Set<Technology> technologies() {
        Set<Technology> used = EnumSet.noneOf(Technology.class);
        requirements.stream()
                .filter(RequirementVerdict::keepsTechnology)
                .forEach(verdict -> verdict.technology().ifPresent(used::add));
        return used;
    }

    /// Lists its technologies, including the pool that a cluster runs on.
    public String technologyNames() {
        Set<Technology> used = technologies();
        if (isBuilt() && hasPool()) {
            used.add(Technology.STORAGE_SPACES_DIRECT);
        }
        return String.join(", ", used.stream().map(Technology::displayName).toList());
    }

    /// Returns the design's name, such as `Failover Clustering and Live Migration`. The wording may change.
    public String title() {
        return DesignTitle.of(design)
                + configuration.map(hosts -> " (" + hosts.summary() + ")").orElse("");
    }

    /// Returns the worst verdict as `--fail-on` reads it; everything else shows [#finalState()].
    public VerdictState state() {
        return requirements.stream()
                .map(RequirementVerdict::state)
                .max(Comparator.naturalOrder())
                .orElse(VerdictState.MET);
    }

    public long count(VerdictState state) {
        return requirements.stream().filter(verdict -> verdict.state() == state).count();
    }

    public List<Check> questions() {
        return Check.select(requirements.stream().flatMap(verdict -> verdict.questions().stream()), CheckOutcome.OPEN);
    }

    /// Returns the limits on missing figures under which the verdicts hold.
    public List<Check> limits() {
        return Check.select(requirements.stream().flatMap(verdict -> verdict.limits().stream()), CheckOutcome.PASSED);
    }

    /// Returns the VMs that some verdict leaves out, and the questions that VM names raise.
    public VmCoverage coverage() {
        return VmCoverage.of(requirements, design.vms().size());
    }

    /// Returns the checks of all requirements that ended in one way, by topic, without those of [#coverage()].
    public List<Check> checks(CheckOutcome outcome) {
        return new DesignChecks(this).withOutcome(outcome);
    }

    /// Returns the capacity checks that passed.
    public List<Check> sizing() {
        return new DesignChecks(this).sizing();
    }

    /// Returns the recommendation in one sentence.
    public String recommendation() {
        return DesignTitle.recommendation(this);
    }

    /// Returns whether a value was set after the ranking. Such changes come last, and no requirement needs them.
    public boolean isSetAfterRanking(ScenarioField<?> field) {
        return changes.stream()
                .dropWhile(change -> change.kind() != ChangeKind.HOST_MODEL
                        && !isAdvisedWitness(change)
                        && !change.topic().equals(Change.SIZING_FREQUENCY))
                .anyMatch(change -> change.values().has(field));
    }

    /// New hosts are sized together with their witness, so that one does not count.
    private boolean isAdvisedWitness(Change change) {
        return change.causes().stream().anyMatch(Check::advisesWitness)
                && !design.scenario().target().is(TargetHardware.Strategy.REPLACE);
    }

    public ArchitectureName architecture() {
        return ArchitectureName.of(design);
    }

    /// Returns whether the design uses any technology. Otherwise it only explains why there is no design.
    public boolean isBuilt() {
        return !design.technologies().isEmpty();
    }

    public boolean hasSecondSite() {
        return design.topology().secondaryHosts() > 0;
    }

    /// Returns whether this is the environment as it is, and not a proposal.
    public boolean isCurrent() {
        return design.isCurrent();
    }

    /// Returns one result for each need.
    public List<RequirementSummary> byNeed() {
        return Stream.of(Need.values())
                .flatMap(need -> requirement(need).stream())
                .toList();
    }

    public Optional<RequirementSummary> requirement(Need need) {
        return RequirementSummary.of(this, need, _ -> true);
    }

    /// Returns whether a requirement that the rules accept is not met in a simulation.
    public boolean isLoweredBySimulation() {
        return requirements.stream()
                .anyMatch(verdict -> verdict.keepsTechnology() && verdict.finalState() == VerdictState.NOT_MET);
    }

    public List<RequirementSummary> failed() {
        return byNeed().stream()
                .filter(result -> result.state() == VerdictState.NOT_MET)
                .toList();
    }

    /// Returns whether every requirement is not met, and the rules accept none for even one workload.
    public boolean meetsNothing() {
        return !requirements.isEmpty()
                && failed().size() == byNeed().size()
                && requirements.stream()
                        .noneMatch(
                                verdict -> verdict.keepsTechnology() && verdict.finalState() != VerdictState.UNKNOWN);
    }

    /// Returns the state in words, such as `1 of 3 requirements not met`.
    public String status() {
        return new DesignStatus(this).text();
    }

    public List<Check> unchecked() {
        return checks(CheckOutcome.NOT_CHECKED);
    }

    public TopicSummary cpuSummary() {
        return TopicSummary.ofCpu(this);
    }

    public TopicSummary quorumSummary() {
        return TopicSummary.ofQuorum(this);
    }

    /// Returns the storage of the primary site as a sentence.
    public String storage() {
        StorageLayout.Kind kind = design.topology().storage();
        return (kind == StorageLayout.Kind.SAN ? "SAN storage" : kind.title()) + ".";
    }

    /// Returns the main drawback as a sentence; empty unless the design [is built][#isBuilt()].
    public String drawback() {
        return new DesignDrawbacks(this).mainDrawback();
    }

    /// Returns the failures after which VMs stay down, such as `site failure`.
    public List<String> notCovered() {
        return new UncoveredFailures(this).phrases();
    }

    /// Returns one statement of each rule that judged the design, in the order of the rule IDs.
    public List<Sentence> appliedRules() {
        return new DesignChecks(this).appliedRules();
    }

    /// Returns the design with verdicts that take its simulation into account, one for each requirement in order.
    public DesignResult withVerdicts(List<RequirementVerdict> verdicts) {
        return copy(name, verdicts, failures, impacts);
    }

    /// Returns the design with the results of its failure sweep, which can be worse than those of the random runs.
    public DesignResult withSweep(List<FailureResult> sweep) {
        return copy(
                name,
                requirements.stream()
                        .map(verdict -> verdict.withSweep(FailureResult.worstFor(verdict, sweep)))
                        .toList(),
                sweep,
                impacts);
    }

    /// Returns what a kind of failure does; empty until it is simulated, and if the design has no such component.
    public Optional<FailureImpact> impact(SingleFailure.Kind kind) {
        return impacts.stream()
                .filter(one -> one.failure().kind() == kind)
                .findFirst()
                .map(impact -> WorstImpact.afterSweep(impact, failures));
    }

    /// Returns the design with the kinds of failure that are simulated so far.
    public DesignResult withImpacts(List<FailureImpact> simulated) {
        return copy(name, requirements, failures, simulated);
    }

    public DesignResult withName(String other) {
        return copy(other, requirements, failures, impacts);
    }

    private DesignResult copy(
            String newName, List<RequirementVerdict> verdicts, List<FailureResult> sweep, List<FailureImpact> kinds) {
        return new DesignResult(
                newName,
                aims,
                design,
                changes,
                verdicts,
                cpuCompatibility,
                quorum,
                findings,
                facts,
                cost,
                VerdictAdvice.about(advice, verdicts),
                choice,
                configuration,
                bill,
                figures,
                assumedHeadroom,
                conditions,
                compliance,
                sweep,
                kinds);
    }

    /// Returns whether an RPO comes from replaying measured samples.
    public boolean replaysMeasuredWrites() {
        return design.replication().isMeasured();
    }

    /// Returns a short name. It promises no purchases only if there are hosts to keep, and the bill has no main item.
    public String label() {
        return label(design, choice, bill);
    }

    /// Returns the label of a design before its result is built.
    public static String label(InfrastructureDesign design, Optional<ArchitectureChoice> choice, Bill bill) {
        return choice.map(ArchitectureChoice::label).orElseGet(() -> {
            if (!design.values()
                    .given()
                    .get(ScenarioField.BUY)
                    .orElse(List.of())
                    .isEmpty()) {
                return "Minimum purchases";
            }
            if (!design.values().isStated(ScenarioField.HOSTS)) {
                return "Existing hosts, if any";
            }
            List<PurchaseKind> bought = bill.lines().stream()
                    .filter(BillLine::isMain)
                    .map(BillLine::kind)
                    .toList();
            if (bought.contains(PurchaseKind.AZURE_PROTECTION)) {
                return "Existing hardware with Site Recovery";
            }
            if (bought.contains(PurchaseKind.APPLICATION_INSTANCE)) {
                return "Existing hardware with a second instance";
            }
            return bought.isEmpty() ? "No purchases" : "Existing hardware";
        });
    }

    /// Returns the breakdown, unless the design keeps its VMs on a SAN or a file server.
    public Optional<PoolBreakdown> drivesUnlessOnArray() {
        return PoolBreakdown.of(design)
                .filter(_ -> !(isBuilt() && design.storage().kind().isArray()));
    }
}
