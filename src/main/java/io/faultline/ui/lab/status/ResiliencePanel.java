package io.faultline.ui.lab.status;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.fabric.state.FabricState;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.status.FabricInventory;
import io.faultline.planning.status.ResilienceRow;
import io.faultline.planning.status.ResilienceStatus;
import io.faultline.planning.status.ResilienceTopic;
import io.faultline.planning.status.ResilienceVerdict;
import io.faultline.planning.status.RunningCluster;
import io.faultline.planning.workshop.SandboxDesigns;
import io.faultline.planning.workshop.WorkshopId;
import io.faultline.ui.advisor.answer.Explained;
import io.faultline.ui.advisor.answer.StatusRows;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.lab.menus.Doer;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.ui.lab.words.Moments;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowStep;
import io.faultline.ui.workshop.flow.SegmentedControl;
import io.faultline.units.Plural;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.view.Aid;
import io.faultline.workbench.view.LearnerView;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Answers what a running cluster would survive now, and follows it as it changes. In a sandbox it also offers Show me,
/// fixes and the way to the advisor. A lab gets only the verdicts.
@StyleSheet("resilience.css")
public final class ResiliencePanel extends Section implements Pane {
    public static final String TITLE = "What would this cluster survive now?";

    private final Bench bench;
    private final Attempt attempt;
    private final StatusServices services;
    private final boolean sandbox;
    private final Scenario requirements;
    private final StatusUpdater updater;
    private final StatusRows rows;
    private final ShowMeCard showMe;
    private final Paragraph progress = new Paragraph();
    private final SegmentedControl<String> chooser =
            new SegmentedControl<>("Cluster", RunningCluster::titleOf, this::select);
    private final NativeButton simulate;
    private final NativeButton openInAdvisor;
    private final ActionStatus refusal = new ActionStatus();
    private final Div body = Pieces.div("resilience-body");
    private @Nullable Glance last;
    private StatusUpdater.@Nullable Subject subject;
    private Optional<String> selected = Optional.empty();
    /// The last complete status, and the one before the last command, with which the rows are compared.
    private Optional<ResilienceStatus> current = Optional.empty();
    private Optional<ResilienceStatus> baseline = Optional.empty();
    private boolean questionOpen;

    private ResiliencePanel(Bench bench, Attempt attempt, StatusServices services, boolean sandbox) {
        this.bench = bench;
        this.attempt = attempt;
        this.services = services;
        this.sandbox = sandbox;
        Optional<SandboxDesigns.Origin> design = sandbox ? services.designs().find(attempt.id()) : Optional.empty();
        requirements = design.map(SandboxDesigns.Origin::requirements).orElse(RunningCluster.NO_REQUIREMENTS);
        updater = new StatusUpdater(this, attempt, this::nextSubject, new Display());
        rows = new StatusRows(sandbox ? StatusRows.Place.SANDBOX : StatusRows.Place.LAB, this::buttons);
        showMe = new ShowMeCard(bench, attempt);
        simulate = Controls.button("Simulate the failures", "small", updater::simulate);
        openInAdvisor = Controls.link("Open in the advisor", () -> openAdvisor(FlowStep.TODAY, Optional.empty()));
        addClassName("resilience");
        setAriaLabel(TITLE);
        progress.addClassName("resilience-progress");
        Stream.of(chooser, rows, simulate, openInAdvisor).forEach(part -> part.setVisible(false));
        body.add(
                Pieces.div("resilience-status", progress, openInAdvisor, refusal),
                chooser,
                showMe,
                rows,
                Pieces.div("resilience-actions", simulate));
        design.filter(_ -> !attempt.isReadOnly()).ifPresent(origin -> {
            var back = new Anchor("/" + origin.address(), "Back to the design");
            back.addClassName("resilience-back");
            body.addComponentAtIndex(1, back);
        });
        add(body);
    }

    /// Creates the panel of a sandbox, which can be collapsed.
    public static ResiliencePanel forSandbox(Bench bench, Attempt attempt, StatusServices services) {
        var panel = new ResiliencePanel(bench, attempt, services, true);
        var toggle = new NativeButton();
        toggle.addClassName("resilience-toggle");
        toggle.addClickListener(_ -> panel.setExpanded(toggle, !panel.body.isVisible()));
        panel.addComponentAsFirst(Pieces.div("resilience-top", new H2(TITLE), toggle));
        panel.setExpanded(toggle, true);
        return panel;
    }

    /// Opens the verdicts over a lab.
    public static void openDialog(Bench bench, Attempt attempt, StatusServices services, Glance now) {
        var panel = new ResiliencePanel(bench, attempt, services, false);
        var dialog = new Dialog(panel);
        dialog.addClassName("resilience-dialog");
        dialog.setHeaderTitle(TITLE);
        dialog.setWidth("560px");
        dialog.getFooter().add(Controls.button("Close", "", dialog::close));
        var following = bench.onChange(panel::show);
        panel.addDetachListener(_ -> following.remove());
        dialog.open();
        panel.show(now);
    }

    private void setExpanded(NativeButton toggle, boolean expanded) {
        body.setVisible(expanded);
        setClassName("collapsed", !expanded);
        toggle.setText(expanded ? "Collapse the panel" : "Expand the panel");
        toggle.setTitle(expanded ? "Collapse the panel" : "Expand the panel");
        toggle.getElement().setAttribute("aria-expanded", Boolean.toString(expanded));
        if (expanded && last != null && updater.isOutdated()) {
            updater.invalidate();
        }
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // the same glance is shown again when the selection changes
    public void show(Glance glance) {
        boolean open = !sandbox && (!bench.allows(Aid.FORECASTS) || hasOpenQuestion(bench.view()));
        boolean relevant = last == null || open != questionOpen || (glance != last && StatusUpdater.isRelevant(glance));
        if (glance != last && !glance.view().newCommands().isEmpty()) {
            baseline = current;
        }
        last = glance;
        questionOpen = open;
        if (relevant) {
            updater.invalidate();
        }
    }

    private static boolean hasOpenQuestion(LearnerView view) {
        return view.openWork().questions().stream()
                .anyMatch(question -> view.step(question.step()).open());
    }

    /// An exam can begin while a sandbox is open, so its restrictions are read each time.
    private Optional<StatusUpdater.Subject> nextSubject() {
        if (last == null || !body.isVisible()) {
            return Optional.empty();
        }
        FabricState state = last.view().state();
        List<String> clusters = RunningCluster.clusters(state);
        Optional<String> withheld = services.workbench()
                .restrictions()
                .advisor()
                .or(() -> Optional.of("Answer the open question or prediction first.")
                        .filter(_ -> questionOpen))
                .or(() -> Optional.of("Create a VM to see what it would survive.")
                        .filter(_ -> state.vms().isEmpty() || clusters.isEmpty()));
        if (withheld.isPresent()) {
            showWithout(withheld.get());
            openInAdvisor.setVisible(false);
            chooser.setVisible(false);
            return Optional.empty();
        }
        String cluster = selected.filter(clusters::contains).orElse(clusters.getFirst());
        if (subject != null && !subject.cluster().equals(cluster)) {
            current = Optional.empty();
            baseline = Optional.empty();
        }
        // Until the user chooses, a failure must not switch to the cluster that has taken over.
        selected = Optional.of(cluster);
        chooser.setItems(clusters.stream()
                .sorted(Comparator.comparing(String::isEmpty).thenComparing(Comparator.naturalOrder()))
                .toList());
        chooser.setValue(cluster);
        chooser.setVisible(clusters.size() > 1);
        subject = new StatusUpdater.Subject(
                cluster,
                services.advisors().current(),
                sandbox ? services.advice().requirements(requirements) : requirements);
        return Optional.of(subject);
    }

    private void select(String cluster) {
        selected = Optional.of(cluster);
        updater.invalidate();
    }

    private void showWithout(String reason) {
        current = Optional.empty();
        rows.setVisible(false);
        simulate.setVisible(false);
        getElement().setAttribute("aria-busy", "false");
        progress.setText(reason);
    }

    private boolean canAct() {
        return sandbox && !bench.isReadOnly();
    }

    private SequencedMap<String, Runnable> buttons(ResilienceRow row) {
        SequencedMap<String, Runnable> buttons = new LinkedHashMap<>();
        if (!canAct() || last == null || subject == null) {
            return buttons;
        }
        FabricState state = last.view().state();
        if (row.verdict() != ResilienceVerdict.NOT_APPLICABLE
                && !RunningCluster.failures(state, subject.cluster(), row.topic())
                        .isEmpty()) {
            buttons.put("Show me", () -> play(row.topic()));
        }
        List<Fixes.Fix> fixes = fixes(row);
        fixes.forEach(fix -> buttons.put(fix.label(), () -> propose(row.topic(), fix.label())));
        if (fixes.isEmpty() && row.verdict().compareTo(ResilienceVerdict.PARTLY_COVERED) > 0) {
            buttons.put(
                    "See options",
                    () -> openAdvisor(FlowStep.OPTIONS, row.topic().need()));
        }
        return buttons;
    }

    private List<Fixes.Fix> fixes(ResilienceRow row) {
        FabricState state = Objects.requireNonNull(last).view().state();
        return Fixes.of(
                state,
                RunningCluster.hosts(state, Objects.requireNonNull(subject).cluster()),
                row);
    }

    /// The commands are built from the state at the click.
    private void propose(ResilienceTopic topic, String label) {
        current.stream()
                .flatMap(status -> fixes(status.row(topic)).stream())
                .filter(fix -> fix.label().equals(label))
                .findFirst()
                .ifPresent(fix -> new Doer(bench)
                        .propose(label.replace("…", "?"), fix.effect(), fix.actions(), Objects.requireNonNull(last)));
    }

    private void play(ResilienceTopic topic) {
        nextSubject()
                .ifPresent(now -> showMe.play(
                        now, topic, Objects.requireNonNull(last).view().isScriptBusy()));
    }

    private void openAdvisor(FlowStep step, Optional<Need> need) {
        BenchView view = Objects.requireNonNull(last).view();
        refusal.attempt("", () -> {
            WorkshopId workshop = services.advice()
                    .openInAdvisor(
                            attempt.id(),
                            attempt.title().isBlank() ? "Cluster" : attempt.title(),
                            FabricInventory.of(view.state(), view.now()),
                            selected.orElse(""),
                            need);
            UI.getCurrent().navigate("workshops/" + workshop + "/" + step.segment());
        });
    }

    /// Returns whether a fix may be under way that cannot finish while the clock is paused.
    private boolean waitsForClock() {
        if (!canAct() || last == null || last.view().pace().running() || showMe.isVisible()) {
            return false;
        }
        FabricState state = last.view().state();
        return state.vms().stream()
                .anyMatch(vm -> state.maintenance().move(vm.id()).isPresent()
                        || state.migrationOf(vm.id()).isPresent()
                        || (vm.isRunning()
                                && !vm.heartbeatOk()
                                && state.host(vm.owner()).isRunning()));
    }

    private final class Display implements StatusUpdater.Listener {
        @Override
        public void assessed(StatusUpdater.Result result) {
            if (questionOpen || subject == null) {
                return;
            }
            boolean complete = result.remaining().isEmpty();
            ResilienceStatus status = result.status();
            current = complete || current.isEmpty() ? Optional.of(status) : current;
            int changed = rows.show(
                    status,
                    complete ? baseline.orElse(status) : status,
                    subject.requirements().policy().name(),
                    new Explained(subject.advisor().library(), Optional.empty()));
            if (complete && baseline.isEmpty()) {
                baseline = current;
            }
            rows.setVisible(true);
            simulate.setVisible(!result.simulates());
            openInAdvisor.setVisible(canAct());
            String time = Moments.timeOfDay(result.at(), attempt.startsAt());
            rows.setClassName("outdated", updater.isOutdated());
            getElement().setAttribute("aria-busy", Boolean.toString(updater.isOutdated() || !complete));
            if (updater.isOutdated()) {
                progress.setText("As of " + time + ". Updating…");
            } else if (!complete) {
                progress.setText("Simulating "
                        + Phrases.lowerFirst(result.remaining().getFirst().title()) + "…");
            } else {
                progress.setText((changed == 0 ? "As of " : Plural.of(changed, "row") + " changed, as of ") + time + "."
                        + (waitsForClock() ? " A VM is still starting or moving; select Play." : "")
                        + (result.simulates()
                                ? ""
                                : " This environment is large, so failures are simulated on request."));
            }
        }

        @Override
        public void failed(String reason) {
            showWithout("This environment cannot be assessed. " + reason);
        }

        @Override
        public void outdated(String delay) {
            rows.addClassName("outdated");
            rows.setVisible(rows.isVisible() && !questionOpen);
            getElement().setAttribute("aria-busy", "true");
            progress.setText(!delay.isEmpty() ? delay : rows.isVisible() ? "Updating…" : "Assessing the cluster…");
        }
    }
}
