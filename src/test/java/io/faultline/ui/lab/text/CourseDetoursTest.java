package io.faultline.ui.lab.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.html.NativeButton;
import io.faultline.grading.HintBought;
import io.faultline.testing.Screens;
import io.faultline.ui.lab.map.MapViews;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.workbench.model.CommandLine;
import java.time.LocalTime;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// The page stays true for a learner who departs from the instructions of the course.
@NullMarked
class CourseDetoursTest {
    private static final String PATCHING = "patch-a-host-without-downtime";
    private static final String QUORUM = "two-nodes-one-missing-vote";

    @Test
    void aQuestionAboutThePresentIsGradedByThePresent() {
        try (var page = new GuidedPage(QUORUM, 1)) {
            page.run("Set-ClusterQuorum -Cluster CLU1 -DiskWitness 'Cluster Disk 1'");
            page.answer("total", "3", _ -> {});
            page.update();

            assertThat(page.view().check("total").hasPassed()).isTrue();
        }
    }

    @Test
    void aCommandThatWasRunInVainBeforeItsTurnIsStillNextInItsTurn() {
        try (var page = new GuidedPage(QUORUM, 1)) {
            ScreenLearner learner = page.goTo("each-lost");

            page.run("Repair-Fault -PowerLoss HV01");
            page.run("Invoke-Fault -PowerLoss HV01");
            page.click(page.button("skip-wait", "next").orElseThrow());

            assertThat(learner.nextCommand()).contains("Repair-Fault -PowerLoss HV01");
        }
    }

    @Test
    void aMistakeThatFailsALaterTaskIsNoProgress() {
        try (var page = new GuidedPage(PATCHING, 1)) {
            String command = page.goTo("moved-live").nextCommand().orElseThrow();
            var before = page.view().progress();

            page.run(command.replace("Live", "Quick"));

            assertThat(page.view().progress()).isEqualTo(before);
        }
    }

    @Test
    void theLearnersOwnFaultIsDrawnBeforeTheClusterDetectsIt() {
        try (var page = new GuidedPage(PATCHING, 1)) {
            page.run("Invoke-Fault -PowerLoss HV04");
            Glance glance = Glance.after(null, page.latest());
            var byLab = new TreeMap<>(glance.given());
            byLab.replaceAll((_, line) -> new CommandLine(line.number(), line.at(), line.text(), true));

            assertThat(stateOfHv04(glance)).isEqualTo("No power, seen as Up");
            assertThat(stateOfHv04(new Glance(glance.view(), glance.events(), byLab)))
                    .isEqualTo("Up");
        }
    }

    @Test
    void aHostThatBootsIsNotDrawnAsDown() {
        try (var page = new GuidedPage(PATCHING, 1)) {
            page.run("Invoke-Fault -PowerLoss HV04");
            page.waitForTask(false, () -> {});
            page.update();
            page.run("Repair-Fault -PowerLoss HV04");

            assertThat(stateOfHv04(Glance.after(null, page.latest()))).isEqualTo("Starting, seen as Down");
        }
    }

    private static String stateOfHv04(Glance glance) {
        return Objects.requireNonNull(
                        MapViews.of(glance, LocalTime.NOON).hosts().get("HV04"))
                .belief()
                .word();
    }

    @Test
    void theOutcomeAppearsWithTheResultAndTheWaitThenDisappears() {
        try (var page = new GuidedPage(PATCHING, 1)) {
            page.run(page.goTo("moved-live").nextCommand().orElseThrow());
            assertThat(page.text()).doesNotContain("shorter and shorter passes");

            page.click(page.button("skip-wait", "next").orElseThrow());

            assertThat(page.text()).contains("shorter and shorter passes");
            assertThat(page.button("skip-wait")).isEmpty();
        }
    }

    @Test
    void aLostQuorumIsNotDescribedAsKept() {
        try (var page = new GuidedPage(QUORUM, 1)) {
            page.goTo("each-lost");
            Stream.of("Invoke-Fault -PowerLoss HV01", "Repair-Fault -PowerLoss HV01", "Invoke-Fault -PowerLoss HV02")
                    .forEach(page::run);
            page.click(page.button("skip-wait").orElseThrow());

            assertThat(page.text())
                    .contains("the cluster lost quorum", "Undo to")
                    .doesNotContain("so the cluster keeps quorum");
        }
    }

    @Test
    void aQuestionAboutAnErrorIsAskedOnlyAfterThatError() {
        try (var skipped = new GuidedPage(PATCHING, 1);
                var avoided = new GuidedPage(PATCHING, 1)) {
            String drain = skipped.goTo("drain-failed").nextCommand().orElseThrow();
            skipped.skip("drain-failed");
            skipped.update();
            assertThat(skipped.text()).contains("a task that you skipped").doesNotContain("What does event 21502");
            skipped.run(drain);
            skipped.click(skipped.button("skip-wait").orElseThrow());
            assertThat(skipped.text()).contains("What does event 21502");

            avoided.goTo("drain-failed");
            avoided.run(avoided.play()
                    .variant()
                    .text("Set-VMDvdDrive -VMName {{stuck.vm}} -ComputerName {{plan.third}} -Path $null"));
            avoided.run(drain);
            avoided.click(avoided.button("skip-wait", "next").orElseThrow());
            assertThat(avoided.text()).contains("not needed").doesNotContain("What does event 21502", "A failed drain");
            assertThat(avoided.view().check("cause").points()).isEqualTo(11);
        }
    }

    @Test
    void aHintIsAboutTheCurrentTask() {
        try (var page = new GuidedPage("no-san", 1)) {
            page.goTo("made");

            page.click(Screens.all(page.visible(HintBar.class).findFirst().orElseThrow(), NativeButton.class)
                    .getFirst());

            assertThat(page.view().hintsRead()).extracting(HintBought::number).containsExactly(2);
        }
    }
}
