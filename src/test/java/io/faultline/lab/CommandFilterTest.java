package io.faultline.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.console.CommandTraits;
import io.faultline.lab.TextBlock.Html;
import io.faultline.lab.TextBlock.Run;
import io.faultline.lab.reader.LabLibrary;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class CommandFilterTest {
    private static final Run QUERY = new Run("Get-VM", Run.USUAL);
    private static final Run ANSWER = new Run("Stop-VM SQL01", List.of(Mode.GUIDED));
    private static final Pattern REFERS_TO_COMMAND =
            Pattern.compile("(?i)\\b(this|these|the last|the following|the same) (commands?|query)\\b");

    @Test
    void aHiddenCommandTakesOnlyItsLeadInSentence() {
        assertThat(inExam("<p>Run this:</p>")).isEmpty();
        assertThat(inExam("<p>First.</p>\n<p><strong>Run this:</strong></p>")).containsExactly(html("<p>First.</p>"));
        assertThat(inExam("<p>One. Two? Then run <code>a. B</code> for 1.5 s:</p>"))
                .containsExactly(html("<p>One. Two?</p>"));
        assertThat(inExam("<p><strong>One.</strong> <code>Get-VM</code> lists them:</p>"))
                .containsExactly(html("<p><strong>One.</strong></p>"));
        assertThat(inExam("<p>Note: no lead-in.</p>")).containsExactly(html("<p>Note: no lead-in.</p>"));
    }

    @Test
    void aLeadInStaysWhileOneOfItsCommandsIsShown() {
        Html leadIn = html("<p>Run these:</p>");
        assertThat(CommandFilter.apply(List.of(leadIn, ANSWER, QUERY), Mode.ASSISTED))
                .containsExactly(leadIn, QUERY);
        assertThat(CommandFilter.apply(List.of(leadIn, ANSWER, QUERY), Mode.GUIDED))
                .containsExactly(leadIn, ANSWER, QUERY);
    }

    @Test
    void challengeModeShowsQueriesButNoSolution() {
        Run action = new Run("Remove-VMSwitch Production", Run.USUAL);
        Run dependent = new Run("Get-Job $job", Run.USUAL);
        Run intended = new Run("Stop-VM WEB01", List.of(Mode.CHALLENGE));
        List<TextBlock> text = List.of(action, dependent, QUERY, intended);

        assertThat(CommandFilter.apply(text, Mode.CHALLENGE)).containsExactly(QUERY, intended);
        assertThat(CommandFilter.apply(text, Mode.ASSISTED)).containsExactly(action, dependent, QUERY);
    }

    @Test
    void aSimulatorCommandIsAlwaysShownButNotTheAnswerInIt() {
        Run repair = new Run("Repair-Fault -Certificate HV11", Run.USUAL);
        Run answer = new Run("Invoke-Fault -SiteLine Lyon, Turin -Speed 30Mbit/s", List.of(Mode.GUIDED));
        Run example = new Run("Invoke-Fault -SiteLine Lyon, Turin -Speed 50Mbit/s", List.of(Mode.EXAM));
        assertThat(CommandFilter.apply(List.of(repair, answer), Mode.EXAM))
                .containsExactly(repair, new Run("Invoke-Fault -SiteLine <value> -Speed <value>", List.of()));
        assertThat(CommandFilter.apply(List.of(answer, example), Mode.EXAM)).containsExactly(example);
    }

    @Test
    void noShippedLabHasDanglingTextOrLosesASimulatorCommand() {
        LabLibrary library = LabLibrary.shipped();
        List<String> dangling = new ArrayList<>();
        for (String id : library.offered()) {
            Lab lab = library.lab(id);
            for (Step step : lab.filled(lab.variant(1)).steps()) {
                for (Mode mode : lab.modes()) {
                    Step shown = step.inMode(mode);
                    assertThat(simulatorCmdlets(shown)).containsAll(simulatorCmdlets(step));
                    danglingText(shown.text())
                            .forEach(text -> dangling.add(id + "/" + step.file() + ", " + mode + ": " + text));
                }
            }
        }
        assertThat(dangling).isEmpty();
    }

    /// Returns text that ends with a colon, or refers to a command, and has no command next to it.
    private static List<String> danglingText(List<TextBlock> text) {
        List<String> dangling = new ArrayList<>();
        for (int i = 0; i < text.size(); i++) {
            if (text.get(i) instanceof Html(String html)) {
                TextBlock next = i + 1 < text.size() ? text.get(i + 1) : text.get(i);
                boolean followsCommand = i > 0 && text.get(i - 1) instanceof Run;
                boolean leadsNowhere = html.contains(":</p>\n<p>") || (html.endsWith(":</p>") && next instanceof Html);
                boolean refersToNothing = REFERS_TO_COMMAND.matcher(html).find() && !followsCommand;
                if (leadsNowhere || (refersToNothing && !(next instanceof Run))) {
                    dangling.add(html);
                }
            }
        }
        return dangling;
    }

    private static List<String> simulatorCmdlets(Step step) {
        return step.text().stream()
                .filter(Run.class::isInstance)
                .flatMap(run -> CommandTraits.simulatorCmdlet(((Run) run).line()).stream())
                .toList();
    }

    private static List<TextBlock> inExam(String html) {
        return CommandFilter.apply(List.of(html(html), QUERY), Mode.EXAM);
    }

    private static Html html(String html) {
        return new Html(html);
    }
}
