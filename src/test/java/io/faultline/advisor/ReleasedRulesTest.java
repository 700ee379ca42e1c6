package io.faultline.advisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.drools.FactText;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.advisor.lint.RuleLint;
import io.faultline.source.Yaml;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A folder of rules that somebody wrote for a released program takes over in this one: what rules import and call is
/// there, and their suites pass.
@Tag("long")
class ReleasedRulesTest {

    private static final Path RULES = Path.of("src/test/resources/released/51d5e79/rules");
    private static final String ROOM = "io.faultline.advisor.";

    @Test
    void rulesThatUseEveryFactCompileAndTheirSuitesPass() {
        assertThat(RuleLint.failures(Advisor.of(RuleLibrary.in(RULES)))).isEmpty();
    }

    /// One line a class: `drools.Hosts: atLeast(int) Told; between(int, int) Told; count() int`.
    @Test
    void whateverARuleMayNameIsThere() throws IOException {
        for (String line : Files.readAllLines(RULES.resolve("facts.txt"))) {
            int colon = line.indexOf(": ");
            assertThat(members(line.substring(0, colon)))
                    .as(line.substring(0, colon))
                    .contains(line.substring(colon + 2).split("; "));
        }
    }

    @Test
    void aFieldThatASuiteLeavesOutHasADefault() {
        assertThat(Yaml.read("suite.yaml", "- Machine: { vm: SQL01, clustered: yes }\n", FactText::read))
                .isEqualTo(Yaml.read(
                        "suite.yaml",
                        "- Machine: { vm: SQL01, host: '', clustered: yes, others: 0, restarts: 0, moves: 0 }\n",
                        FactText::read));
    }

    private static List<String> members(String name) {
        try {
            Class<?> type = Class.forName(ROOM + name);
            Stream<String> words = type.isEnum()
                    ? Arrays.stream(type.getEnumConstants()).map(one -> ((Enum<?>) one).name())
                    : Stream.of();
            return Stream.concat(words, Arrays.stream(type.getMethods()).map(ReleasedRulesTest::signature))
                    .toList();
        } catch (ClassNotFoundException gone) {
            throw new AssertionError("Rules import " + name + ", and it is gone.", gone);
        }
    }

    private static String signature(Method method) {
        return method.getName()
                + Arrays.stream(method.getParameterTypes())
                        .map(ReleasedRulesTest::name)
                        .collect(Collectors.joining(", ", "(", ") "))
                + name(method.getReturnType());
    }

    private static String name(Class<?> type) {
        return type.getName().startsWith("io.faultline.") ? type.getName().replace(ROOM, "") : type.getSimpleName();
    }
}
