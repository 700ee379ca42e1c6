package io.faultline.authoring;

import io.faultline.lab.AuthoredLabIds;
import io.faultline.lab.Lab;
import io.faultline.source.ProblemException;
import io.faultline.source.Yaml;
import io.faultline.source.YamlNode;
import io.faultline.workbench.model.StorableText;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads and replaces top-level values of a `lab.yaml` without reading it as a lab.
final class LabDefinition {
    private static final String FALLBACK_NAME = "my-lab";
    private static final Pattern FOLDER_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,99}");
    private static final int MAX_SLUG_LENGTH = 60;

    private LabDefinition() {}

    /// Returns the title; empty if the file has none or is not valid YAML.
    static Optional<String> findTitle(Map<String, String> files) {
        return find(files, "title").map(title -> StorableText.clean(title, Lab.LONGEST_TITLE));
    }

    /// Returns the name of the lab's folder in a download: its `id`, if that can be one.
    static String folderName(Map<String, String> files) {
        return find(files, "id")
                .filter(id -> FOLDER_NAME.matcher(id).matches() && !AuthoredLabIds.matches(id))
                .orElse(FALLBACK_NAME);
    }

    /// Returns the files with another title, an `id` derived from it, and revision 1.
    static Map<String, String> retitle(Map<String, String> files, String title) {
        String slug = Normalizer.normalize(title, Normalizer.Form.NFD)
                .replaceAll("\\p{M}", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-");
        slug = slug.substring(0, Math.min(slug.length(), MAX_SLUG_LENGTH)).replaceAll("^-|-$", "");
        var changed = replace(files, "title", title);
        changed = replace(changed, "id", slug.isEmpty() ? FALLBACK_NAME : slug);
        return replace(changed, "revision", "1");
    }

    /// Returns the source of a catalog lab as a draft that has its own blueprint file.
    static Map<String, String> withOwnBlueprint(Map<String, String> source) {
        var files = new TreeMap<String, String>();
        source.forEach((path, text) -> {
            if (DraftLimits.hasSupportedExtension(path)
                    && !DraftLimits.normalize(path).matches("(?:.*/)?\\..*")) {
                files.put(DraftLimits.normalize(path), DraftLimits.clean(text));
            }
        });
        String blueprint = source.get("blueprint");
        if (blueprint == null) {
            return files;
        }
        String path = find(files, "blueprint")
                .map(DraftLimits::normalize)
                .filter(name -> name.endsWith(".yaml") && !name.contains(".."))
                .orElse("blueprint.yaml");
        files.put(path, DraftLimits.clean(blueprint));
        return replace(files, "blueprint", path);
    }

    static Optional<String> find(Map<String, String> files, String key) {
        try {
            YamlNode root = Yaml.read(DraftLimits.DEFINITION, files.getOrDefault(DraftLimits.DEFINITION, ""));
            return Optional.of(root)
                    .filter(YamlNode::isMap)
                    .flatMap(map -> map.optional(key))
                    .filter(YamlNode::isText)
                    .map(node -> node.text().strip())
                    .filter(text -> !text.isEmpty());
        } catch (ProblemException invalid) {
            return Optional.empty();
        }
    }

    /// Leaves the file as it is unless the value is on a line of its own.
    private static Map<String, String> replace(Map<String, String> files, String key, String value) {
        String scalar = value.matches("[\\p{L}\\p{N}][\\p{L}\\p{N} ().,_-]*") ? value : quote(value);
        var changed = new TreeMap<>(files);
        changed.computeIfPresent(
                DraftLimits.DEFINITION,
                (_, text) -> text.replaceFirst("(?m)^" + key + ":.*$", Matcher.quoteReplacement(key + ": " + scalar)));
        return find(changed, key).equals(Optional.of(value)) ? changed : files;
    }

    private static String quote(String value) {
        return "'" + value.replace("'", "''") + "'";
    }
}
