package io.faultline.lab.incident;

import io.faultline.source.YamlNode;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/// Where a symptom or cause applies.
public record TagFilter(List<String> required, List<String> excluded) {
    static TagFilter read(YamlNode root, Collection<String> knownTags) {
        CatalogFields.list(root, "requires").stream()
                .filter(tag -> !knownTags.contains(tag.text()))
                .forEach(tag -> tag.reportUnknown("The tag", knownTags));
        return new TagFilter(CatalogFields.words(root, "requires"), CatalogFields.words(root, "excludes"));
    }

    boolean accepts(IncidentTarget target) {
        return target.tags().containsAll(required) && Collections.disjoint(target.tags(), excluded);
    }
}
