package io.faultline.lab.reader;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.lab.ContentHash;
import io.faultline.lab.Mode;
import io.faultline.lab.Step;
import io.faultline.lab.TextBlock;
import io.faultline.lab.TextBlock.Html;
import io.faultline.lab.TextBlock.Note;
import io.faultline.lab.TextBlock.Run;
import io.faultline.lab.TextBlock.Task;
import io.faultline.lab.Variant;
import io.faultline.source.Problems;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LabTextTest {

    private final Problems problems = new Problems();
    private final SequencedMap<String, String> files = new TreeMap<>();

    @Test
    void aTextIsBlocksInTheOrderOfReading() {
        assertThat(read("""
                # Title

                Some *text*.

                ## Section

                2. ::task[Move `SQL01`]{checks=a,b}
                ::run[(Get-ClusterNode HV01).NodeWeight = 0]{mode=exam,guided}
                :::note[Why]{ledger=x.y}
                Because.
                :::
                The end.
                """))
                .containsExactly(
                        new Html("<p>Some <em>text</em>.</p>\n<h3>Section</h3>"),
                        new Task(2, "Move <code>SQL01</code>", List.of("a", "b")),
                        new Run("(Get-ClusterNode HV01).NodeWeight = 0", List.of(Mode.GUIDED, Mode.EXAM)),
                        new Note("Why", "x.y", "<p>Because.</p>"),
                        new Html("<p>The end.</p>"));
        assertThat(problems.isEmpty()).isTrue();
    }

    @Test
    void aLineForTheConsoleKeepsItsBrackets() {
        assertThat(read("::run[Get-VM | Where-Object { $_.Name -eq 'a' }]"))
                .containsExactly(
                        new Run("Get-VM | Where-Object { $_.Name -eq 'a' }", List.of(Mode.GUIDED, Mode.ASSISTED)));
    }

    @Test
    void aCommandWithBlanksIsWholeForEverythingButThePage() {
        Run run = (Run)
                read("::run[Get-VM -Name [[which VM?|'A B']] | Stop-VM -Force]").getFirst();
        Run hidden = (Run) read("::run[Stop-VM A]{blank=all mode=guided}").getFirst();

        assertThat(problems.isEmpty()).isTrue();
        assertThat(run.line()).isEqualTo("Get-VM -Name 'A B' | Stop-VM -Force");
        assertThat(run.blanks().orElseThrow().syntax()).isEqualTo("Get-VM -Name <which VM?> | Stop-VM -Force");
        assertThat(run.isLeftToLearner()).isFalse();
        assertThat(hidden.isLeftToLearner()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '^', textBlock = """
            ::run[Get-VM -Name 'SQL [[number|01]] A']          ~ does not stand for one whole value
            ::run[Get-VM -Name SQL[[number|01]]]               ~ does not stand for one whole value
            ::run[Get-VM -Name [[prefix|SQL]]01]               ~ does not stand for one whole value
            ::run[Invoke-Fault -PowerLoss [[host|HV01]]]       ~ exists only in the simulator
            ::run[Invoke-Fault -PowerLoss HV01]{blank=all}     ~ exists only in the simulator
            ::run[Get-VM]{blank=some}                          ~ 'some'
            """)
    void aBlankThatCouldNotBeFilledIsRefused(String directive, String message) {
        read(directive);

        assertThat(problems.inOrder()).singleElement().asString().contains(message);
    }

    @Test
    void aDirectiveInsideACodeFenceIsText() {
        assertThat(read("```\n::run[Get-VM]\n```\n"))
                .allMatch(Html.class::isInstance)
                .hasSize(1);
    }

    @Test
    void onlyLinksToHttpsAreKept() {
        assertThat(read("[a](https://example.org/x) [b](javascript:alert) [c](http://example.org)"))
                .singleElement()
                .satisfies(block -> assertThat(((Html) block).html())
                        .contains("href=\"https://example.org/x\"")
                        .contains("noopener")
                        .doesNotContain("javascript")
                        .doesNotContain("http://"));
    }

    @Test
    void aNumberedListGoesOnAfterATask() {
        assertThat(((Html) read("1. ::task[x]{checks=a}\n\n2. Look.").getLast()).html())
                .contains("start=\"2\"");
    }

    @Test
    void aNoteWithoutEndIsAProblem() {
        read("text\n:::note[x]\nforever");
        assertThat(problems.inOrder()).singleElement().satisfies(problem -> {
            assertThat(problem.line()).isEqualTo(2);
            assertThat(problem.message()).isEqualTo("The note is not closed.");
        });
    }

    @Test
    void aDrawnValueStandsInTheTextOnceItIsKnown() {
        Variant variant = new Variant(1, new TreeMap<>(Map.of("host", "<HV02>")));
        assertThat(read("Look at **{{host}}** and `{{ host }}`.\n\n::run[Get-VM -ComputerName {{host}}]\n").stream()
                        .map(block -> block.filled(variant)))
                .containsExactly(
                        new Html("<p>Look at <strong>&lt;HV02&gt;</strong> and <code>&lt;HV02&gt;</code>.</p>"),
                        new Run("Get-VM -ComputerName <HV02>", List.of(Mode.GUIDED, Mode.ASSISTED)));
    }

    @Test
    void aValueThatNothingDrawsIsAProblemWithItsLine() {
        read("One.\n\nTwo {{hots}}.\n");
        assertThat(problems.inOrder()).singleElement().satisfies(problem -> {
            assertThat(problem.line()).isEqualTo(3);
            assertThat(problem.toString()).contains("'hots' is not known").contains("Did you mean host?");
        });
    }

    @Test
    void aPictureOfTheLabIsShownAsAnImageInWhichNothingRuns() {
        files.put("media/bar.svg", "<svg><script>alert(1)</script></svg>");
        assertThat(read("![The outage as a bar](media/bar.svg)"))
                .singleElement()
                .satisfies(block -> assertThat(((Html) block).html())
                        .contains("<img src=\"data:image/svg+xml;base64,")
                        .contains("alt=\"The outage as a bar\""));
        assertThat(problems.isEmpty()).isTrue();
    }

    @Test
    void aPictureFromElsewhereIsAProblem() {
        read("![x](https://example.org/x.svg)");
        read("![x](media/bra.svg)");
        assertThat(problems.inOrder()).hasSize(2);
    }

    @Test
    void aStepSelectsOneKnownView() {
        LabText.Content content = content("# Title\n\n::view[storage]\n\nText.");
        assertThat(content.view()).contains("storage");
        assertThat(content.blocks()).containsExactly(new Html("<p>Text.</p>"));
        assertThat(content("Text.").view()).isEmpty();
        assertThat(problems.isEmpty()).isTrue();

        content("::view[disks]\n::view[list]\n::view[replica]");
        assertThat(problems.inOrder()).extracting(problem -> problem.line()).containsExactly(1, 3);
    }

    @Test
    void aStepOpensPanelsAndAnExamIgnoresThoseOfAnExplanation() {
        LabText.Content content = content("::panel[events]\n\n:::explanation\n::panel[why]\n:::\n");

        var events = new TextBlock.Panel(Step.Panel.EVENTS);
        assertThat(problems.isEmpty()).isTrue();
        assertThat(content.blocks()).containsExactly(events, new TextBlock.Panel(Step.Panel.WHY));
        assertThat(content.examBlocks()).containsExactly(events);
    }

    @Test
    void anUnknownPanelOrAnAttributeIsAProblemWithASuggestion() {
        assertThat(read("::panel[event]\n::panel[why]{mode=guided}")).isEmpty();

        assertThat(problems.inOrder())
                .satisfiesExactly(
                        unknown -> assertThat(unknown.toString()).contains("'event'", "Did you mean events?"),
                        attribute -> assertThat(attribute.toString()).contains("Write ::panel[why]."));
    }

    @Test
    void anExplanationReadsAsIfUnmarkedAndLeavesOnlyItsCommandsInAnExam() {
        LabText.Content content = content("""
                # Title
                Situation.
                :::explanation
                ## Why

                ```
                :::
                ```
                ::run[Invoke-Fault -PowerLoss HV01]
                :::note[Inside]
                Because.
                :::
                More.
                :::
                1. ::task[Do it.]{checks=a}
                :::note[Outside]
                Because.
                :::
                """);
        Run fault = new Run("Invoke-Fault -PowerLoss HV01", Run.USUAL);
        Task task = new Task(1, "Do it.", List.of("a"));
        assertThat(problems.isEmpty()).isTrue();
        assertThat(content.examBlocks()).containsExactly(new Html("<p>Situation.</p>"), fault, task);
        assertThat(content.blocks())
                .containsExactly(
                        read("# Title\nSituation.\n\n## Why\n\n```\n:::\n```").getFirst(),
                        fault,
                        new Note("Inside", "", "<p>Because.</p>"),
                        new Html("<p>More.</p>"),
                        task,
                        new Note("Outside", "", "<p>Because.</p>"));
    }

    @Test
    void aFaultyExplanationIsReportedOnceAtItsLine() {
        read("""
                :::explanation[Why]
                ::task[Do it.]{checks=a}
                ::view[storage]
                :::
                :::
                :::explanation
                :::explanation
                {{unknown}}
                """);
        assertThat(problems.inOrder())
                .extracting(problem -> problem.line() + " " + problem.message())
                .satisfiesExactly(
                        found -> assertThat(found).isEqualTo("1 An explanation has no title and no attributes."),
                        found -> assertThat(found)
                                .startsWith("2 The explanation that begins on line 1 contains a ::task"),
                        found -> assertThat(found)
                                .startsWith("3 The explanation that begins on line 1 contains a ::view"),
                        found -> assertThat(found).isEqualTo("5 This directive is not valid."),
                        found -> assertThat(found).startsWith("6 The explanation is not closed before the next one"),
                        found -> assertThat(found).isEqualTo("7 The explanation is not closed."),
                        found -> assertThat(found).startsWith("8 The parameter"));
    }

    private List<TextBlock> read(String text) {
        return content(text).blocks();
    }

    private LabText.Content content(String text) {
        Marking marking = new Marking(Set.of("host"), problems);
        Pictures pictures = new Pictures(LabFolder.held("lab", files), new ContentHash());
        return LabText.read("text.md", text, List.of("a", "b"), marking, pictures, problems);
    }
}
