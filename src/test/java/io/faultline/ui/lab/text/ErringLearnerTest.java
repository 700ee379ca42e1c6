package io.faultline.ui.lab.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.Component;
import io.faultline.Sweep;
import io.faultline.console.CommandTraits;
import io.faultline.lab.Mode;
import io.faultline.lab.TextBlock;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.rehearsal.LearnerCommands;
import io.faultline.rehearsal.SolutionPlayback;
import io.faultline.ui.lab.commands.CommandControl;
import io.faultline.workbench.view.LearnerView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Makes one mistake at a command of a guided lab, and then follows the page.
@NullMarked
@Tag("long")
class ErringLearnerTest {
    private static final Map<String, String> OTHER_KINDS = Map.of(
            "-MigrationType Live", "-MigrationType Quick",
            "Invoke-Fault -PowerLoss", "Stop-Computer -Force -ComputerName",
            "Stop-VM ", "Save-VM ",
            " -Drain", "",
            " -AsTest", "",
            " -Failback Immediate", "");

    enum Mistake {
        OTHER_OBJECT,
        TWICE,
        NO_WAIT,
        LONG_WAIT,
        OTHER_KIND,
        NEXT_COMMAND_FIRST
    }

    static List<String> labs() {
        return SolutionPlayback.labs(Mode.GUIDED).stream()
                .filter(lab -> LabLibrary.shipped().lab(lab).hasFabric())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("labs")
    void theHighlightedButtonsEarnAllActionPointsWithoutANotice(String lab) {
        try (var page = new GuidedPage(lab, 1)) {
            var learner = new ScreenLearner(page);

            assertThat(learner.finish()).as(learner::trail).isTrue();
            assertThat(learner.undoneToSteps()).as(learner::trail).isEmpty();
            assertThat(lostActions(page.view())).as(learner::trail).isEmpty();
        }
    }

    static Stream<Arguments> mistakes() {
        List<Arguments> all = new ArrayList<>();
        for (String lab : labs()) {
            long commands =
                    LabLibrary.shipped()
                            .lab(lab)
                            .filled(LabLibrary.shipped().lab(lab).variant(1))
                            .steps()
                            .stream()
                            .flatMap(step -> step.inMode(Mode.GUIDED).text().stream())
                            .filter(block ->
                                    block instanceof TextBlock.Run run && !CommandTraits.isReadOnly(run.line()))
                            .count();
            for (int command = 0; command < commands; command++) {
                for (Mistake mistake : Mistake.values()) {
                    all.add(Arguments.of(lab, command, mistake));
                }
            }
        }
        return Sweep.every(61, all).stream();
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsNoDeadEnd(String lab, int command, Mistake mistake) {
        try (var page = new GuidedPage(lab, 1)) {
            var learner = new ScreenLearner(page);
            int[] changes = {0};
            BooleanSupplier atCommand = () -> learner.nextCommand()
                            .filter(line -> !CommandTraits.isReadOnly(line))
                            .isPresent()
                    && changes[0]++ == command;
            if (!learner.goOnUntil(atCommand) || !err(learner, page, mistake)) {
                return; // the lab does not highlight that command, or it cannot be varied in this way
            }
            int step = learner.stepIndex();

            assertThat(learner.finish()).as(learner::trail).isTrue();
            assertThat(learner.undoneToSteps()).as(learner::trail).allMatch(undoneTo -> undoneTo >= step);
            if (!learner.undoneToSteps().isEmpty()) {
                assertThat(lostActions(page.view())).as(learner::trail).isEmpty();
            }
        }
    }

    private static boolean err(ScreenLearner learner, GuidedPage page, Mistake mistake) {
        String line = learner.nextCommand().orElseThrow();
        List<String> lines = switch (mistake) {
            case OTHER_OBJECT ->
                LearnerCommands.withOtherObjects(line, page.latest().state()).stream()
                        .limit(1)
                        .toList();
            case TWICE -> List.of(line, line);
            case NO_WAIT -> commandsFrom(line, page).toList();
            case NEXT_COMMAND_FIRST ->
                commandsFrom(line, page)
                        .skip(1)
                        .filter(other -> !CommandTraits.isReadOnly(other))
                        .limit(1)
                        .toList();
            case LONG_WAIT -> List.of(line, "Start-Sleep -Seconds 10800");
            case OTHER_KIND ->
                OTHER_KINDS.keySet().stream()
                        .sorted()
                        .filter(line::contains)
                        .limit(1)
                        .map(word -> line.replace(word, OTHER_KINDS.get(word)))
                        .toList();
        };
        lines.forEach(learner::run);
        return !lines.isEmpty();
    }

    private static Stream<String> commandsFrom(String line, GuidedPage page) {
        return page.visible(Component.class)
                .filter(CommandControl.class::isInstance)
                .map(ScreenLearner::commandOf)
                .dropWhile(other -> !other.equals(line));
    }

    private static List<String> lostActions(LearnerView view) {
        return view.checks().stream()
                .filter(check -> check.question().isEmpty()
                        && !check.check().isAcceptance()
                        && check.points() < check.check().points())
                .map(check -> check.check().id() + ": " + check.feedback())
                .toList();
    }
}
