package io.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.advisor.library.RuleText;
import io.faultline.lab.Situation;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.planning.report.AdviceSummary;
import io.faultline.planning.report.json.AssessmentJson;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Check;
import io.faultline.testing.SharedAssessments;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// No logic reads the message of a rule.
///
/// A second JVM ships rules whose messages and short texts are written in another alphabet, in which no phrase
/// matches. Translated back, all its results must equal those of the real rules. A rule folder would not do, because
/// the advisor gives edited rules the weight of custom ones.
@NullMarked
class RewordedRulesTest {
    private static final List<String> SCENARIOS = List.of(
            "architectures/01",
            "architectures/03",
            "architectures/06",
            "architectures/09",
            "architectures/12",
            "architectures/large-vm",
            "architectures/new-two-sites",
            "architectures/pool-2016",
            "architectures/slow-restore",
            "advisor/payroll",
            "advisor/stretched",
            "advisor/storage-move-without-downtime");
    private static final LocalDate DATE = LocalDate.of(2026, 12, 1);

    /// A call whose arguments are data, or else a string.
    private static final Pattern STRING = Pattern.compile("\\.(?:uses|equals)\\(.*|(\"(?:[^\"\\\\]|\\\\.)*\")");

    /// A placeholder or an escape sequence, or else a character to replace.
    private static final Pattern CHARACTER = Pattern.compile("\\{\\w+}|\\\\.|([A-Za-z:])");

    private static final String LATIN = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz:";
    private static final String CYRILLIC = "АБВГДЕЖЗИЙКЛМНОПРСТУФХЦЧШЩабвгдежзийклмнопрстуфхцчшщ¦";

    @Test
    @Tag("long")
    @Tag("exhaustive")
    void onlyTextsChange(@TempDir Path scratch) throws Exception {
        for (String name : RuleLibrary.names(Path.of("rules"))) {
            Path copy = scratch.resolve("rules/" + name + ".drl");
            Files.createDirectories(copy.resolveSibling(""));
            Files.writeString(copy, reword(Files.readString(Path.of("rules", name + ".drl"))));
        }
        Path output = scratch.resolve("results.txt");
        Path log = scratch.resolve("log.txt");
        Process other = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Xms512m",
                        "-cp",
                        scratch + File.pathSeparator + System.getProperty("java.class.path"),
                        RewordedRulesTest.class.getName(),
                        output.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            String shipped = results();
            assertThat(other.waitFor(5, TimeUnit.MINUTES)).isTrue();
            assertThat(other.exitValue()).as(Files.readString(log)).isZero();
            String reworded = Files.readString(output);

            for (String phrase :
                    List.of("simplest architecture", "Misses the RPO", "More complex:", "End of support")) {
                assertThat(shipped.contains(phrase)).as("shipped: " + phrase).isTrue();
                assertThat(reworded.contains(phrase)).as("reworded: " + phrase).isFalse();
            }
            List<String> expected = translateBack(shipped);
            List<String> actual = translateBack(reworded);
            assertThat(IntStream.range(0, Math.min(expected.size(), actual.size()))
                            .filter(line -> !actual.get(line).equals(expected.get(line)))
                            .mapToObj(line -> expected.get(line) + " -> " + actual.get(line))
                            .distinct()
                            .limit(5))
                    .isEmpty();
            assertThat(actual.size()).isEqualTo(expected.size());
        } finally {
            other.destroyForcibly();
        }
    }

    /// Writes the results of the rules on the class path into the given file.
    public static void main(String[] args) throws IOException {
        Files.writeString(Path.of(args[0]), results());
    }

    /// Strings without a space are keys and versions.
    private static String reword(String rule) {
        int then = RuleText.then(rule);
        return rule.substring(0, then)
                + STRING.matcher(rule.substring(then))
                        .replaceAll(match -> Matcher.quoteReplacement(
                                match.group(1) != null && match.group().contains(" ")
                                        ? disguise(match.group())
                                        : match.group()));
    }

    private static String disguise(String text) {
        return CHARACTER
                .matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(
                        match.group(1) == null ? match.group() : translate(match.group(), LATIN, CYRILLIC)));
    }

    private static String translate(String text, String from, String to) {
        var result = new StringBuilder();
        text.chars()
                .forEach(next -> result.append(from.indexOf(next) < 0 ? (char) next : to.charAt(from.indexOf(next))));
        return result.toString();
    }

    /// Ignores case, because a message within a sentence loses its capital only if it starts with an English word.
    private static List<String> translateBack(String text) {
        return translate(text, CYRILLIC, LATIN).toLowerCase(Locale.ROOT).lines().toList();
    }

    private static String results() throws IOException {
        List<String> lines = new ArrayList<>();
        for (String name : SCENARIOS) {
            Path file = Path.of("src/test/resources", name + ".yaml");
            Ran record = Ran.by("advise", file.toString(), "--format", "markdown", "--date", DATE.toString());
            assertThat(record.code()).as(record.err()).isZero();
            lines.add(record.out());
            Scenario scenario = Scenario.of(name, Files.readString(file)).withDefaultDate(DATE);
            Assessment assessment = SharedAssessments.of(scenario);
            lines.add(AssessmentJson.of(assessment).toPrettyString());
            lines.add(AdviceSummary.write(assessment));
            AssessmentSummary summary = AssessmentSummary.of(assessment.designs());
            lines.add(summary.headline());
            summary.designs().forEach(design -> addCard(lines, design));
        }
        for (Situation scenario : LabLibrary.in(Path.of("labs"))
                .lab("choose-for-the-scenario")
                .situations()
                .pool()) {
            lines.add(scenario.recommendation());
            scenario.options()
                    .forEach(option -> lines.add(scenario.right().contains(option) + " "
                            + scenario.against(option.technology().name())));
        }
        return String.join("\n", lines).replace(Advisor.shipped().library().revision(), "REVISION");
    }

    private static void addCard(List<String> lines, DesignResult design) {
        lines.add(design.name() + " " + design.status() + " " + design.drawback());
        design.conditions().forEach(condition -> lines.add(condition.text()));
        design.bill()
                .lines()
                .forEach(line -> lines.add(
                        line.kind() + " " + line.site() + " " + line.quantity() + " " + line.specification()));
        Stream.<Stream<Check>>of(
                        design.choice().stream().map(choice -> choice.reason()),
                        design.choice().stream()
                                .flatMap(choice -> choice.others().stream())
                                .map(other -> other.reason()),
                        design.requirements().stream().flatMap(verdict -> verdict.reasons().stream()),
                        design.unchecked().stream())
                .flatMap(checks -> checks)
                .forEach(check -> lines.add(check.kind() + " " + check.rule() + " " + check.summary()));
    }
}
