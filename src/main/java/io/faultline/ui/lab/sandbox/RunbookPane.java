package io.faultline.ui.lab.sandbox;

import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.select.Select;
import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.planning.runbook.RunbookStep;
import io.faultline.planning.runbook.rehearse.ProcedureRecording.ScriptId;
import io.faultline.planning.runbook.rehearse.RehearsalProgress;
import io.faultline.planning.runbook.rehearse.RehearsalVerdict;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.ui.lab.time.FastForward;
import io.faultline.ui.lab.tries.RetryDialogs;
import io.faultline.ui.work.PageTask;
import io.faultline.workbench.model.Notice;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A procedure beside its rehearsal, one step at a time. A step runs in the console exactly as it is printed.
@StyleSheet("runbook.css")
public final class RunbookPane extends Div implements Pane {

    private final RehearsalSession session;
    private final List<RunbookStep> steps;
    private final Bench bench;
    private final RehearsalStorage storage;
    private final RehearsalStepResults results;
    private final RehearsalContent content;
    private final RehearsalStatus status = new RehearsalStatus();
    private final Select<Integer> choice = new Select<>();
    private final RehearsalButton previous = new RehearsalButton("Previous", this::goBack);
    private final RehearsalButton next = new RehearsalButton("Next", () -> choice.setValue(index() + 1));
    private final RehearsalButton run = new RehearsalButton("Run step", this::runStep);
    private final RehearsalButton finish = new RehearsalButton("Finish", this::finish);
    private final RehearsalButton skip;
    private final FastForward fastForward;
    private final PageTask comparison = new PageTask(this);
    private boolean asking;
    private boolean waiting;
    private boolean stale = true;
    private boolean checking;
    private boolean opened;
    private @Nullable RehearsalVerdict verdict;

    /// Shows the stored result, or else the step that ran last, or else the first.
    public RunbookPane(
            RehearsalSession session, RehearsalStorage storage, Bench bench, Optional<RetryDialogs> retries) {
        this.storage = storage;
        this.session = session;
        this.bench = bench;
        steps = session.procedure().steps();
        results = new RehearsalStepResults(session.procedure(), storage.passed());
        content = new RehearsalContent(session.procedure());
        addClassName("runbook-pane");

        fastForward = new FastForward(this, session.attempt());
        skip = new RehearsalButton("Skip wait", () -> fastForward.start(this::refresh));
        addDetachListener(_ -> session.close());
        choice.setAriaLabel("Runbook step");
        choice.setItems(IntStream.range(0, steps.size()).boxed().toList());
        choice.setItemLabelGenerator(
                at -> steps.get(at).number() + " " + steps.get(at).title());
        choice.addValueChangeListener(_ -> showStep());
        choice.setValue(0);
        var controls = new Div(previous, run, next, skip, finish);
        retries.ifPresent(ask -> controls.add(new RehearsalButton("Start over", () -> ask.startOver(session.start()))));
        controls.addClassName("runbook-actions");
        var back = new Anchor("/workshops/" + storage.workshop().value() + "/runbook", "Back to the workshop");
        add(back, new H2(session.procedure().title()), choice, content, status, controls);
    }

    private int index() {
        return choice.getValue();
    }

    private void goBack() {
        if (verdict == null) {
            choice.setValue(index() - 1);
        } else {
            showStep();
        }
    }

    private void showStep() {
        verdict = null;
        content.showStep(index());
        refresh();
    }

    /// Returns the step's event until that has been simulated, and then its script.
    private ScriptId dueScript() {
        boolean simulated = results.of(new ScriptId(index(), true))
                .filter(event -> event.passed())
                .isPresent();
        return new ScriptId(index(), steps.get(index()).event().isPresent() && !simulated);
    }

    /// A server restart clears the console's variables, so the steps that had defined them run again first.
    private void runStep() {
        IntStream.range(0, index())
                .filter(step -> steps.get(step).definesSession())
                .mapToObj(step -> new ScriptId(step, false))
                .filter(results::passedBeforeRestart)
                .forEach(script -> bench.enter(session.procedure().script(script)));
        bench.enter(session.procedure().script(dueScript()));
        bench.resume();
    }

    private void finish() {
        check(() -> session.progress(bench.isReadOnly()), progress -> {
            update(progress);
            check(
                    () -> session.verdict(bench.isReadOnly(), results.passed()),
                    result -> showVerdict(bench.isReadOnly() ? result : storage.save(result)));
        });
        refresh();
    }

    private void showVerdict(RehearsalVerdict result) {
        verdict = result;
        content.showResults(results);
    }

    private void update(RehearsalProgress progress) {
        results.update(progress);
        if (!bench.isReadOnly()) {
            storage.save(results.passed());
        }
        if (verdict != null) {
            content.showResults(results);
        }
    }

    /// Uses the answer, unless the console has changed in the meantime.
    private <T> void check(Supplier<CompletableFuture<T>> work, Consumer<T> use) {
        checking = true;
        stale = false;
        comparison.start(work, _ -> refresh(), request -> {
            checking = false;
            if (request.isCompletedExceptionally()) {
                verdict = RehearsalSession.explain(request.exceptionNow());
            } else if (!stale) {
                use.accept(request.resultNow());
            }
            refresh();
        });
    }

    @Override
    public void showConsole(Glance later) {
        show(later);
    }

    @Override
    public void show(Glance glance) {
        boolean changed = results.read(glance.view(), index(), asking || waiting);
        asking = glance.view().notices().stream().anyMatch(notice -> notice.kind() == Notice.Kind.CONFIRMING);
        waiting = glance.view().isScriptBusy();
        stale |= changed || asking || waiting;
        if (changed && glance.view().full()) {
            results.latest().ifPresent(script -> choice.setValue(script.step()));
        }
        if (changed && verdict != null) {
            showStep();
        }
        if (!opened) {
            opened = true;
            storage.verdict(changed).filter(_ -> !asking && !waiting).ifPresent(this::showVerdict);
        }
        refresh();
    }

    private void refresh() {
        boolean busy = asking || waiting;
        if (stale && !busy && !checking && isAttached()) {
            check(() -> session.progress(bench.isReadOnly()), this::update);
        }
        if (asking) {
            status.ask(results.question());
        } else if (comparison.isRefused() || (waiting && fastForward.isRefused())) {
            status.show(ServerBusyException.MESSAGE);
        } else if (waiting) {
            status.show("Running in the console…");
        } else if (checking || stale) {
            status.show("Comparing with the automated run…");
        } else if (verdict != null) {
            status.show(verdict);
        } else {
            status.show(steps.get(index()), index(), results);
        }
        run.setText(dueScript().event() ? "Simulate event" : "Run step");
        run.setAvailable(!busy
                && !bench.isReadOnly()
                && !session.procedure().script(dueScript()).isEmpty());
        boolean passed =
                results.of(dueScript()).filter(result -> result.passed()).isPresent();
        boolean last = index() == steps.size() - 1;
        run.setClassName("primary", !passed);
        next.setClassName("primary", passed && !last);
        finish.setClassName("primary", passed && last);
        previous.setAvailable(index() > 0 || verdict != null);
        next.setAvailable(index() < steps.size() - 1);
        skip.setAvailable(waiting && !bench.isReadOnly());
        finish.setAvailable(!busy && !checking);
    }
}
