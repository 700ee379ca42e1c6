package io.faultline.advisor.format;

import io.faultline.advisor.Answer;
import io.faultline.advisor.Demand;
import io.faultline.advisor.FieldType;
import io.faultline.advisor.Need;
import io.faultline.advisor.OrganizationPolicy;
import io.faultline.advisor.RuleExemption;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.source.Yaml;
import io.faultline.source.YamlNode;
import io.faultline.spaces.Resiliency;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads policy files and the `policy:` section of a scenario.
public final class OrganizationPolicyReader {

    /// The content of a policy file.
    public record PolicyFile(OrganizationPolicy policy, List<RuleExemption> exemptions) {}

    static final String FORMAT = "faultline/policy/1";
    public static final List<String> KEYS = List.of(
            "name",
            "spareHosts",
            "headroomPercent",
            "vcpusPerCore",
            "allowCloudServices",
            "oldestWindows",
            "requireSupportedWindows",
            "witnessTypes",
            "resiliencyTypes",
            "preferredArchitectures",
            "forbiddenArchitectures",
            "minimumS2dNodes",
            "maximumRoundTrip",
            "needs");

    private static final Pattern SPARE_HOSTS = Pattern.compile("(?:[Nn] ?\\+ ?)?([1-8])");
    private static final Pattern PERCENT = Pattern.compile("([1-8]?\\d|90) ?%?");
    private static final Pattern NODES = Pattern.compile("([2-9]|1[0-6])");
    private static final Pattern RATIO = Pattern.compile("(\\d{1,2}(?:[.,]\\d{1,2})?)(?: ?: ?1)?");

    private OrganizationPolicyReader() {}

    /// Reads a policy file.
    ///
    /// @throws io.faultline.source.ProblemException naming every line that is wrong
    public static PolicyFile read(String file, String text) {
        return Yaml.read(file, text, root -> {
            YamlNode format = root.required("format");
            if (!format.text().equals(FORMAT) && format.isText()) {
                format.report(
                        "The format '" + format.text() + "' is not that of a policy.",
                        "Use a file with format: " + FORMAT + ".");
                root.check(); // every key of another kind of file would be an error too
            }
            root.onlyKeys(
                    Stream.concat(KEYS.stream(), Stream.of("format", "off")).toList());
            return new PolicyFile(values(root), ExemptionText.read(root));
        });
    }

    static OrganizationPolicy section(YamlNode node) {
        if (!node.isMap()) {
            node.report(
                    "policy must contain the policy's values.",
                    "Write policy: { spareHosts: 2 }, or pass a policy file with --policy.");
            return OrganizationPolicy.NONE;
        }
        return values(node.onlyKeys(KEYS));
    }

    private static OrganizationPolicy values(YamlNode node) {
        return new OrganizationPolicy(
                node.optional("name")
                        .map(YamlNode::text)
                        .orElse("")
                        .replaceAll("\\s+", " ")
                        .strip(),
                limit(node, "spareHosts").flatMap(OrganizationPolicyReader::spareHosts),
                limit(node, "headroomPercent").flatMap(OrganizationPolicyReader::headroomPercent),
                limit(node, "vcpusPerCore").flatMap(OrganizationPolicyReader::vcpusPerCore),
                limit(node, "allowCloudServices").map(YamlNode::bool).orElse(true),
                limit(node, "oldestWindows").map(ScenarioReader::windows),
                limit(node, "requireSupportedWindows").map(YamlNode::bool).orElse(false),
                limit(node, "witnessTypes")
                        .map(types ->
                                allowed(types, ScenarioField.WITNESS_KIND.type().reader()))
                        .orElse(List.of()),
                limit(node, "resiliencyTypes")
                        .map(types -> allowed(types, type -> type.oneOf(Resiliency.class)))
                        .orElse(List.of()),
                architectures(node, "preferredArchitectures"),
                architectures(node, "forbiddenArchitectures"),
                limit(node, "minimumS2dNodes").flatMap(OrganizationPolicyReader::minimumS2dNodes),
                limit(node, "maximumRoundTrip")
                        .map(ScenarioField.ROUND_TRIP.type().reader()),
                limit(node, "needs").map(OrganizationPolicyReader::needs).orElse(Map.of()));
    }

    private static List<StandardArchitecture> architectures(YamlNode policy, String key) {
        return limit(policy, key)
                .map(names ->
                        allowed(names, name -> name.oneOf(StandardArchitecture.class, StandardArchitecture::title)))
                .orElse(List.of());
    }

    private static Map<Need, Demand> needs(YamlNode node) {
        node.onlyKeys(
                OrganizationPolicy.NEED_RULES.keySet().stream().map(Need::key).toList());
        Map<Need, Demand> needs = new EnumMap<>(Need.class);
        for (Need need : OrganizationPolicy.NEED_RULES.keySet()) {
            limit(node, need.key()).ifPresent(value -> needs.put(need, demand(need, value)));
        }
        return needs;
    }

    /// Unlike a scenario, a policy cannot leave a value unknown.
    private static Demand demand(Need need, YamlNode node) {
        if (!node.isMap()) {
            return Demand.of(need, Told.of(node.bool()));
        }
        node.onlyKeys("rpo", "rto");
        return new Demand(need, Told.YES, target(node, "rpo"), target(node, "rto"));
    }

    private static Answer<Duration> target(YamlNode demand, String key) {
        return limit(demand, key)
                .map(FieldType.DURATION.reader())
                .map(Answer::of)
                .orElseGet(Answer::unknown);
    }

    /// A key without a value is an error, because skipping it would silently drop a limit.
    private static Optional<YamlNode> limit(YamlNode policy, String key) {
        Optional<YamlNode> value = policy.optional(key);
        if (value.isEmpty() && policy.has(key)) {
            policy.required(key).report(key + " has no value.", "Add a value, or remove the key.");
        }
        return value;
    }

    /// Reads `2` or `N+2`; anything else is reported on the node.
    public static Optional<Integer> spareHosts(YamlNode node) {
        return orReport(
                node, number(node, SPARE_HOSTS).map(Integer::valueOf), "Use 1 to 8 spare hosts, such as 2 or N+2.");
    }

    /// Reads `20` or `20%`; anything else is reported on the node.
    public static Optional<Integer> headroomPercent(YamlNode node) {
        return orReport(
                node, number(node, PERCENT).map(Integer::valueOf), "Use a whole percentage from 0 to 90, such as 20%.");
    }

    /// Reads `4`, `2.5` or `4:1`; anything else is reported on the node.
    public static Optional<Double> vcpusPerCore(YamlNode node) {
        return orReport(
                node,
                number(node, RATIO).map(Double::valueOf).filter(ratio -> ratio >= 0.1 && ratio <= 64),
                "Use 0.1 to 64 vCPUs per core, such as 4 or 4:1.");
    }

    /// Reads a number of servers; anything else is reported on the node.
    public static Optional<Integer> minimumS2dNodes(YamlNode node) {
        return orReport(node, number(node, NODES).map(Integer::valueOf), "Use 2 to 16 nodes.");
    }

    private static Optional<String> number(YamlNode node, Pattern notation) {
        return Optional.of(notation.matcher(node.text().strip()))
                .filter(Matcher::matches)
                .map(match -> match.group(1).replace(',', '.'));
    }

    private static <T> Optional<T> orReport(YamlNode node, Optional<T> value, String suggestion) {
        if (value.isEmpty() && node.isText()) {
            node.report(node.path() + " '" + node.text() + "' is not valid.", suggestion);
        }
        return value;
    }

    private static <E extends Enum<E>> List<E> allowed(YamlNode node, Function<YamlNode, E> reader) {
        return (node.isText() ? List.of(node) : node.list())
                .stream().map(reader).toList();
    }
}
