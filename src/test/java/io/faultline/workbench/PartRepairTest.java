package io.faultline.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.lab.Mode;
import io.faultline.workbench.live.LiveAttempt;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.JournalLine;
import io.faultline.workbench.model.RetryPoint;
import io.faultline.workbench.replay.Branch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;

@NullMarked
class PartRepairTest {
    private static WindowsOnlyLabs labs;

    @BeforeAll
    static void copyLabs(@TempDir Path folder) throws IOException {
        labs = WindowsOnlyLabs.in(folder);
    }

    @Test
    void onlyOneNamedPartIsRepairedAndNothingElseShowsWhichIsFaulty() {
        try (var seat = WindowsOnlyLabs.open(labs.withheld(), Mode.CHALLENGE, "path")) {
            for (String arguments : List.of(
                    "",
                    "-All",
                    "HV02",
                    "-StoragePath HV01, HV02",
                    "-StoragePath HV*",
                    "-NetworkPort HV02",
                    "-MigrationPort HV02",
                    "-StoragePath HV02 -PowerLoss HV01",
                    "-Volume CSV1 -SharePermission HV02")) {
                assertThat(seat.run("Repair-Fault " + arguments)).as(arguments).contains("Name one part");
            }
            assertThat(seat.run("Get-Help Repair-Fault"))
                    .contains("-StoragePath")
                    .doesNotContain("-LogonRight");
            assertThat(seat.run("Repair-Fault -StoragePath HV01 -WhatIf").replace("HV01", "HV02"))
                    .contains("What if")
                    .isEqualTo(seat.run("Repair-Fault -StoragePath HV02 -WhatIf"));
            assertThat(seat.run("(Get-ClusterSharedVolumeState CSV1).StateInfo"))
                    .contains("BlockRedirected");

            seat.run("Repair-Fault -StoragePath HV02");
            seat.pass(Duration.ofSeconds(30));

            assertThat(seat.run("(Get-ClusterSharedVolumeState CSV1).StateInfo"))
                    .contains("Direct")
                    .doesNotContain("BlockRedirected");
            assertGuesses(seat, 0);
        }
    }

    @Test
    void everyWrongGuessCostsPointsAndSurvivesARestart() {
        try (var seat = WindowsOnlyLabs.open(labs.withheld(), Mode.EXAM, "path")) {
            assertThat(seat.run("Repair-Fault -PowerLoss HV01")).contains("The technician found nothing wrong");
            seat.run(
                    "foreach ($n in 'HV01', 'HV02', 'HV03') { try { Repair-Fault -StoragePath $n -ErrorAction Stop } catch {} }");
            seat.run("Repair-Fault -Network Migration -ErrorAction Ignore");
            assertGuesses(seat, 4);
            seat.bench.restart();
            assertGuesses(seat, 4);
        }
    }

    @Test
    void aRetryKeepsAWrongGuess() {
        try (var seat = WindowsOnlyLabs.open(labs.withheld(), Mode.ASSISTED, "path")) {

            seat.run("Repair-Fault -PowerLoss HV01");
            LiveAttempt live = seat.bench.attempt(seat.instructor().id());
            var knowledge = live.replace();
            seat.bench.commit();
            Branch retry = Branch.of(
                    seat.bench.around.replay(),
                    live.beginning(),
                    seat.bench.around.lines().written(live.opening().id()),
                    new RetryPoint.Start(),
                    knowledge.join().knowledge());
            assertThat(retry.lines()).extracting(JournalLine::kind).containsExactly(JournalLine.Kind.HINT);
            assertThat(retry.run().sheet().orElseThrow().score().penalty()).isEqualTo(20);
        }
    }

    @Test
    void anOrdinaryLabChargesNothing() {
        try (var seat = WindowsOnlyLabs.open(labs.explained(), Mode.CHALLENGE, "path")) {
            assertThat(seat.run("Repair-Fault HV01")).contains("There is no fault to repair");
            assertGuesses(seat, 0);
        }
    }

    private static void assertGuesses(ModeSeat seat, int count) {
        AttemptId id = seat.instructor().id();
        var stored = new Standings(JdbcClient.create(seat.bench.sql), seat.bench.attempts);
        assertThat(ModeSeat.sheet(seat.instructor()).score().penalty()).isEqualTo(20 * count);
        assertThat(stored.wrongRepairs(List.of(id)).getOrDefault(id, 0)).isEqualTo(count);
        assertThat(stored.withHints(List.of(id)).contains(id)).isEqualTo(count > 0);
    }
}
