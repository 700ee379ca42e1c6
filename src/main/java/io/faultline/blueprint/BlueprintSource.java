package io.faultline.blueprint;

import io.faultline.fabric.RulesLevel;
import io.faultline.source.ProblemException;
import io.faultline.source.Yaml;
import io.faultline.source.YamlNode;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// What may stand behind `blueprint:` in another file: a map, a path relative to that file, or a shipped name.
final class BlueprintSource {
    private BlueprintSource() {}

    static Blueprint read(YamlNode node, Optional<Path> folder, boolean strict, RulesLevel rules) {
        if (!node.isText()) {
            return Blueprint.of(node, List.of(), rules);
        }
        String text = node.text();
        if (Blueprints.names().contains(text)) {
            return Blueprints.forScript(text, strict, rules);
        }
        Optional<Path> path = folder.flatMap(f -> resolve(f, text)).filter(Files::isRegularFile);
        if (path.isEmpty()) {
            node.reportUnknown("The blueprint", Blueprints.names());
            throw new ProblemException(node.problems());
        }
        return Yaml.read(path.get(), root -> Blueprint.of(root, List.of(), rules));
    }

    private static Optional<Path> resolve(Path folder, String text) {
        try {
            return Optional.of(folder.resolve(text).normalize());
        } catch (InvalidPathException refused) {
            return Optional.empty();
        }
    }
}
