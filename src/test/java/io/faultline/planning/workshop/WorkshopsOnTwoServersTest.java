package io.faultline.planning.workshop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.faultline.account.AccountRoom;
import io.faultline.account.Database;
import io.faultline.account.access.GuestLimitException;
import io.faultline.advisor.Answer;
import io.faultline.course.CourseRoom;
import io.faultline.kernel.SimTime;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.planning.environment.EnvironmentOptions;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.environment.Tiers;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.whatif.WhatIfTopic;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.testing.Interleaving;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.sandbox.Prepared;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.security.access.AccessDeniedException;

/// The first server can be held up after a statement while the second one acts.
@Tag("database")
class WorkshopsOnTwoServersTest {

    private final AccountRoom accounts = new AccountRoom();
    private final Interleaving race = new Interleaving(accounts.database.source());
    private final CourseRoom room = new CourseRoom(LabLibrary.shipped(), accounts).started();
    private final Workbench workbench = room.bench.workbench;
    private final WorkshopServicesFixture first =
            new WorkshopServicesFixture(new AccountRoom(new Database(race.source())), workbench);
    private final WorkshopServicesFixture second = new WorkshopServicesFixture(accounts, workbench);
    private final WorkshopId id = first.facilitation.create("Data center");

    @AfterEach
    void signOut() {
        accounts.actAsNobody();
    }

    @Test
    void changesToOneWorkshopTakeTurns() {
        String link = first.invitation(id);
        var namesake = race.after(
                "from workshop_participant", () -> second.participation.join(link, "ann", BrowserToken.create()));
        first.participation.join(link, "Ann", BrowserToken.create());
        assertThatThrownBy(namesake::join).hasMessageContaining("already joined");

        var decision = race.after(
                "from workshop_decision",
                () -> assertThat(second.decide(id, 1, "Second")).isEqualTo(2));
        assertThat(first.decide(id, 1, "First")).isOne();
        decision.join();

        assertThat(second.workshops.inputs(id, BrowserToken.NONE).revision()).isOne();
        var outdated = race.after("revision = revision + 1", () -> second.decide(id, 1, "Outdated"));
        first.facilitation.editScenario(id, scenario -> scenario.with("hosts", "5"));
        assertThatThrownBy(outdated::join).hasMessageContaining("have changed");
        assertThat(second.workshops.inputs(id, BrowserToken.NONE).revision())
                .as("without a notification")
                .isEqualTo(2);

        var late = race.after(
                "delete from workshop where", () -> second.participation.join(link, "Bo", BrowserToken.create()));
        first.facilitation.delete(id);
        assertThatThrownBy(late::join).hasCauseInstanceOf(AccessDeniedException.class);
    }

    @Test
    void theWhatIfPageIsReadOnAnotherServerAndDeletedWithTheInventory() {
        var page = new WhatIfSelection(WhatIfTopic.QUORUM, "BACKUP", WhatIfValues.parse("fail=HV02%2Blink&fail=HV01"));
        first.facilitation.importInventory(id, TestInventories.cluster(2, 4));
        first.facilitation.select(id, selection -> selection.withWhatIf(Optional.of(page)));
        var tooLong = page.withValues(WhatIfValues.parse("nodes=" + "1".repeat(WhatIfSelection.LONGEST_TEXT)));
        assertThatThrownBy(() -> first.facilitation.select(id, selection -> selection.withWhatIf(Optional.of(tooLong))))
                .isInstanceOf(WorkshopRefusedException.class);

        Workshop seen = second.workshops.find(id, BrowserToken.NONE).orElseThrow();
        assertThat(seen.selection().whatIf()).contains(page);
        assertThat(seen.revision()).isEqualTo(2);

        first.facilitation.deleteInventory(id);
        assertThat(second.workshops.find(id, BrowserToken.NONE).orElseThrow().selection())
                .isEqualTo(WorkshopSelection.DEFAULT);
    }

    @Test
    void theLastWorkshopOfAGuestIsCreatedOnce() {
        accounts.actAs(accounts.guests.create());
        for (int i = 1; i < Facilitation.MAX_GUEST_WORKSHOPS; i++) {
            first.facilitation.create("Workshop " + i);
        }

        var other = race.after("as participants", () -> second.facilitation.create("One more"));
        first.facilitation.create("The last");

        assertThatThrownBy(other::join).hasCauseInstanceOf(GuestLimitException.class);
    }

    @Test
    void aSlowReaderDoesNotSeeThePositionsOfTheNextRound() {
        BrowserToken ann = first.join(id, "Ann");
        first.facilitation.reveal(id);

        var nextRound = race.after("selected_design, selected_failure", () -> {
            second.facilitation.startNewRound(id);
            second.participation.takePosition(id, ann, 1, "Replica", "", "Hidden");
        });
        Workshop seen = first.workshops.find(id, BrowserToken.NONE).orElseThrow();

        nextRound.join();
        assertThat(seen.participants().getFirst().hasPosition()).isTrue();
        assertThat(seen.participants().getFirst().position()).isEmpty();
    }

    @Test
    void noSandboxOutlivesTheInventory() {
        var prepared = new Prepared("Current", "hosts: [HV01]", List.of(), SimTime.ZERO);
        first.facilitation.importInventory(id, TestInventories.cluster(2, 4));
        var deletion = race.after("selected_design, selected_failure", () -> second.facilitation.deleteInventory(id));
        assertThatThrownBy(first.facilitation.openSandbox(id, 2, prepared)::join)
                .hasMessageContaining("inventory was deleted");
        deletion.join();

        first.facilitation.importInventory(id, TestInventories.cluster(2, 4));
        var opening = race.after(
                "from workshop_sandbox",
                () -> second.facilitation.openSandbox(id, 4, prepared).join());
        first.facilitation.delete(id);
        opening.join();

        assertThat(accounts.database.sql().sql("select id from attempt").query().listOfRows())
                .isEmpty();
    }

    @Test
    void textThatPostgresqlCannotStoreIsCleanedOrRefused() {
        Facilitation facilitation = first.facilitation;
        String cluster = "c".repeat(500);
        facilitation.importInventory(
                id,
                TestInventories.of(
                        List.of(TestInventories.host("h\0", cluster, 64)),
                        List.of(TestInventories.vm("v\0", "h\0", 4))));
        facilitation.setOptions(id, new EnvironmentOptions(cluster, false));
        facilitation.rename(id, "a\0b");
        facilitation.addAction(id, "a\0b", "c\0d", Optional.empty());
        first.participation.takePosition(id, first.join(id, "A\0n"), 1, "a\0b", "", "c\0d");
        first.decide(id, 3, "a\0b");

        assertThat(second.workshops.find(id, BrowserToken.NONE).orElseThrow().title())
                .isEqualTo("a b");
        assertThat(second.workshops.inputs(id, BrowserToken.NONE).environment()).isPresent();
        assertThat(second.participation.findInvitation("a\0b")).isEmpty();
        List<Runnable> refused = List.of(
                () -> facilitation.setOptions(id, new EnvironmentOptions("a\0b", false)),
                () -> facilitation.inject(id, Optional.of(new SingleFailure(SingleFailure.Kind.HOST, "a\0b"))),
                () -> facilitation.addAction(id, "Order disks", "Bo", Optional.of(LocalDate.MAX.minusDays(1))));
        refused.forEach(call -> assertThatThrownBy(call::run).isInstanceOf(WorkshopRefusedException.class));
        assertThat(catchThrowable(() -> facilitation.editScenario(
                        id, scenario -> Tiers.save(scenario, "", "a\0b", List.of(), Answer.unknown()))))
                .satisfiesAnyOf(
                        thrown -> assertThat(thrown).isNull(),
                        thrown -> assertThat(thrown).isInstanceOf(WorkshopRefusedException.class));
    }
}
