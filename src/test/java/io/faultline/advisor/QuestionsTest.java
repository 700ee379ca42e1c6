package io.faultline.advisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.format.ScenarioReader;
import io.faultline.source.Yaml;
import io.faultline.source.YamlNode;
import io.faultline.testing.SharedAssessments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// Questions as people ask them, each with a public page that answers it.
@Tag("long")
class QuestionsTest {

    private record Question(String ask, Scenario scenario, List<Technology> first, List<Technology> never) {}

    @TestFactory
    Stream<DynamicTest> isAnsweredAsThePagesDo() throws IOException {
        String text = Files.readString(Path.of("src/test/resources/questions.yaml"));
        List<Question> all = Yaml.read(
                "questions.yaml",
                text,
                root -> root.list().stream().map(QuestionsTest::question).toList());
        assertThat(all).hasSizeGreaterThanOrEqualTo(20);
        return all.stream().map(one -> DynamicTest.dynamicTest(one.ask(), () -> answer(one)));
    }

    private static void answer(Question question) {
        List<Technology> said = SharedAssessments.of(question.scenario())
                .withoutPurchases()
                .advice()
                .suitable();
        assertThat(said).as(question.ask()).noneMatch(question.never()::contains);
        if (!question.first().isEmpty()) {
            assertThat(said).as(question.ask()).first().isIn(question.first());
        }
    }

    private static Question question(YamlNode node) {
        node.onlyKeys("ask", "needs", "have", "first", "never", "source");
        assertThat(node.required("source").text()).startsWith("https://");
        return new Question(
                node.required("ask").text(),
                ScenarioReader.parts("", node),
                technologies(node.optional("first")),
                technologies(node.optional("never")));
    }

    private static List<Technology> technologies(Optional<YamlNode> named) {
        return named.map(all -> all.list().stream()
                        .map(one -> Technology.valueOf(one.text()))
                        .toList())
                .orElse(List.of());
    }
}
