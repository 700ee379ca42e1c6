package io.faultline.planning.workshop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.faultline.account.AccountRoom;
import io.faultline.account.Admission;
import io.faultline.account.access.GuestLimitException;
import io.faultline.account.access.Oversight;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.advisor.Answer;
import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.RuleExemption;
import io.faultline.advisor.Told;
import io.faultline.advisor.Workload;
import io.faultline.course.store.GuestTables;
import io.faultline.kernel.SimTime;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.environment.TierMatcher;
import io.faultline.planning.environment.Tiers;
import io.faultline.planning.report.Report;
import io.faultline.planning.report.ReportJson;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.runbook.ProcedureParameter;
import io.faultline.planning.runbook.ProcedurePlan;
import io.faultline.planning.runbook.Runbook;
import io.faultline.planning.runbook.RunbookProcedure;
import io.faultline.planning.runbook.RunbookStep;
import io.faultline.planning.runbook.rehearse.ProcedureRecording;
import io.faultline.planning.workshop.Workshop.Participant;
import io.faultline.planning.workshop.Workshop.Position;
import io.faultline.workbench.BenchRoom;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.sandbox.Prepared;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.security.access.AccessDeniedException;

@Tag("database")
class WorkshopsTest {

    private final AccountRoom accounts = new AccountRoom();
    private final BenchRoom bench = new BenchRoom(accounts, new SeesEveryone(), LabLibrary.shipped());
    private final Admission facilitator = becomeGuest();
    private final WorkshopServicesFixture services = new WorkshopServicesFixture(accounts, bench.workbench);
    private final Facilitation facilitation = services.facilitation;
    private final WorkshopId id = facilitation.create("Data center");
    private final BrowserToken ann = services.join(id, "Ann");
    private final BrowserToken bo = services.join(id, "Bo");

    @AfterEach
    void signOut() {
        accounts.actAsNobody();
    }

    @Test
    void anExceptionExpiresWithoutAnEdit() {
        var today = services.workshops.inputs(id, ann).scenario().assessmentDate();
        facilitation.editScenario(id, given -> given.withExemptions(List.of(new RuleExemption("FC-040", "", today))));
        assertThat(services.workshops.inputs(id, ann).scenario().off()).containsExactly("FC-040");

        accounts.clock.pass(Duration.ofDays(2));

        assertThat(services.workshops.inputs(id, ann).scenario().off()).isEmpty();
        assertThat(services.workshops.inputs(id, ann).given().assessmentDate()).isEmpty();
    }

    @Test
    void positionsAreHiddenFromEveryoneElseUntilRevealed() {
        services.participation.takePosition(id, ann, 1, "Replica", "", "Two sites");

        assertThat(reasons(BrowserToken.NONE)).as("the facilitator").isEmpty();
        accounts.actAsNobody();
        assertThat(reasons(ann)).containsExactly("Two sites");
        assertThat(reasons(bo)).isEmpty();
        assertThat(read(bo).participants()).extracting(Participant::hasPosition).containsExactly(true, false);

        accounts.actAs(facilitator);
        facilitation.reveal(id);
        assertThat(reasons(bo)).containsExactly("Two sites");
        facilitation.startNewRound(id);
        assertThat(reasons(ann)).isEmpty();
        assertThat(read(ann).revealed()).isFalse();
    }

    @Test
    void nobodyTakesOverAnotherPersonsNameOrPosition() {
        services.participation.takePosition(id, ann, 1, "Replica", "", "Mine");

        assertThatThrownBy(() -> services.join(id, " ANN ")).hasMessageContaining("already joined");
        assertThatThrownBy(() -> services.participation.takePosition(id, BrowserToken.NONE, 1, "Other", "", "Not mine"))
                .isInstanceOf(AccessDeniedException.class);
        services.participation.takePosition(id, bo, 1, "Other", "", "Bo's");

        assertThat(reasons(ann)).containsExactly("Mine");
    }

    @Test
    void neitherAStrangerNorAnInstructorHasAccess() {
        facilitation.importInventory(id, TestInventories.cluster(2, 4));
        services.decide(id, 2, "Because");
        accounts.instructor("teacher");

        assertThat(services.workshops.find(id, BrowserToken.create())).isEmpty();
        assertThat(services.workshops.report(id, 1, BrowserToken.NONE)).isEmpty();
        assertThat(services.workshops.list(BrowserToken.NONE)).isEmpty();
        assertThat(read(ann).invitation()).isEmpty();
        List<Runnable> refused = List.of(
                () -> services.workshops.inputs(id, BrowserToken.NONE),
                () -> facilitation.reveal(id),
                () -> facilitation.editScenario(id, scenario -> scenario),
                () -> facilitation.renewInvitation(id),
                () -> facilitation.deleteInventory(id),
                () -> facilitation.delete(id));
        refused.forEach(call -> assertThatThrownBy(call::run).isInstanceOf(AccessDeniedException.class));
    }

    @Test
    void revokingEndsAccessAndTheLinkButKeepsPositions() {
        services.participation.takePosition(id, ann, 1, "Replica", "", "Kept");
        String link = services.invitation(id);

        facilitation.revokeAccess(id);
        facilitation.reveal(id);

        assertThat(reasons(BrowserToken.NONE)).containsExactly("Kept");
        accounts.actAsNobody();
        assertThat(services.workshops.find(id, ann)).isEmpty();
        assertThatThrownBy(() -> services.participation.join(link, "Cy", ann)).hasMessageContaining("no longer valid");
    }

    @Test
    void removingOneParticipantReplacesTheLinkAndKeepsTheOthers() {
        String link = services.invitation(id);

        facilitation.removeParticipant(id, read(ann).self().orElseThrow().id());

        assertThat(services.invitation(id)).isNotEqualTo(link);
        accounts.actAsNobody();
        assertThat(services.workshops.list(ann)).isEmpty();
        assertThat(services.workshops.list(bo))
                .extracting(Workshop.Summary::title)
                .containsExactly("Data center");
    }

    @Test
    void aDecisionStaysAsItWasFrozenAndAnOutdatedOneIsRefused() {
        assertThat(services.decide(id, 1, "First")).isOne();
        Report frozen = services.workshops.report(id, 1, ann).orElseThrow();

        facilitation.editScenario(id, scenario -> scenario.with("hosts", "5"));

        assertThatThrownBy(() -> services.decide(id, 1, "Stale")).hasMessageContaining("have changed");
        assertThat(services.decide(id, 2, "Second")).isEqualTo(2);
        assertThat(services.workshops.report(id, 1, ann)).contains(frozen);
        assertThat(ReportJson.write(frozen)).contains("First");
    }

    @Test
    void tiersAndTheInventoryAreReadBackByANewServer() {
        facilitation.importInventory(id, TestInventories.cluster(3, 30));
        Demand rto = Demand.of(Need.SITE_DISASTER, Told.YES).withRto(Duration.ofHours(1));
        facilitation.editScenario(id, scenario -> Tiers.save(scenario, "", "Gold", List.of(rto), Answer.of(1L << 20)));
        facilitation.editScenario(id, scenario -> Tiers.assign(scenario, "Gold", List.of("SQL0", "App 1", "App 2")));
        facilitation.editScenario(id, scenario -> Tiers.assign(scenario, TierMatcher.OTHER_VMS, List.of("App 2")));
        facilitation.addAction(id, "Order disks", "Bo", Optional.empty());

        var restarted = new WorkshopServicesFixture(accounts, bench.workbench);

        assertThat(restarted.workshops.inputs(id, ann).scenario().workloads())
                .extracting(Workload::name, tier -> tier.vms().or(0))
                .containsExactly(tuple("Gold", 2), tuple("Other VMs", 28));
        assertThat(restarted
                        .workshops
                        .inputs(id, ann)
                        .scenario()
                        .workloads()
                        .getFirst()
                        .writes()
                        .optional())
                .contains(1L << 20);
        assertThat(restarted.workshops.find(id, ann)).contains(read(ann));
    }

    @Test
    void deletingTheInventoryDeletesEverythingThatNamesItsVms() {
        facilitation.importInventory(id, TestInventories.cluster(2, 4));
        facilitation.editScenario(
                id,
                scenario -> Tiers.assign(
                        Tiers.save(scenario, "", "Gold", List.of(), Answer.unknown()), "Gold", List.of("SQL0")));
        facilitation.inject(id, Optional.of(new SingleFailure(SingleFailure.Kind.HOST, "esx0")));
        String blueprint = TestInventories.blueprint(
                List.of(services.workshops.inputs(id, ann).environment().orElseThrow()));
        facilitation
                .openSandbox(id, 3, new Prepared("Current", blueprint, List.of(), SimTime.ZERO))
                .join();
        services.decide(id, 3, "Because");

        facilitation.deleteInventory(id);

        assertThat(services.workshops.inputs(id, ann).inventory()).isEmpty();
        for (String table : List.of("workshop_inventory", "workshop_decision", "attempt")) {
            assertThat(rows(table)).as(table).isEmpty();
        }
        assertThat(rows("workshop").toString()).contains("Gold").doesNotContain("SQL0", "esx0");
    }

    @Test
    void anAnswerThatCannotApplyIsReportedAndCanBeCorrected() {
        facilitation.importInventory(id, TestInventories.of(List.of(), List.of(TestInventories.vm("a", "", 4))));

        facilitation.editScenario(id, scenario -> scenario.with("hosts", "100").with("oneCluster", "yes"));
        assertThat(services.workshops.inputs(id, ann).problem()).contains("at most 64 nodes");

        facilitation.editScenario(id, scenario -> scenario.with("hosts", "10"));
        assertThat(services.workshops
                        .inputs(id, ann)
                        .environment()
                        .orElseThrow()
                        .hosts())
                .hasSize(10);
    }

    @Test
    void aGuestsWorkshopsAreLimitedAndMoveOnJoining() {
        Admission guest = becomeGuest();
        for (int i = 0; i < Facilitation.MAX_GUEST_WORKSHOPS; i++) {
            facilitation.create("Workshop " + i);
        }
        var guests = new GuestTables(accounts.database.sql());

        assertThatThrownBy(() -> facilitation.create("One more")).isInstanceOf(GuestLimitException.class);
        guests.transferWork(guest.person().id(), facilitator.person().id());
        accounts.actAs(facilitator);
        assertThat(services.workshops.list(BrowserToken.NONE)).hasSize(Facilitation.MAX_GUEST_WORKSHOPS + 1);
    }

    static final class SeesEveryone implements Oversight {
        @Override
        public boolean mayLookAt(Person instructor, PersonId learner) {
            return true;
        }

        @Override
        public Set<PersonId> seenBy(Person instructor, Collection<PersonId> people) {
            return Set.copyOf(people);
        }
    }

    private Admission becomeGuest() {
        Admission guest = accounts.guests.create();
        accounts.actAs(guest);
        return guest;
    }

    private Workshop read(BrowserToken browser) {
        return services.workshops.find(id, browser).orElseThrow();
    }

    private List<String> reasons(BrowserToken browser) {
        return read(browser).participants().stream()
                .flatMap(one -> one.position().stream())
                .map(Position::reason)
                .toList();
    }

    private List<Map<String, Object>> rows(String table) {
        return accounts.database.sql().sql("select * from " + table).query().listOfRows();
    }

    @Test
    void aRehearsalKeepsItsRunbookAndOnlyItsOwnerReadsIt() {
        var step = new RunbookStep(
                "1.1",
                "Start ‘SQL’",
                "HV01",
                "",
                "Get-VM",
                true,
                Optional.of(new RunbookStep.SimulatorEvent("A host fails.", "Invoke-Fault -PowerLoss HV01")),
                "It runs.",
                RunbookStep.Status.PASSED,
                "It ran.",
                Optional.of(Duration.ofMillis(1_500)),
                "");
        var procedures = List.of(new RunbookProcedure(
                "Failover",
                "",
                List.of(step),
                List.of(),
                List.of(),
                0,
                Optional.of(new ProcedureRecording(List.of(), SimTime.ZERO, List.of(), 0, List.of())),
                Optional.of(ProcedurePlan.Kind.SITE_FAILURE),
                Optional.of(new ProcedureParameter("Failover", "$hostName", "Host", List.of("HV01"), "HV01"))));
        var runbook = new Runbook("Plan", List.of(), "hosts: [HV01]", procedures);

        AttemptId rehearsal = services.rehearsals
                .open(id, new StoredRehearsal.Subject("", "", 1), runbook, procedures.getFirst())
                .join();
        AttemptId plain = facilitation
                .openSandbox(id, 1, new Prepared("Plain", "hosts: [HV01]", List.of(), SimTime.ZERO))
                .join();
        facilitation.editScenario(id, scenario -> scenario.with("hosts", "3"));

        assertThat(services.rehearsals.find(rehearsal).map(Runbook::procedures)).contains(procedures);
        assertThat(services.rehearsals.find(plain)).isEmpty();
        becomeGuest();
        assertThatThrownBy(() -> services.rehearsals.find(rehearsal)).isInstanceOf(AccessDeniedException.class);
        assertThatThrownBy(() -> services.rehearsals
                        .open(id, new StoredRehearsal.Subject("", "", 2), runbook, procedures.getFirst())
                        .join())
                .isInstanceOf(AccessDeniedException.class);
    }
}
