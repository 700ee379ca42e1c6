package io.faultline.rehearsal.incident;

import io.faultline.source.Problem;
import io.faultline.source.YamlTemplate;
import java.util.Map;

/// A line in a file of the catalog.
record Position(String file, int line) {
    static Position of(YamlTemplate file, String key) {
        return new Position(
                file.file(),
                file.read(Map.of(), root -> root.optional(key).orElse(root).line()));
    }

    Problem problem(String message, String suggestion) {
        return new Problem(file, line, "", message, suggestion);
    }
}
