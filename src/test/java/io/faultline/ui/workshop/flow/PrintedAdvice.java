package io.faultline.ui.workshop.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Need;
import io.faultline.cli.Ran;
import io.faultline.planning.result.verdict.ScenarioTerms;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The outputs of `advise` for one scenario, read as text. A verdict is written as `Host failure: met-if`.
///
/// @param summary with its wrapped lines joined
/// @param record as Markdown, without the escapes
record PrintedAdvice(JsonNode json, String summary, String record) {

    private static final Pattern VERDICT =
            Pattern.compile("(Not met|Unknown|Met)( for [\\d,]+ of [\\d,]+ VMs?)?( if)?");

    static PrintedAdvice of(String... arguments) {
        return new PrintedAdvice(
                new JsonMapper().readTree(advise("json", arguments)),
                advise("summary", arguments).replace("\n    ", " "),
                advise("markdown", arguments).replace("\\", ""));
    }

    private static String advise(String format, String... arguments) {
        Ran ran = Ran.by(Stream.concat(Stream.of("advise", "--format", format), Stream.of(arguments))
                .toArray(String[]::new));
        assertThat(ran.code()).as(ran.err()).isZero();
        return ran.out();
    }

    /// Returns the verdict that a text starts with, as JSON spells it.
    static String verdict(String text) {
        Matcher words = VERDICT.matcher(text);
        assertThat(words.lookingAt()).as("a verdict in '%s'", text).isTrue();
        return switch (words.group(1)) {
            case "Met" -> words.group(3) == null ? "met" : "met-if";
            case "Unknown" -> "unknown";
            default -> "not-met";
        };
    }

    /// Returns the title of the requirement that a text starts with, without its workloads.
    static Stream<String> requirement(String text) {
        return Stream.of(Need.values()).map(ScenarioTerms::title).filter(text::startsWith);
    }

    List<String> jsonVerdicts(int design) {
        return json.at("/designs/" + design + "/requirements")
                .valueStream()
                .flatMap(one -> Stream.of(Need.values())
                        .filter(need -> need.key().equals(one.path("need").asString()))
                        .map(need -> ScenarioTerms.title(need) + ": "
                                + one.path("displayedVerdict").asString()))
                .distinct()
                .toList();
    }

    /// Returns one key of each condition of a design.
    List<String> jsonConditions(int design, String key) {
        return json.at("/designs/" + design + "/conditions")
                .valueStream()
                .map(condition -> condition.path(key).asString())
                .toList();
    }

    List<String> summaryVerdicts() {
        return summary.lines()
                .flatMap(line -> requirement(line).map(title -> title + ": " + verdict(line.split(": ", 2)[1])))
                .toList();
    }

    List<String> summaryConditions() {
        return numbered(summary.lines());
    }

    List<String> recordVerdicts() {
        List<String> verdicts = new ArrayList<>();
        for (String row : recordSection("Results")
                .filter(line -> line.startsWith("| "))
                .skip(1)
                .toList()) {
            List<String> cells = List.of(row.substring(2).split(" \\| ", -1));
            requirement(cells.getFirst()).forEach(title -> verdicts.add(title + ": " + verdict(cells.getLast())));
        }
        return verdicts;
    }

    List<String> recordConditions() {
        return numbered(recordSection("Conditions"));
    }

    private static List<String> numbered(Stream<String> lines) {
        return lines.filter(line -> line.matches(" *\\d+\\. .*"))
                .map(line -> line.replaceFirst(" *\\d+\\. ", ""))
                .toList();
    }

    private Stream<String> recordSection(String title) {
        return record.lines()
                .dropWhile(line -> !line.equals("## " + title))
                .skip(1)
                .takeWhile(line -> !line.startsWith("## "));
    }
}
