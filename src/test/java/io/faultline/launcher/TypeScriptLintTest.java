package io.faultline.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.faultline.launcher.LintFixture.LintResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/// Runs Biome and the TypeScript check on a small project.
class TypeScriptLintTest {

    private static final String BIOME_WARNING = "export const first = (names?: string[]) => names![0];\n";
    private static final String TYPE_ERROR = "export const count: number = 'one';\n";

    private final LintFixture project;

    TypeScriptLintTest(@TempDir Path root) {
        project = new LintFixture(root);
    }

    @Test
    void withoutNodeTheChecksAreSkippedInOneLine() throws Exception {
        var result = project.checkTypeScript(Optional.empty());

        assertThat(result.output())
                .startsWith("Skipped Biome and the TypeScript check")
                .hasLineCount(1);
        assertThat(result.passed()).isTrue();
    }

    @Test
    void typesAreCheckedAgainstTheVersionsInTheBundle() throws Exception {
        var pinned = JsonMapper.shared().readTree(LintFixture.TOOLS.file(".lint/package.json"));
        try (var bundle = new ZipFile("src/main/bundles/prod.bundle")) {
            var bundled = JsonMapper.shared().readTree(bundle.getInputStream(bundle.getEntry("config/stats.json")));
            for (var dependency : pinned.path("dependencies").properties()) {
                var name = dependency.getKey();
                if (!List.of("@biomejs/biome", "typescript").contains(name)) {
                    assertThat(dependency.getValue().asString())
                            .as("version of %s in .lint/package.json", name)
                            .isEqualTo(bundled.path("packageJsonDependencies")
                                    .path(name)
                                    .asString());
                }
            }
        }
    }

    @Test
    @Tag("long")
    void biomeWarningsFailOnlyInNewFiles() throws Exception {
        project.writeBaseline("frontend/a/old.ts", "frontend/a/moved.ts");
        project.write("frontend/a/old.ts", BIOME_WARNING);
        project.write("frontend/b/moved.ts", BIOME_WARNING);
        project.write("frontend/a/added.ts", BIOME_WARNING);

        var result = check();

        assertThat(result.output()).contains("added.ts", "noNonNullAssertion").doesNotContain("old.ts", "moved.ts");
        assertThat(result.passed()).isFalse();
    }

    @Test
    @Tag("long")
    void typeErrorsFailInAllFilesExceptGeneratedOnes() throws Exception {
        project.writeBaseline("frontend/a/old.ts");
        project.write("frontend/a/old.ts", TYPE_ERROR);
        project.write("frontend/generated/index.ts", TYPE_ERROR);

        var result = check();

        assertThat(result.output()).contains("old.ts", "TS2322").doesNotContain("generated");
        assertThat(result.passed()).isFalse();
    }

    private LintResult check() throws Exception {
        assumeTrue(
                Files.exists(LintFixture.TOOLS.file(".lint/node_modules/.installed")), "The tools are not installed.");
        for (var name : List.of("biome.json", "tsconfig.json")) {
            project.write(".lint/" + name, Files.readString(LintFixture.TOOLS.file(".lint/" + name)));
        }
        var result = project.checkTypeScript(Programs.find("node"));
        assumeFalse(result.output().startsWith("Skipped"), "Node is not installed.");
        return result;
    }
}
