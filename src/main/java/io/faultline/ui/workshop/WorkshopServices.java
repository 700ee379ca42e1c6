package io.faultline.ui.workshop;

import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.spring.annotation.SpringComponent;
import io.faultline.account.person.Person;
import io.faultline.planning.workshop.Facilitation;
import io.faultline.planning.workshop.Participation;
import io.faultline.planning.workshop.RunbookRehearsals;
import io.faultline.planning.workshop.SandboxDesigns;
import io.faultline.planning.workshop.ServerPolicy;
import io.faultline.planning.workshop.WorkshopChanges;
import io.faultline.planning.workshop.Workshops;
import io.faultline.planning.workshop.analysis.DesignCalculator;
import io.faultline.planning.workshop.analysis.FailureSweeps;
import io.faultline.planning.workshop.analysis.RunbookSimulations;
import io.faultline.planning.workshop.analysis.ScenarioAnalyses;
import io.faultline.planning.workshop.link.Asking;
import io.faultline.ui.advisor.simulation.RunPlayer;
import io.faultline.ui.shell.Visitor;
import io.faultline.ui.shell.signin.GuestEntry;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.library.Advisors;
import io.faultline.workbench.library.Labs;
import java.time.InstantSource;

/// The application services that workshop pages use.
@SpringComponent
public record WorkshopServices(
        Workshops workshops,
        Facilitation facilitation,
        Participation participation,
        RunbookRehearsals rehearsals,
        SandboxDesigns designs,
        RunbookSimulations runbooks,
        WorkshopChanges changes,
        Advisors advisors,
        ServerPolicy policy,
        ScenarioAnalyses analyses,
        FailureSweeps sweeps,

        Workbench workbench,
        Labs labs,
        Visitor visitor,
        GuestEntry guests,
        InstantSource clock) {

    public WorkshopServices {
        changes.onInventoryDeleted(deleted -> {
            deleted.ifPresent(sweeps::forget);
            sweeps.forgetInventories();
            analyses.forgetInventories();
            runbooks.forgetInventories();
        });
    }

    public DesignCalculator calculator() {
        return new DesignCalculator(advisors.current(), analyses);
    }

    /// Returns whether the advisor at an address does without the server's policy, because a lab has linked to it or
    /// the visitor is working on a scenario assignment.
    public boolean isForLab(QueryParameters query) {
        return query.getParameters().containsKey(Asking.LAB)
                || visitor.person()
                        .map(Person::id)
                        .filter(policy::isSuspendedFor)
                        .isPresent();
    }

    public RunPlayer player() {
        return new RunPlayer(workbench, visitor);
    }
}
