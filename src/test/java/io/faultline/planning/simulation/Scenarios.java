package io.faultline.planning.simulation;

import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.format.ScenarioReader;
import io.faultline.planning.result.DesignResult;
import io.faultline.source.Yaml;
import io.faultline.source.YamlNode;
import io.faultline.testing.SharedAssessments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Scenarios whose designs are proven: those of the lab on choosing, and others beside them.
final class Scenarios {
    private static final Path OF_THE_LAB = Path.of("labs/choose-for-the-scenario/scenarios");
    private static final Path OURS = Path.of("src/test/resources/proof/scenarios.yaml");

    private Scenarios() {}

    static List<Scenario> all() throws IOException {
        List<Scenario> all = new ArrayList<>();
        try (var files = Files.list(OF_THE_LAB)) {
            for (Path file : files.sorted().toList()) {
                YamlNode root = read(file);
                all.add(ScenarioReader.parts(root.required("title").text(), root));
            }
        }
        for (YamlNode root : read(OURS).list()) {
            all.add(ScenarioReader.parts(root.required("name").text(), root));
        }
        return all;
    }

    /// @param facts `needs:` and `have:`
    static Scenario of(String facts) {
        return Scenario.of("test.yaml", "format: faultline/scenario/1\n" + facts);
    }

    static Proof proof(Scenario scenario, int runs, long seed) {
        return new Proof(recommended(scenario), ProductLimits.shipped(), runs, seed);
    }

    static DesignResult recommended(Scenario scenario) {
        return SharedAssessments.of(scenario).recommended();
    }

    private static YamlNode read(Path file) throws IOException {
        return Yaml.read(file.toString(), Files.readString(file));
    }
}
