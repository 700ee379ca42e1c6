package io.faultline.advisor;

import io.faultline.source.Yaml;
import io.faultline.source.YamlNode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// The product limits and planning values of a rule library, read from its `limits.yaml`.
public final class ProductLimits {

    static final String FILE = "limits.yaml";

    private static final String FORMAT = "faultline/limits/1";

    private record LimitValue(Object value, String source) {}

    private final Map<String, LimitValue> values;

    private ProductLimits(Map<String, LimitValue> values) {
        this.values = values;
    }

    /// Returns the limits that ship with the program.
    public static ProductLimits shipped() {
        return Shipped.LIMITS;
    }

    private static final class Shipped {
        private static final ProductLimits LIMITS =
                new ProductLimits(Map.of()).overriddenBy("rules/" + FILE, RuleLibrary.resource(FILE));
    }

    /// Returns these limits with the entries of another file in place of their own.
    ///
    /// @throws io.faultline.source.ProblemException naming every entry that is invalid
    ProductLimits overriddenBy(String file, String text) {
        return Yaml.read(file, text, root -> {
            YamlNode format = root.onlyKeys("format", "limits").required("format");
            if (format.isText() && !format.text().equals(FORMAT)) {
                format.reportUnknown("The format", List.of(FORMAT));
            }
            YamlNode entries = root.required("limits")
                    .onlyKeys(ProductLimit.all().stream().map(ProductLimit::key).toList());
            Map<String, LimitValue> merged = new TreeMap<>(values);
            for (ProductLimit<?> limit : ProductLimit.all()) {
                entries.optional(limit.key()).ifPresent(entry -> merged.put(limit.key(), read(limit, entry)));
            }
            return new ProductLimits(merged);
        });
    }

    private static LimitValue read(ProductLimit<?> limit, YamlNode entry) {
        entry.onlyKeys("value", "source", "chosen");
        if (entry.isMap() && !entry.has("source") && !entry.has("chosen")) {
            entry.report(
                    "The limit (" + limit.key() + ") has no source.",
                    "add source: with a link, or chosen: with the reason.");
        }
        return new LimitValue(
                limit.read(entry.required("value")),
                entry.optional("source").map(YamlNode::text).orElse(""));
    }

    public <T> T get(ProductLimit<T> limit) {
        return limit.cast(entry(limit).value());
    }

    /// Returns the link that documents a limit, or an empty string for a chosen planning value.
    public String source(ProductLimit<?> limit) {
        return entry(limit).source();
    }

    private LimitValue entry(ProductLimit<?> limit) {
        return Objects.requireNonNull(values.get(limit.key()), limit.key());
    }
}
