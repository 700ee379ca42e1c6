package io.faultline.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Copies the manual and the deployment files into a distribution, and adjusts links to the layout there.
final class ManualCopy {
    private static final List<String> PAGES = List.of(
            "learner",
            "instructor",
            "grading",
            "advisor",
            "policies",
            "operations",
            "postgresql",
            "monitoring",
            "proxy",
            "limits",
            "command-line");
    private static final List<String> GUIDES =
            List.of("rules/README.md", "rules/design-rules.md", "labs/README.md", "labs/blueprints/README.md");
    /// Listed by name, so that secrets which somebody keeps beside them are never packaged.
    private static final List<String> DEPLOYMENT_FILES = List.of("haproxy.cfg", "Dockerfile", "compose.yaml");

    private static final Pattern LOCAL_LINK = Pattern.compile("\\[([^]]+)]\\(([\\w./-]+)(#[\\w-]+)?\\)(?!`)");

    private final Map<Path, Path> destinations = new LinkedHashMap<>();

    ManualCopy(Project project, Path docs) throws IOException {
        PAGES.forEach(page -> add(project.file("src/docs/" + page + ".md"), docs.resolve(page + ".md")));
        GUIDES.forEach(guide -> add(project.file(guide), docs.resolve(guide)));
        for (Path schema : FileTrees.files(project.file("src/main/resources/schema"))) {
            add(schema, docs.resolve("schema").resolve(schema.getFileName()));
        }
        for (Path example : FileTrees.files(project.file("src/docs/examples"))) {
            add(example, docs.resolve(project.file("src/docs").relativize(example)));
        }
        for (String name : DEPLOYMENT_FILES) {
            add(
                    project.file("src/deploy/" + name),
                    docs.resolveSibling("deploy").resolve(name));
        }
    }

    void copy() throws IOException {
        for (var file : destinations.entrySet()) {
            String text = Files.readString(file.getKey());
            if (file.getKey().toString().endsWith(".md")) {
                text = LOCAL_LINK
                        .matcher(text)
                        .replaceAll(link -> Matcher.quoteReplacement(adjust(link, file.getKey(), file.getValue())));
            }
            FileTrees.write(file.getValue(), text);
        }
    }

    private void add(Path source, Path destination) {
        destinations.put(source.normalize(), destination);
    }

    /// A link to a file that is not distributed becomes plain text.
    private String adjust(MatchResult link, Path source, Path destination) {
        Path target = destinations.get(source.resolveSibling(link.group(2)).normalize());
        if (target == null) {
            return link.group(1);
        }
        String path =
                destination.resolveSibling("").relativize(target).toString().replace('\\', '/');
        return "[" + link.group(1) + "](" + path + (link.group(3) == null ? "" : link.group(3)) + ")";
    }
}
