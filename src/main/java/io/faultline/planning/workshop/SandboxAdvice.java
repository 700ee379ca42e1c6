package io.faultline.planning.workshop;

import io.faultline.account.CurrentPerson;
import io.faultline.account.access.ForSignedIn;
import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Told;
import io.faultline.planning.environment.EnvironmentOptions;
import io.faultline.planning.environment.InventoryClusters;
import io.faultline.planning.inventory.Inventory;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.AttemptId;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Service;

/// Connects a sandbox with the advisor: the standard that its cluster is held to, and the workshop that plans for it.
@Service
public class SandboxAdvice {
    private static final String TITLE_SUFFIX = " (sandbox)";

    private final Workbench workbench;
    private final Workshops workshops;
    private final Facilitation facilitation;
    private final ServerPolicy policy;
    private final CurrentPerson current;
    private final InstantSource clock;

    SandboxAdvice(
            Workbench workbench,
            Workshops workshops,
            Facilitation facilitation,
            ServerPolicy policy,
            CurrentPerson current,
            InstantSource clock) {
        this.workbench = workbench;
        this.workshops = workshops;
        this.facilitation = facilitation;
        this.policy = policy;
        this.current = current;
        this.clock = clock;
    }

    /// Returns a sandbox's requirements as of today, under the server's policy if that applies to the caller.
    @ForSignedIn
    public Scenario requirements(Scenario own) {
        return policy.find()
                .filter(_ -> !policy.isSuspendedFor(current.require().id()))
                .map(standard -> standard.applyTo(own))
                .orElse(own)
                .withDefaultDate(LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC));
    }

    /// Imports a sandbox into a workshop of the caller. It reuses the workshop of an earlier call, unless that was
    /// renamed or has another inventory since.
    ///
    /// @param cluster the name of the cluster to select; empty for the standalone hosts
    /// @param need a requirement to select in addition
    /// @throws WorkshopRefusedException if the caller may have no further workshop
    @ForSignedIn
    public WorkshopId openInAdvisor(
            AttemptId sandbox, String title, Inventory exported, String cluster, Optional<Need> need) {
        List<String> origin =
                List.of("Sandbox " + workbench.storedTries(sandbox).first());
        String name = title.substring(0, Math.min(title.length(), Facilitation.LONGEST_TITLE - TITLE_SUFFIX.length()))
                        .strip()
                + TITLE_SUFFIX;
        WorkshopId id = workshops.list(BrowserToken.NONE).stream()
                .filter(workshop -> workshop.facilitating() && workshop.title().equals(name))
                .map(Workshop.Summary::id)
                .filter(earlier -> workshops
                        .inputs(earlier, BrowserToken.NONE)
                        .inventory()
                        .filter(stored -> stored.files().equals(origin))
                        .isPresent())
                .findFirst()
                .orElseGet(() -> facilitation.create(name));
        facilitation.importInventory(
                id,
                new Inventory(
                        exported.source(),
                        exported.clusters(),
                        exported.hosts(),
                        exported.vms(),
                        exported.volumes(),
                        exported.notes(),
                        origin,
                        null));
        // Selecting the same cluster again would reset its second site and its other options.
        String selected = cluster.isEmpty() ? InventoryClusters.UNNAMED : cluster;
        if (!workshops.inputs(id, BrowserToken.NONE).cluster().equals(selected)) {
            facilitation.setOptions(id, new EnvironmentOptions(selected, false, ""));
        }
        need.ifPresent(wanted -> facilitation.editScenario(id, scenario -> {
            Map<Need, Demand> demands = new HashMap<>(scenario.demands());
            demands.merge(
                    wanted,
                    Demand.of(wanted, Told.YES),
                    (stated, added) -> stated.wanted() == Told.YES ? stated : added);
            return scenario.withDemands(demands);
        }));
        return id;
    }
}
