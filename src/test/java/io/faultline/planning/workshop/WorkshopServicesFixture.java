package io.faultline.planning.workshop;

import io.faultline.account.AccountRoom;
import io.faultline.advisor.Scenario;
import io.faultline.coordination.ChangeFeed;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.planning.report.DecisionNotes;
import io.faultline.planning.report.Report;
import io.faultline.planning.report.TestReports;
import io.faultline.planning.result.DesignResult;
import io.faultline.testing.SharedAssessments;
import io.faultline.workbench.BenchRoom;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.library.Advisors;
import java.util.List;
import java.util.Optional;

/// The workshop services on the database of a course fixture.
public final class WorkshopServicesFixture {

    public final WorkshopChanges changes;
    public final Workshops workshops;
    public final Facilitation facilitation;
    public final Participation participation;
    public final RunbookRehearsals rehearsals;

    public WorkshopServicesFixture(AccountRoom accounts) {
        this(accounts, new BenchRoom(accounts, new WorkshopsTest.SeesEveryone(), LabLibrary.shipped()).workbench);
    }

    public WorkshopServicesFixture(AccountRoom accounts, Workbench workbench) {
        this(accounts, workbench, ChangeFeed.NONE);
    }

    WorkshopServicesFixture(AccountRoom accounts, Workbench workbench, ChangeFeed feed) {
        var advisors = new Advisors(Optional.empty(), Runnable::run, accounts.clock);
        changes = new WorkshopChanges(feed);
        var store = new WorkshopStore(
                accounts.database.sql(),
                accounts.database.transactions(),
                changes,
                feed,
                accounts.clock,
                workbench,
                advisors,
                new ServerPolicy(Optional.empty(), advisors, workbench));
        workshops = new Workshops(store, accounts.current);
        facilitation = new Facilitation(store, accounts.current, workbench, Optional.empty());
        participation = new Participation(store);
        rehearsals = new RunbookRehearsals(accounts.database.sql(), facilitation, workbench, workshops, store);
    }

    public String invitation(WorkshopId id) {
        return workshops.find(id, BrowserToken.NONE).orElseThrow().invitation().orElseThrow();
    }

    /// Joins with a new browser. The caller is the facilitator.
    public BrowserToken join(WorkshopId id, String name) {
        BrowserToken browser = BrowserToken.create();
        participation.join(invitation(id), name, browser);
        return browser;
    }

    /// Freezes the record of the first design for a small scenario.
    public int decide(WorkshopId id, int revision, String reason) {
        var notes = new DecisionNotes("Plan", Optional.empty(), "", reason, "", Optional.empty(), List.of(), List.of());
        Report report = TestReports.write(
                Sample.SCENARIO, Sample.DESIGNS, 0, Optional.empty(), List.of(), Optional.empty(), notes);
        return facilitation.decide(id, revision, "Failover Clustering", DecisionNotes.NONE, _ -> report);
    }

    private static final class Sample {
        static final Scenario SCENARIO =
                Scenario.of("sample", "format: faultline/scenario/1\nneeds: { unplannedHostFailure: yes }");
        static final List<DesignResult> DESIGNS = SharedAssessments.of(SCENARIO).allDesigns();
    }
}
