package io.faultline.planning.report.json;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Line;
import io.faultline.advisor.Option;
import io.faultline.advisor.Piece;
import io.faultline.advisor.Prerequisite;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.Workload;
import io.faultline.advisor.format.AdviceJson;
import io.faultline.planning.design.Origin;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignAssumptions;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.hardware.DesignSizing;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.Threshold;
import io.faultline.planning.result.verdict.TopicVerdict;
import io.faultline.planning.result.verdict.VerdictAdvice;
import io.faultline.planning.result.verdict.VmCoverage;
import io.faultline.source.Quantity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// An assessment as JSON, for `advise FILE`. Field names are public API; `advice.schema.json` describes them.
public final class AssessmentJson {

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    /// The limit of `designs` in the released schema.
    private static final int MOST_DESIGNS = 3;

    private AssessmentJson() {}

    /// Returns the node of the design at an index of [Assessment#designs()].
    public static ObjectNode designAt(ObjectNode root, int index) {
        return root.withObject(
                index < MOST_DESIGNS ? "/designs/" + index : "/furtherDesigns/" + (index - MOST_DESIGNS));
    }

    public static ObjectNode of(Assessment assessment) {
        DesignResult current = assessment.withoutPurchases();
        ObjectNode root = AdviceJson.of(current.advice());
        root.put("recommendation", assessment.recommended().recommendation());
        root.set("requirements", requirements(current));
        root.set("cpuCompatibility", topic(current.cpuCompatibility()));
        root.set("quorum", topic(current.quorum()));
        root.set("workloads", workloads(assessment.scenario(), current));
        EvidenceJson.addTo(root, assessment);
        ArrayNode warnings = root.putArray("warnings");
        assessment.scenario().warnings().forEach(warnings::add);
        for (int index = 0; index < assessment.designs().size(); index++) {
            root.withArray(index < MOST_DESIGNS ? "/designs" : "/furtherDesigns")
                    .add(design(assessment.designs().get(index)));
        }
        root.set("otherArchitectures", ArchitectureJson.others(assessment.recommended()));
        return root;
    }

    public static ArrayNode thresholds(List<Threshold> thresholds) {
        ArrayNode array = JSON.arrayNode();
        for (Threshold threshold : thresholds) {
            ObjectNode node = array.addObject()
                    .put("key", threshold.key())
                    .put("label", threshold.label())
                    .put("limit", threshold.limit())
                    .put("reason", threshold.reason());
            ArrayNode needs = node.putArray("needs");
            threshold.lost().forEach(need -> needs.add(need.key()));
        }
        return array;
    }

    private static ArrayNode workloads(Scenario scenario, DesignResult design) {
        Map<Integer, List<RequirementVerdict>> byGroup =
                design.requirements().stream().collect(Collectors.groupingBy(RequirementVerdict::group));
        ArrayNode array = JSON.arrayNode();
        for (Workload workload : scenario.workloads()) {
            List<RequirementVerdict> verdicts = byGroup.getOrDefault(array.size(), List.of());
            array.addObject()
                    .put("name", workload.name())
                    .put("kind", AdviceJson.word(workload.kind()))
                    .set(
                            "design",
                            AdviceJson.design(VerdictAdvice.about(design.advice(), verdicts)
                                    .design()));
        }
        return array;
    }

    /// Returns one entry of `designs`.
    public static ObjectNode design(DesignResult assessed) {
        ObjectNode node = JSON.objectNode();
        ArrayNode aims = node.putArray("aims");
        assessed.aims().forEach(aim -> aims.add(AdviceJson.word(aim)));
        node.put("title", assessed.title());
        ArchitectureJson.addTo(node, assessed);
        assessed.configuration().ifPresent(configuration -> ConfigurationJson.addTo(node, configuration));
        node.put("recommendation", assessed.recommendation());
        node.set("design", AdviceJson.design(assessed.advice().design()));
        node.set("requirements", requirements(assessed));
        node.set("cpuCompatibility", topic(assessed.cpuCompatibility()));
        node.set("quorum", topic(assessed.quorum()));
        node.set("toGet", changes(assessed.changes()));
        node.set("toCheck", questions(assessed));
        node.set("limits", EvidenceJson.checks(assessed.limits()));
        node.put("displayedVerdict", AdviceJson.word(assessed.finalState()));
        ArrayNode conditions = node.putArray("conditions");
        assessed.conditions()
                .forEach(condition -> conditions
                        .addObject()
                        .put("kind", AdviceJson.word(releasedKind(condition)))
                        .put("text", condition.text())
                        .put("detail", condition.detail())
                        .put("rule", condition.rule()));
        node.set("claims", claims(assessed));
        ComplianceJson.addTo(node, assessed.compliance());
        EvidenceJson.addTo(node, assessed);
        node.set(
                "doesNotProtectFrom",
                AdviceJson.lines(assessed.advice().design().doesNotProtect().stream()
                        .distinct()
                        .toList()));
        ObjectNode cost = node.putObject("cost").put("class", assessed.cost().grade());
        ArrayNode reasons = cost.putArray("reasons");
        assessed.cost()
                .reasons()
                .forEach(reason -> reasons.addObject()
                        .put("kind", reason.kind())
                        .put("class", reason.grade())
                        .put("text", reason.text()));
        node.set("sizing", sizing(assessed.figures()));
        ObjectNode values = node.putObject("values");
        new DesignAssumptions(assessed).values().forEach(value -> {
            boolean read = value.origin() == Origin.READ;
            ObjectNode entry = values.putObject(value.key())
                    .put("value", value.text())
                    .put("origin", AdviceJson.word(read ? Origin.GIVEN : value.origin()));
            if (read) {
                entry.put("fromInventory", true);
            }
        });
        return node;
    }

    private static ArrayNode requirements(DesignResult design) {
        ArrayNode array = JSON.arrayNode();
        for (RequirementVerdict verdict : design.requirements()) {
            ObjectNode node = array.addObject().put("need", verdict.need().key());
            if (!verdict.workload().isEmpty()) {
                node.put("workload", verdict.workload());
            }
            node.put("technology", verdict.technology().map(Technology::name).orElse(null));
            node.put("verdict", AdviceJson.word(verdict.state()));
            node.put("displayedVerdict", AdviceJson.word(verdict.finalState()));
            node.set("coverage", coverage(verdict));
            node.put("basis", verdict.isSimulated() ? "simulated" : "calculated");
            times(
                    node.putObject("target"),
                    verdict.demand().rpo().optional(),
                    verdict.demand().rto().optional());
            new DesignAssumptions(design)
                    .replicationFrequency(verdict)
                    .filter(_ -> verdict.technology()
                            .filter(used ->
                                    used == Technology.HYPER_V_REPLICA || used == Technology.AZURE_SITE_RECOVERY)
                            .isPresent())
                    .ifPresent(frequency -> node.put("replicationFrequency", Quantity.print(frequency)));
            verdict.expected()
                    .ifPresent(expected ->
                            times(node.putObject("expected"), Optional.of(expected.rpo()), expected.knownRto()));
            verdict.restoreTest()
                    .ifPresent(test -> node.putObject("restoreTest")
                            .put("within", Quantity.print(test.within()))
                            .put("bytesPerSecond", test.bytesPerSecond()));
            verdict.simulated()
                    .ifPresent(result -> times(
                            node.putObject("simulated")
                                    .put("runs", result.runs())
                                    .put("missed", result.missed())
                                    .put("note", result.note()),
                            result.worstRpo(),
                            result.worstRto()));
            node.set("conditions", changes(verdict.conditions()));
            node.set("limits", EvidenceJson.checks(verdict.limits()));
            ArrayNode missing = node.putArray("missingKeys");
            new DesignAssumptions(design).missingFields(verdict).forEach(field -> missing.add(field.key()));
            node.set("questions", EvidenceJson.checks(verdict.questions()));
            node.set("reasons", EvidenceJson.checks(verdict.reasons()));
            node.set("trace", EvidenceJson.checks(verdict.trace()));
        }
        return array;
    }

    private static ObjectNode coverage(RequirementVerdict verdict) {
        VmCoverage coverage = verdict.coverage();
        ObjectNode node = JSON.objectNode()
                .put("text", verdict.finalVerdict())
                .put("vms", coverage.vms())
                .put("coveredVms", coverage.coveredVms());
        ArrayNode unprotected = node.putArray("unprotected");
        coverage.unprotected().forEach(vms -> unprotected.add(entry(vms).put("reason", AdviceJson.word(vms.reason()))));
        ArrayNode questions = node.putArray("questions");
        coverage.questions()
                .forEach(vms -> questions.add(entry(vms).put("suspectedKind", AdviceJson.word(vms.kind()))));
        return node;
    }

    private static ObjectNode entry(VmCoverage.Entry entry) {
        ObjectNode node = JSON.objectNode()
                .put("text", entry.check().text())
                .put("rule", entry.check().rule());
        entry.names().forEach(node.putArray("names")::add);
        return node;
    }

    private static void times(ObjectNode node, Optional<Duration> rpo, Optional<Duration> rto) {
        node.put("rpo", rpo.map(Quantity::print).orElse(null))
                .put("rto", rto.map(Quantity::print).orElse(null));
    }

    private static ObjectNode topic(TopicVerdict verdict) {
        ObjectNode node = JSON.objectNode()
                .put("verdict", verdict.state().map(AdviceJson::word).orElse("not-applicable"))
                .put(
                        "displayedVerdict",
                        verdict.finalState().map(AdviceJson::word).orElse("not-applicable"))
                .put("text", verdict.text())
                .set("trace", EvidenceJson.checks(verdict.trace()));
        verdict.directions()
                .forEach(direction -> node.withArrayProperty("directions")
                        .addObject()
                        .put("from", direction.from().words())
                        .put("to", direction.to().words())
                        .put("migration", AdviceJson.word(direction.migration())));
        return node;
    }

    static ArrayNode changes(List<Change> changes) {
        ArrayNode array = JSON.arrayNode();
        for (Change change : changes) {
            ObjectNode node = array.addObject()
                    .put("piece", change.piece().key())
                    .put("text", change.text())
                    .put("reason", change.reason());
            node.set("trace", EvidenceJson.checks(change.causes()));
            ObjectNode have = node.putObject("have");
            ScenarioField.all()
                    .forEach(field -> change.values().text(field).ifPresent(value -> have.put(field.key(), value)));
        }
        return array;
    }

    private static ArrayNode questions(DesignResult design) {
        Map<Check, List<RequirementVerdict>> askedFor = new LinkedHashMap<>();
        design.requirements()
                .forEach(verdict -> verdict.questions()
                        .forEach(question -> askedFor.computeIfAbsent(question, _ -> new ArrayList<>())
                                .add(verdict)));
        ArrayNode array = JSON.arrayNode();
        askedFor.forEach((question, verdicts) -> {
            ObjectNode node = EvidenceJson.check(question)
                    .put("state", Told.UNKNOWN.state())
                    .put("piece", question.piece().key());
            if (question.rule().isEmpty() && verdicts.getFirst().technology().isPresent()) {
                relatedRule(design.advice(), verdicts.getFirst(), question.piece())
                        .ifPresent(line -> node.put("rule", line.rule()).put("source", line.source()));
            }

            ArrayNode keys = node.putArray("needs");
            verdicts.stream().map(RequirementVerdict::need).distinct().forEach(need -> keys.add(need.key()));
            array.add(node);
        });
        return array;
    }

    /// Every entry of `toCheck` names a rule. Where no rule reported, it is the technology's prerequisite of the same
    /// kind, or else the rule that names the technology.
    private static Optional<Line> relatedRule(Advice advice, RequirementVerdict verdict, Piece piece) {
        Technology technology = verdict.technology().orElseThrow();
        List<Option> options = Stream.concat(advice.further().stream(), advice.options().stream())
                .filter(option ->
                        option.technology() == technology || option.technology() == VerdictAdvice.asInRules(technology))
                .toList();
        Stream<Line> prerequisites = options.stream()
                .flatMap(option -> option.prerequisites().stream())
                .filter(prerequisite -> prerequisite.piece() == piece)
                .map(Prerequisite::line);
        return Stream.concat(prerequisites, options.stream().flatMap(option -> option.lines().stream()))
                .findFirst();
    }

    private static ArrayNode claims(DesignResult design) {
        ArrayNode array = JSON.arrayNode();
        design.advice().design().promises().forEach(promise -> array.add(AdviceJson.claim(promise)));
        return array;
    }

    private static ObjectNode sizing(DesignSizing sizing) {
        ObjectNode node = JSON.objectNode();
        sizing.memory()
                .ifPresent(memory -> node.putObject("memory")
                        .put("hosts", memory.hosts())
                        .put("usable", Quantity.print(memory.usableBytes()))
                        .put("wanted", Quantity.print(memory.requiredBytes()))
                        .put("fits", memory.fits()));
        CapacityJson.addTo(node, sizing);
        sizing.pool().ifPresent(pool -> node.set("pool", AdviceJson.pool(pool)));
        sizing.drives().ifPresent(drives -> {
            ObjectNode capacity = node.putObject("driveCapacity")
                    .put("used", drives.used())
                    .put("usableWithoutReserveBytes", drives.pool().fullBytes());
            capacity.set("pool", AdviceJson.pool(drives.pool()));
            drives.rows().forEach(capacity.putObject("description")::put);
        });
        sizing.link()
                .ifPresent(link -> node.putObject("line")
                        .put("neededBitsPerSecond", link.requiredBitsPerSecond())
                        .put("bitsPerSecond", link.statedBitsPerSecond())
                        .put("carries", link.carries().state()));
        sizing.votes()
                .ifPresent(votes -> node.putObject("votes")
                        .put("nodes", votes.nodes())
                        .put("witness", votes.witness())
                        .put("total", votes.total())
                        .put("needed", votes.needed())
                        .put("lostAtOnce", votes.lostAtOnce()));
        return node;
    }

    /// The output has always listed remarks as `equipment`.
    private static DesignCondition.Kind releasedKind(DesignCondition condition) {
        return condition.kind() == DesignCondition.Kind.REMARK ? DesignCondition.Kind.EQUIPMENT : condition.kind();
    }
}
