package io.faultline.planning.workshop;

import static io.faultline.planning.workshop.WorkshopRefusedException.requireText;
import static io.faultline.planning.workshop.WorkshopValidation.refuseAt;
import static io.faultline.planning.workshop.WorkshopValidation.requireStorable;
import static io.faultline.planning.workshop.WorkshopValidation.validate;

import io.faultline.account.CurrentPerson;
import io.faultline.account.access.ForSignedIn;
import io.faultline.account.access.GuestLimitException;
import io.faultline.account.person.Person;
import io.faultline.advisor.Demand;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Told;
import io.faultline.advisor.format.ScenarioText;
import io.faultline.coordination.gate.WorkFutures;
import io.faultline.planning.environment.EnvironmentOptions;
import io.faultline.planning.environment.Tiers;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryJson;
import io.faultline.planning.report.DecisionNotes;
import io.faultline.planning.report.Report;
import io.faultline.planning.report.ReportJson;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.workshop.Workshop.FrozenDecision;
import io.faultline.planning.workshop.Workshop.InjectedFailure;
import io.faultline.planning.workshop.WorkshopRepository.Header;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.sandbox.Prepared;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.springframework.security.concurrent.DelegatingSecurityContextExecutor;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.stereotype.Service;

/// What the facilitator of a workshop does. Every method refuses other callers as if the workshop did not exist,
/// and throws a [WorkshopRefusedException] for a change that cannot be made.
@Service
public class Facilitation {

    public static final int LONGEST_TITLE = 100;
    public static final int LONGEST_ACTION = 500;

    static final int MAX_WORKSHOPS = 500;
    static final int MAX_GUEST_WORKSHOPS = 10;
    static final int MAX_ACTIONS = 200;
    static final int MAX_DECISIONS = 100;
    static final int MAX_TIER_RULES = 200;

    private static final int LONGEST_CLUSTER_NAME = 2_000;
    private static final int LONGEST_COMPONENT = 200;
    private static final int LONGEST_DESIGN = 2_000;
    private static final int LAST_YEAR = 9_999;

    private final WorkshopStore store;
    private final CurrentPerson current;
    private final Workbench workbench;
    private final SecurityContextHolderStrategy contexts;

    Facilitation(
            WorkshopStore store,
            CurrentPerson current,
            Workbench workbench,
            Optional<SecurityContextHolderStrategy> contexts) {
        this.store = store;
        this.current = current;
        this.workbench = workbench;
        this.contexts = contexts.orElseGet(SecurityContextHolder::getContextHolderStrategy);
    }

    /// Creates a workshop that asks for live migration and failover, with an open invitation.
    @ForSignedIn
    public WorkshopId create(String title) {
        store.requireAdvisor();
        Person owner = current.require();
        return store.inTransaction(() -> create(owner, title));
    }

    /// Creates a workshop from the Advisor's entries. If no requirement was answered, it gets defaults.
    @ForSignedIn
    public WorkshopId create(String title, Scenario scenario, WorkshopSelection selection) {
        boolean unanswered =
                scenario.together().demands().values().stream().allMatch(demand -> demand.wanted() == Told.UNKNOWN);
        return store.inTransaction(() -> {
            WorkshopId id = create(title);
            editScenario(id, initial -> unanswered ? scenario.withDemands(initial.demands()) : scenario);
            select(id, _ -> selection);
            return id;
        });
    }

    private WorkshopId create(Person owner, String title) {
        store.workshops().lockOwner(owner.id());
        int owned = store.workshops().list(Optional.of(owner.id()), "").size();
        if (owner.isGuest() && owned >= MAX_GUEST_WORKSHOPS) {
            throw new GuestLimitException(MAX_GUEST_WORKSHOPS, "workshops");
        }
        refuseAt(owned, MAX_WORKSHOPS, "workshops per person");
        Map<Need, Demand> demands = new EnumMap<>(Need.class);
        List.of(Need.PLANNED_HOST_MAINTENANCE, Need.UNPLANNED_HOST_FAILURE)
                .forEach(need -> demands.put(need, Demand.of(need, Told.YES)));
        return store.workshops()
                .add(
                        owner.id(),
                        requireText(title, "the workshop name", LONGEST_TITLE),
                        ScenarioText.of(new Scenario("", demands, Holdings.NEW, List.of())),
                        BrowserToken.randomText(),
                        store.now());
    }

    @ForSignedIn
    public void rename(WorkshopId id, String title) {
        change(id, _ -> store.workshops().rename(id, requireText(title, "the workshop name", LONGEST_TITLE)));
    }

    /// Stores the inventory in place of an earlier one, and keeps what [InventoryReplacement] describes.
    @ForSignedIn
    public void importInventory(WorkshopId id, Inventory inventory) {
        change(id, _ -> replace(id, inventory));
    }

    /// Does the same, unless the workshop has changed since the revision that the facilitator compared it with.
    @ForSignedIn
    public void importInventory(WorkshopId id, Inventory inventory, int revision) {
        change(id, workshop -> {
            if (workshop.revision() != revision) {
                throw new WorkshopRefusedException("The workshop has changed. Check the differences again.");
            }
            replace(id, inventory);
        });
    }

    private void replace(WorkshopId id, Inventory inventory) {
        save(
                id,
                new InventoryReplacement(store.lockedInputs(id), inventory)
                        .after()
                        .answers());
        store.workshops().saveInventory(id, StoredText.pack(InventoryJson.write(inventory)));
    }

    /// Selects a cluster with its own answers, and sets its options.
    @ForSignedIn
    public void setOptions(WorkshopId id, EnvironmentOptions options) {
        requireStorable("The cluster name", options.cluster(), LONGEST_CLUSTER_NAME);
        requireStorable("The second site", options.secondSite(), LONGEST_CLUSTER_NAME);
        edit(id, _ -> store.lockedInputs(id).answersWith(options));
    }

    /// Applies an edit to the scenario of the selected cluster as it is stored now, so that edits from two windows
    /// do not undo each other.
    @ForSignedIn
    public void editScenario(WorkshopId id, UnaryOperator<Scenario> edit) {
        edit(id, answers -> answers.withScenario(edit.apply(answers.given())));
    }

    /// Assigns the matching VMs to a tier, and keeps the rule for later imports.
    @ForSignedIn
    public void addTierRule(WorkshopId id, TierRule rule) {
        requireStorable("The filter", rule.filter(), TierRule.LONGEST_FILTER);
        edit(id, answers -> {
            refuseAt(answers.tierRules().size(), MAX_TIER_RULES, "tier rules per workshop");
            WorkshopInputs inputs = store.lockedInputs(id);
            inputs.requireCluster(rule.cluster());
            return answers.withTierRule(rule, inputs.vms());
        });
    }

    /// Removes a rule. The VMs that it has assigned stay in their tier.
    @ForSignedIn
    public void removeTierRule(WorkshopId id, TierRule rule) {
        edit(id, answers -> answers.withoutTierRule(rule));
    }

    private void edit(WorkshopId id, UnaryOperator<WorkshopAnswers> edit) {
        change(id, _ -> {
            WorkshopAnswers stored = store.answers().find(id).orElseThrow().answers();
            WorkshopAnswers edited = edit.apply(stored);
            if (!edited.revisionContent().equals(stored.revisionContent())) {
                save(id, edited);
            } else if (!edited.equals(stored)) {
                validate(edited.given());
                store.answers().saveWithinRevision(id, edited.given());
            }
        });
    }

    private void save(WorkshopId id, WorkshopAnswers answers) {
        validate(answers.given());
        store.answers().save(id, answers);
    }

    /// Deletes the inventory and everything that holds a part of it: names in the answers, records and sandboxes.
    @ForSignedIn
    public void deleteInventory(WorkshopId id) {
        deleteWithSandboxes(id, () -> {
            store.workshops().deleteInventory(id);
            Scenario given = store.answers().find(id).orElseThrow().answers().given();
            save(
                    id,
                    WorkshopAnswers.of(
                            Tiers.unassignAll(given).withOutOfScope(List.of()).forCluster("")));
            store.workshops().setFailure(id, Optional.empty());
            store.workshops().setSelection(id, WorkshopSelection.DEFAULT);
        });
    }

    @ForSignedIn
    public void delete(WorkshopId id) {
        deleteWithSandboxes(id, () -> store.workshops().delete(id));
    }

    /// The sandboxes go first, so that a crash leaves none behind. Those that were opened meanwhile follow.
    private void deleteWithSandboxes(WorkshopId id, Runnable deletion) {
        workbench.deleteSandboxes(sandboxes(id));
        var openedMeanwhile = new ArrayList<AttemptId>();
        change(id, _ -> {
            openedMeanwhile.addAll(store.workshops().sandboxes(id));
            deletion.run();
        });
        store.forget(id);
        if (!openedMeanwhile.isEmpty()) {
            workbench.deleteSandboxes(openedMeanwhile);
        }
    }

    /// Returns the sandboxes that were opened from the workshop.
    @ForSignedIn
    public List<AttemptId> sandboxes(WorkshopId id) {
        store.requireAdvisor();
        requireOwner(store.workshops().find(id).orElseThrow(WorkshopStore::noAccess));
        return store.workshops().sandboxes(id);
    }

    /// Opens a sandbox that is deleted with the inventory.
    ///
    /// @param revision that of the inputs from which it was prepared
    @ForSignedIn
    public CompletableFuture<AttemptId> openSandbox(WorkshopId id, int revision, Prepared prepared) {
        store.requireAdvisor();
        requireOwner(store.workshops().find(id).orElseThrow(WorkshopStore::noAccess));
        var asFacilitator = new DelegatingSecurityContextExecutor(Runnable::run, contexts.getContext());
        asFacilitator.setSecurityContextHolderStrategy(contexts);
        var opened = workbench.openLarge(prepared);
        return WorkFutures.cancelling(
                opened, opened.thenApplyAsync(sandbox -> attach(id, revision, sandbox), asFacilitator));
    }

    /// Opening can take a minute, in which another window may delete the inventory.
    private AttemptId attach(WorkshopId id, int revision, AttemptId sandbox) {
        boolean attached = store.inTransaction(() -> {
            store.workshops().touch(id, store.now());
            boolean exists = store.workshops().hasInventory(id)
                    || store.workshops()
                            .find(id)
                            .filter(workshop -> workshop.revision() == revision)
                            .isPresent();
            if (exists) {
                store.workshops().addSandbox(id, sandbox);
            }
            return exists;
        });
        if (!attached) {
            workbench.deleteSandboxes(List.of(sandbox));
            throw ProblemException.of(
                    Problem.at("the sandbox", 0, "", "The workshop has changed, or its inventory was deleted."));
        }
        return sandbox;
    }

    /// Creates a new invitation link. The previous one stops working, and those who have joined stay.
    @ForSignedIn
    public void renewInvitation(WorkshopId id) {
        change(id, _ -> store.workshops().setInvitation(id, Optional.of(BrowserToken.randomText())));
    }

    /// Ends the access of all participants and closes the invitation. Their positions stay.
    @ForSignedIn
    public void revokeAccess(WorkshopId id) {
        change(id, _ -> {
            store.workshops().setInvitation(id, Optional.empty());
            store.participants().revokeAll(id);
        });
    }

    /// Removes a participant with their position, and replaces the link with which they could join again.
    @ForSignedIn
    public void removeParticipant(WorkshopId id, long participant) {
        change(id, workshop -> {
            store.participants().delete(id, participant);
            store.workshops().setInvitation(id, workshop.invitation().map(_ -> BrowserToken.randomText()));
        });
    }

    @ForSignedIn
    public void reveal(WorkshopId id) {
        change(id, _ -> store.workshops().setRevealed(id, true));
    }

    /// Deletes all positions, and hides the next ones again.
    @ForSignedIn
    public void startNewRound(WorkshopId id) {
        change(id, _ -> {
            store.participants().clearPositions(id);
            store.workshops().setRevealed(id, false);
        });
    }

    /// Changes the selected design, failure or what-if page, which participants follow. It starts no new revision.
    @ForSignedIn
    public void select(WorkshopId id, UnaryOperator<WorkshopSelection> edit) {
        change(id, workshop -> {
            WorkshopSelection selection = edit.apply(workshop.selection());
            requireStorable("The design", selection.design(), LONGEST_DESIGN);
            requireStorable("The failure", selection.failure(), WorkshopSelection.LONGEST_FAILURE);
            requireStorable("The what-if page", selection.whatIfText(), WhatIfSelection.LONGEST_TEXT);
            store.workshops().setSelection(id, selection);
        });
    }

    /// Shows a failure to everyone; empty ends it.
    @ForSignedIn
    public void inject(WorkshopId id, Optional<SingleFailure> failure) {
        failure.ifPresent(one -> requireStorable("The name of the component", one.component(), LONGEST_COMPONENT));
        change(id, _ -> store.workshops().setFailure(id, failure.map(one -> new InjectedFailure(one, store.now()))));
    }

    @ForSignedIn
    public void addAction(WorkshopId id, String text, String owner, Optional<LocalDate> due) {
        if (due.filter(day -> day.getYear() < 1 || day.getYear() > LAST_YEAR).isPresent()) {
            throw new WorkshopRefusedException("Enter a due date with a four-digit year.");
        }
        change(id, _ -> {
            refuseAt(store.workshops().actions(id).size(), MAX_ACTIONS, "actions per workshop");
            store.workshops()
                    .addAction(
                            id,
                            requireText(text, "the action", LONGEST_ACTION),
                            requireText(owner, "the owner", Participation.LONGEST_NAME),
                            due);
        });
    }

    @ForSignedIn
    public void deleteAction(WorkshopId id, long action) {
        change(id, _ -> store.workshops().deleteAction(id, action));
    }

    /// Freezes a record as the next version, which nothing changes afterwards.
    ///
    /// @param revision the one from which the record was written
    /// @param report   writes the record for the version that it gets
    /// @return the version
    @ForSignedIn
    public int decide(WorkshopId id, int revision, String design, DecisionNotes notes, IntFunction<Report> report) {
        requireStorable("The name of the design", design, LONGEST_DESIGN);
        var version = new AtomicInteger();
        change(id, workshop -> {
            if (workshop.revision() != revision) {
                throw new WorkshopRefusedException(
                        "The environment or the requirements have changed. Check the designs, and record again.");
            }
            int frozen = store.workshops().decisions(id).size();
            refuseAt(frozen, MAX_DECISIONS, "decisions per workshop");
            version.set(frozen + 1);
            String content = StoredText.pack(ReportJson.write(report.apply(frozen + 1), notes));
            store.workshops().addDecision(id, new FrozenDecision(frozen + 1, revision, design, store.now()), content);
        });
        return version.get();
    }

    private void change(WorkshopId id, Consumer<Header> work) {
        store.change(id, workshop -> {
            requireOwner(workshop);
            work.accept(workshop);
        });
    }

    private void requireOwner(Header workshop) {
        if (!workshop.owner().equals(current.require().id())) {
            throw WorkshopStore.noAccess();
        }
    }
}
