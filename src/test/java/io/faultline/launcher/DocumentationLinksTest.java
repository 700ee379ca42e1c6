package io.faultline.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DocumentationLinksTest {
    private static final Pattern LINK = Pattern.compile("]\\(([\\w./-]*)(?:#([\\w-]+))?\\)(?!`)");

    @Test
    void allLinksInTheRepositoryResolve() throws IOException {
        var pages = new ArrayList<>(FileTrees.files(Path.of("src/docs")));
        Stream.of("", "labs", "labs/blueprints", "rules", "frontend", "src/test/resources/precopy")
                .forEach(folder -> pages.add(Path.of(folder, "README.md")));

        assertThat(brokenLinks(pages)).isEmpty();
    }

    @Test
    void allLinksInADistributionResolve(@TempDir Path folder) throws IOException {
        new ManualCopy(new Project(Path.of("")), folder.resolve("docs")).copy();
        Files.copy(Path.of("src/dist/README.md"), folder.resolve("README.md"));

        assertThat(brokenLinks(FileTrees.files(folder))).isEmpty();
        assertThat(folder.resolve("docs/rules/design-rules.md"))
                .content()
                .contains("--rules docs/examples/policy-rules");
        assertThat(folder.resolve("docs/labs/README.md")).content().contains("](../limits.md#own-labs)");
        assertThat(FileTrees.files(Path.of("src/docs")))
                .allSatisfy(page -> assertThat(folder.resolve(Path.of("src").relativize(page)))
                        .isNotEmptyFile());
    }

    @Test
    void aLinkToAMissingPageFailsThePackaging(@TempDir Path root) throws IOException {
        FileTrees.write(root.resolve("src/docs/learner.md"), "See [exams](exams.md).");

        assertThatThrownBy(() -> new ManualCopy(new Project(root), root.resolve("docs")).copy())
                .hasMessageContaining("learner.md links to exams.md");
    }

    private static List<String> brokenLinks(List<Path> files) throws IOException {
        var broken = new ArrayList<String>();
        for (Path page :
                files.stream().filter(file -> file.toString().endsWith(".md")).toList()) {
            for (MatchResult link :
                    LINK.matcher(Files.readString(page)).results().toList()) {
                Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
                if (!Files.exists(target)
                        || (link.group(2) != null && !anchors(target).contains(link.group(2)))) {
                    broken.add(page + ": " + link.group());
                }
            }
        }
        return broken;
    }

    private static List<String> anchors(Path page) throws IOException {
        return Files.readAllLines(page).stream()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .strip()
                        .replace(' ', '-'))
                .toList();
    }
}
