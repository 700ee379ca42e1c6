package io.faultline.advisor.format;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.OrganizationPolicy;
import io.faultline.advisor.QuantityText;
import io.faultline.advisor.RuleExemption;
import io.faultline.advisor.ScenarioField;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Writes a policy in the notation that [OrganizationPolicyReader] reads.
public final class PolicyText {

    private PolicyText() {}

    /// Returns a policy file.
    public static String file(OrganizationPolicy policy, List<RuleExemption> exemptions) {
        var text = new StringBuilder("format: " + OrganizationPolicyReader.FORMAT + "\n");
        values(policy)
                .forEach((key, value) ->
                        text.append(key).append(": ").append(value).append('\n'));
        return text.append(ExemptionText.write(exemptions)).toString();
    }

    /// Returns the YAML text of each value that is set, by key.
    public static Map<String, String> values(OrganizationPolicy policy) {
        Map<String, String> values = new LinkedHashMap<>();
        if (!policy.name().isEmpty()) {
            values.put("name", ScenarioText.quoted(policy.name()));
        }
        policy.spareHosts().ifPresent(count -> values.put("spareHosts", count.toString()));
        policy.headroomPercent().ifPresent(percent -> values.put("headroomPercent", percent.toString()));
        policy.vcpusPerCore().ifPresent(ratio -> values.put("vcpusPerCore", QuantityText.ratio(ratio)));
        if (!policy.allowCloudServices()) {
            values.put("allowCloudServices", "no");
        }
        policy.oldestWindows().ifPresent(version -> values.put("oldestWindows", version.toString()));
        if (policy.requireSupportedWindows()) {
            values.put("requireSupportedWindows", "yes");
        }
        putList(values, "witnessTypes", policy.witnessTypes());
        putList(values, "resiliencyTypes", policy.resiliencyTypes());
        putList(values, "preferredArchitectures", policy.preferredArchitectures());
        putList(values, "forbiddenArchitectures", policy.forbiddenArchitectures());
        policy.minimumS2dNodes().ifPresent(nodes -> values.put("minimumS2dNodes", nodes.toString()));
        policy.maximumRoundTrip()
                .flatMap(time ->
                        Holdings.UNKNOWN.with(ScenarioField.ROUND_TRIP, time).text(ScenarioField.ROUND_TRIP))
                .ifPresent(time -> values.put("maximumRoundTrip", time));
        if (!policy.needs().isEmpty()) {
            values.put("needs", "{ " + String.join(", ", ScenarioText.needs(policy.needs())) + " }");
        }
        return values;
    }

    private static void putList(Map<String, String> values, String key, List<? extends Enum<?>> types) {
        if (!types.isEmpty()) {
            values.put(key, types.stream().map(ScenarioText::camel).collect(Collectors.joining(", ", "[", "]")));
        }
    }
}
