package io.faultline.ui.lab.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.html.NativeButton;
import io.faultline.console.CommandTraits;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the page offers when a detour has left the commands of a task without effect.
@NullMarked
class DeadEndNoticeTest {
    private static final String PATCHING = "patch-a-host-without-downtime";
    private static final String QUORUM = "two-nodes-one-missing-vote";
    private static final String DEAD_END = "The commands of this task no longer reach its goal.";

    @Test
    void aQuickMigrationLeadsToUndoButATypingErrorDoesNot() {
        try (var page = new GuidedPage(PATCHING, 1)) {
            String command = page.goTo("moved-live").nextCommand().orElseThrow();
            page.run(command.replace("SQL01", "SQL1"));
            assertThat(page.text()).doesNotContain(DEAD_END);

            page.run(command.replace("Live", "Quick"));
            page.click(page.button("skip-wait").orElseThrow());
            page.run(command);

            assertThat(page.text()).contains(DEAD_END, "Undo to").doesNotContain("shorter and shorter passes");
            page.click(page.visible(NativeButton.class)
                    .filter(button -> button.getText().equals("Find my own way"))
                    .findFirst()
                    .orElseThrow());
            page.run(command);
            assertThat(page.text()).doesNotContain(DEAD_END);
        }
    }

    @ParameterizedTest
    @CsvSource({"HV01, true", "HV03, false"})
    void aTaskThatIsFinishedInAWayThatBlocksALaterOneIsReportedAtOnce(String node, boolean blocks) {
        try (var page = new GuidedPage("migrate-between-processor-generations", 1)) {
            ScreenLearner learner = page.goTo("mode-on");
            page.run(learner.nextCommand().orElseThrow());
            page.click(page.button("skip-wait").orElseThrow());
            page.run("Set-VMProcessor WEB01 -ComputerName HV03 -CompatibilityForMigrationEnabled $true");
            page.run("Move-ClusterGroup -Name WEB01 -Node " + node + " -Cluster CLU1");
            page.run("Start-ClusterGroup -Name WEB01 -Cluster CLU1");
            page.click(page.button("skip-wait").orElseThrow());

            assertThat(page.view().check("mode-on").hasPassed()).isTrue();
            assertThat(page.text().contains("no longer complete this lab")).isEqualTo(blocks);
            assertThat(learner.finish()).isTrue();
        }
    }

    @Test
    void commandsInTheWrongOrderAreRepeatedInsteadOfUndone() {
        try (var page = new GuidedPage("migrate-between-processor-generations", 1)) {
            ScreenLearner learner = page.goTo("mode-on");
            String stop = learner.nextCommand().orElseThrow();
            page.run(stop);
            page.click(page.button("skip-wait").orElseThrow());
            page.run("Start-ClusterGroup -Name WEB01 -Cluster CLU1");
            page.click(page.button("skip-wait").orElseThrow());
            page.run("Set-VMProcessor -VMName WEB01 -ComputerName HV03 -CompatibilityForMigrationEnabled $true");

            assertThat(page.text()).contains("commands of this task again").doesNotContain(DEAD_END);
            page.run(learner.nextCommand().filter(CommandTraits::isReadOnly).orElseThrow());
            assertThat(learner.nextCommand()).contains(stop);
            assertThat(learner.finish()).isTrue();
            assertThat(learner.undoneToSteps()).isEmpty();
        }
    }

    @Test
    void undoTakesBackASkipAndKeepsTheWorkBeforeIt() {
        try (var page = new GuidedPage("build-it-and-prove-it", 1)) {
            String move = page.goTo("moved").nextCommand().orElseThrow();
            page.skip("moved");
            page.update();

            page.undo();

            assertThat(page.view().check("witness").hasPassed()).isTrue();
            assertThat(new ScreenLearner(page).nextCommand()).contains(move);
        }
    }

    @Test
    void twoHostsWithoutPowerDoNotPassForTheLossOfOneVote() {
        try (var page = new GuidedPage(QUORUM, 1)) {
            String command = page.goTo("hit").nextCommand().orElseThrow();
            page.run("Invoke-Fault -PowerLoss (Get-ClusterNode -Cluster CLU1 | Where-Object DynamicWeight -eq 0).Name");
            page.click(page.button("skip-wait").orElseThrow());
            page.run(command);
            page.click(page.button("skip-wait").orElseThrow());

            assertThat(page.text()).contains(DEAD_END).doesNotContain("is now <code>", "Which event explains");
        }
    }
}
