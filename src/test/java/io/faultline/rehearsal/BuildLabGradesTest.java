package io.faultline.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.blueprint.ScriptLine;
import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// The grades of the build labs rank the work, and the feedback names the VM and its symptom.
@NullMarked
@Tag("long")
class BuildLabGradesTest {
    static Stream<Arguments> plays() throws IOException {
        String plays = Files.readString(Path.of("src/test/resources/build-lab-plays.txt"));
        return Stream.of(plays.split("\n== ", -1)).skip(1).map(play -> {
            List<String> lines = play.lines().filter(line -> !line.isBlank()).toList();
            String[] head = lines.getFirst().split(" \\| ", -1);
            return Arguments.of(head[0], head[1], Integer.parseInt(head[2]), head[3], lines.subList(1, lines.size()));
        });
    }

    @ParameterizedTest(name = "{0}: {3}")
    @MethodSource("plays")
    void aPlayEarnsWhatItIsWorth(String failure, String solution, int points, String name, List<String> changes)
            throws IOException {
        String id = "build-for-" + failure + "-failure";
        Play play = Play.of(LabLibrary.shipped().lab(id), 1, Mode.CHALLENGE);
        Rehearsal rehearsal = Rehearsal.of(play);
        for (String line : script(Path.of("labs", id, "solutions", solution + ".yaml"), changes)) {
            rehearsal.play(ScriptLine.of(play.variant().text(line)));
        }

        rehearsal.stage().handIn();

        Sheet sheet = rehearsal.stage().grader().orElseThrow().sheet();
        String feedback = sheet.verdicts().stream().map(Verdict::seen).collect(Collectors.joining(" "));
        assertThat(sheet.score().earned())
                .as("%s: %s %s", name, feedback, sheet.health().deductions())
                .isEqualTo(points);
        changes.stream()
                .filter(line -> line.startsWith("? "))
                .forEach(line -> assertThat(feedback).contains(line.substring(2)));
    }

    private static List<String> script(Path solution, List<String> changes) throws IOException {
        List<String> script = new ArrayList<>(Files.readAllLines(solution).stream()
                .map(String::strip)
                .filter(line -> line.startsWith("- "))
                .map(line -> line.substring(2))
                .toList());
        for (String change : changes) {
            List<String> before = List.copyOf(script);
            String[] parts = change.substring(2).split(" =>", -1);
            switch (change.charAt(0)) {
                case '+' -> script.add(parts[0]);
                case '-' -> script.removeIf(line -> line.matches(".*" + parts[0] + ".*"));
                case '~' -> script.replaceAll(line -> line.replace(parts[0], parts[1].strip()));
                default -> {
                    continue;
                }
            }
            assertThat(script).as(change).isNotEqualTo(before);
        }
        return script;
    }
}
