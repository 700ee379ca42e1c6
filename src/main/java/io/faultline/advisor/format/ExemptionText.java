package io.faultline.advisor.format;

import io.faultline.advisor.RuleCard;
import io.faultline.advisor.RuleExemption;
import io.faultline.source.YamlNode;
import java.util.List;
import java.util.stream.Collectors;

/// Reads and writes the `off:` list of scenarios and policy files.
public final class ExemptionText {

    private static final int MOST_ENTRIES = 1_000;

    private ExemptionText() {}

    static List<RuleExemption> read(YamlNode root) {
        List<YamlNode> entries = root.optional("off").map(YamlNode::list).orElse(List.of());
        if (entries.size() > MOST_ENTRIES) {
            root.required("off")
                    .report("off has " + entries.size() + " entries.", "List at most " + MOST_ENTRIES + " rules.");
        }
        return entries.stream().map(ExemptionText::entry).toList();
    }

    private static RuleExemption entry(YamlNode node) {
        if (!node.isMap()) {
            return RuleExemption.of(id(node));
        }
        node.onlyKeys("rule", "cluster", "reason", "expires");
        return new RuleExemption(
                id(node.required("rule")),
                node.optional("reason").map(YamlNode::text).orElse(""),
                node.optional("expires").flatMap(IsoDate::read),
                node.optional("cluster").map(YamlNode::text).orElse(""));
    }

    private static String id(YamlNode node) {
        String id = node.text();
        if (node.isText() && !RuleCard.isId(id)) {
            node.report("'" + id + "' is not a valid rule ID.", "Use an ID such as FC-014.");
        }
        return id;
    }

    /// Returns the key with its entries; empty text if there are none.
    public static String write(List<RuleExemption> exemptions) {
        if (exemptions.isEmpty()) {
            return "";
        }
        List<String> entries = exemptions.stream().map(ExemptionText::text).toList();
        return entries.stream().allMatch(RuleCard::isId)
                ? "off: [" + String.join(", ", entries) + "]\n"
                : "off:\n" + entries(exemptions);
    }

    /// Returns the lines that follow the key.
    public static String entries(List<RuleExemption> exemptions) {
        return exemptions.stream().map(entry -> "  - " + text(entry) + "\n").collect(Collectors.joining());
    }

    private static String text(RuleExemption exemption) {
        String details = (exemption.cluster().isEmpty() ? "" : ", cluster: " + ScenarioText.quoted(exemption.cluster()))
                + (exemption.reason().isEmpty() ? "" : ", reason: " + ScenarioText.quoted(exemption.reason()))
                + exemption.expires().map(date -> ", expires: " + date).orElse("");
        return details.isEmpty() ? exemption.rule() : "{ rule: " + exemption.rule() + details + " }";
    }
}
