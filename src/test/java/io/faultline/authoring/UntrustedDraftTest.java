package io.faultline.authoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.lab.AuthoredLabIds;
import io.faultline.lab.Lab;
import io.faultline.lab.reader.LabLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UntrustedDraftTest {
    private static final String CONDITION = "nodes['HV01'].paused";

    @Test
    void pathsReachNoFileOfTheServer(@TempDir Path folder) throws IOException {
        String file = Files.writeString(folder.resolve("private.yaml"), "confidential: 1")
                .toString();
        for (String reference : List.of("two-nodes-san", "text/drain.md")) {
            assertThat(messages(with("lab.yaml", reference, "'" + file + "'")))
                    .contains("was not found")
                    .doesNotContain("confidential");
        }
    }

    @Test
    void htmlIsAnErrorAndADrawnValueCannotBecomeAScriptLink() {
        assertThat(messages(with("text/drain.md", "1. ", "<b>x</b>\n\n1. "))).contains("HTML is not supported");

        var files = with(
                "lab.yaml", "steps:", "params: { a: { pick: ['javascript:void(0)'] }, b: { pick: ['<b>'] } }\nsteps:");
        files.merge("text/drain.md", "\n[one]({{a}}) {{b}} [two](https://example.org/)\n", String::concat);
        Lab lab = LabLibrary.authored(AuthoredLabIds.of(_ -> {}), 1, files);
        assertThat(lab.filled(lab.variant(1)).steps().getFirst().text().toString())
                .contains("&lt;b&gt;", "href=\"https://example.org/\"")
                .doesNotContain("javascript");
    }

    @Test
    void expressionsThatMultiplyTheirValuesAreErrors() {
        assertThat(messages(with("lab.yaml", CONDITION, "['x'].map(a, a + a).map(a, a + a).size() > 1")))
                .contains("joined from loop variables");
        assertThat(messages(with("lab.yaml", CONDITION, "['x'].all(a, [[a, a]].all(b, b == b))")))
                .contains("joined from loop variables");
        assertThat(messages(with("lab.yaml", CONDITION, "cluster.name.matches('a{9}')")))
                .contains("matches()");
        assertThat(messages(with(
                        "lab.yaml",
                        CONDITION,
                        "vms.filter(v, v != 'A').map(v, vms[v].owner + '!').exists(h, h + h == 'x')")))
                .isEmpty();
    }

    @Test
    void aCatalogExplainsAnEntryWithoutStatusAndRefusesTheIdOfAnOwnLab(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("catalog.yaml"), "labs:\n- my-plug\n");
        assertThatThrownBy(() -> LabLibrary.in(folder))
                .hasMessageEndingWith("catalog.yaml:2: The entry 'my-plug' needs an id and a status.\n"
                        + "Write it as: - { id: my-plug, status: active }");
        Files.writeString(
                folder.resolve("catalog.yaml"), "labs: [{ id: " + AuthoredLabIds.of(_ -> {}) + ", status: active }]");
        assertThatThrownBy(() -> LabLibrary.in(folder)).hasMessageContaining("is reserved");
    }

    @Test
    @Tag("long")
    void theProcessEndsAtItsLimits() {
        try (var process = new LintProcess(CheckKind.QUICK)) {
            LintReport report =
                    process.check(with("lab.yaml", "level: 1", "level: Köln"), Duration.ofMinutes(2), _ -> {});
            assertThat(report.findings()).extracting(LintReport.Item::value).contains("Köln");

            // Adding the step does not change a number this large, so the range never ends.
            var endless = with(
                    "lab.yaml",
                    "steps:",
                    "params: { n: { number: [100000000000000000, 100000000000000000] } }\nsteps:");
            assertThat(process.check(endless, Duration.ofMinutes(2), _ -> {})
                            .findings()
                            .getFirst()
                            .message())
                    .isEqualTo("The check needed more than 192 MB of memory.");
        }
        try (var process = new LintProcess(CheckKind.FULL)) {
            LintReport report = process.check(AuthoringRoom.smallLab(), Duration.ofMillis(1), _ -> {});
            assertThat(report.findings().getFirst().message()).startsWith("The check was stopped after");
            assertThat(process.isAlive()).isFalse();
        }
    }

    private static Map<String, String> with(String path, String from, String to) {
        var files = AuthoringRoom.smallLab();
        files.compute(path, (_, text) -> String.valueOf(text).replace(from, to));
        return files;
    }

    private static String messages(Map<String, String> files) {
        return DraftLint.run(CheckKind.QUICK, files, _ -> {}).findings().stream()
                .map(finding -> finding.message() + " " + finding.suggestion())
                .collect(Collectors.joining("\n"));
    }
}
