package io.faultline.ui.environment;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.DetachEvent;
import com.vaadin.flow.component.HtmlComponent;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableHeaderCell;
import com.vaadin.flow.component.html.NativeTableRow;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.failure.SingleFailure.Kind;
import io.faultline.planning.simulation.sweep.AnalysisSubject;
import io.faultline.planning.simulation.sweep.EquivalentFailures;
import io.faultline.planning.workshop.analysis.FailureSweeps;
import io.faultline.planning.workshop.analysis.SweepProgress;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Every failure against every subject, filled in as the simulation proceeds.
public final class FailureComparison extends Section {

    private final List<AnalysisSubject> subjects;
    private final Optional<BiConsumer<AnalysisSubject, Optional<FailureResult>>> openInSandbox;
    private final Optional<Consumer<SingleFailure>> play;
    private final Div overview = new Div();
    private final SweepFollower follower;
    private final Span status = new Span();
    private final HtmlComponent bar = new HtmlComponent("progress");
    private final NativeButton action = Tables.button("Cancel", this::cancelOrResume);
    private final NativeButton hostsToggle = Tables.button("", this::toggleHosts);
    private final NativeTable table = Tables.table("failure-table", List.of("Failure"));
    private final List<Span> problems = new ArrayList<>();
    private final List<NativeButton> sandboxButtons = new ArrayList<>();
    private final List<Consumer<List<SweepProgress>>> cellUpdates = new ArrayList<>();
    private List<EquivalentFailures> rows = List.of();
    private boolean allHosts;

    /// Creates the table, which simulates while it is attached.
    ///
    /// @param openInSandbox receives a subject and the failure to replay, if any; empty for a participant
    /// @param play plays a failure for everyone; empty for a participant
    public FailureComparison(
            List<AnalysisSubject> subjects,
            FailureSweeps sweeps,
            Optional<BiConsumer<AnalysisSubject, Optional<FailureResult>>> openInSandbox,
            Optional<Consumer<SingleFailure>> play) {
        this.play = play;
        this.subjects = subjects;
        this.openInSandbox = openInSandbox;
        follower = new SweepFollower(subjects, sweeps, this::refresh);
        status.getElement().setAttribute("role", "status");
        bar.getElement().setAttribute("aria-label", "Simulated failures");
        hostsToggle.setVisible(false);
        subjects.forEach(subject -> table.getHead().getRows().getFirst().add(heading(subject)));
        addClassName("failure-comparison");
        add(overview);
        overview.add(
                Pieces.div(
                        "section-head",
                        new H2("Simulated failures"),
                        Pieces.div("simulation-status", status, bar, action)),
                Pieces.in(
                        new Paragraph("One component fails and is not repaired. Select a result to see its VMs."),
                        "explanation"),
                Tables.scrolling("Results by failure and design", table),
                hostsToggle);
    }

    private NativeTableHeaderCell heading(AnalysisSubject subject) {
        problems.add(Pieces.span("subject-problem", ""));
        Div content = Pieces.div(
                "subject-head",
                Pieces.span("subject-title", subject.name()),
                Pieces.span("subject-caption", subject.caption()),
                problems.getLast());
        if (subject.hasStandInStorage()) {
            content.add(Pieces.span("subject-caption", "Its redundant storage is assumed never to fail."));
        }
        NativeButton open = Tables.button(
                "Open in sandbox", () -> openInSandbox.ifPresent(sandbox -> sandbox.accept(subject, Optional.empty())));
        open.setAriaLabel("Open in sandbox: " + subject.name() + ", " + subject.caption());
        sandboxButtons.add(open);
        openInSandbox.ifPresent(_ -> content.add(open));
        return Tables.heading("col", content);
    }

    @Override
    protected void onAttach(AttachEvent event) {
        follower.start(event.getUI(), true);
    }

    @Override
    protected void onDetach(DetachEvent event) {
        follower.stop();
    }

    private void cancelOrResume() {
        if (isRunning(follower.progress())) {
            follower.stop();
            refresh();
        } else {
            getUI().ifPresent(ui -> follower.start(ui, true));
        }
    }

    private boolean isRunning(List<SweepProgress> progress) {
        return follower.isFollowing() && !progress.stream().allMatch(SweepProgress::isFinished);
    }

    private void toggleHosts() {
        allHosts = !allHosts;
        buildRows();
        refresh();
    }

    private void refresh() {
        List<SweepProgress> progress = follower.progress();
        List<EquivalentFailures> aligned = EquivalentFailures.align(
                progress.stream().map(SweepProgress::failures).toList());
        if (!aligned.equals(rows)) {
            rows = aligned;
            buildRows();
        }
        cellUpdates.forEach(update -> update.accept(progress));
        for (int subject = 0; subject < subjects.size(); subject++) {
            SweepProgress own = progress.get(subject);
            problems.get(subject)
                    .setText(own.problem().map(why -> "Not simulated: " + why).orElse(""));
            sandboxButtons
                    .get(subject)
                    .setVisible(own.problem().isEmpty() || !own.failures().isEmpty());
        }
        showStatus(progress);
    }

    private void showStatus(List<SweepProgress> progress) {
        int done = progress.stream().mapToInt(own -> own.results().size()).sum();
        int total = progress.stream().mapToInt(own -> own.failures().size()).sum();
        boolean prepared = progress.stream().allMatch(SweepProgress::isPrepared);
        boolean finished = progress.stream().allMatch(SweepProgress::isFinished);
        boolean running = isRunning(progress);
        if (follower.isRefused()) {
            status.setText(ServerBusyException.MESSAGE);
        } else if (running) {
            status.setText(
                    prepared ? "Simulating: " + done + " of " + total + " failures." : "Preparing the simulation…");
        } else {
            status.setText((finished ? "Simulated " : "Cancelled after ") + Plural.grouped(done, "failure") + ".");
        }
        bar.setVisible(running);
        bar.getElement().setProperty("value", prepared && total > 0 ? (double) done / total : 0);
        action.setText(running ? "Cancel" : "Resume");
        action.setVisible(!finished);
    }

    private void buildRows() {
        table.getBody().removeAllRows();
        cellUpdates.clear();
        long hosts =
                rows.stream().filter(row -> row.first().kind() == Kind.HOST).count();
        rows.stream().filter(row -> row.first().kind() != Kind.HOST).forEach(this::addRow);
        if (hosts > 0) {
            addRow(FailurePlayback.WORST_HOST, this::showWorstHost);
        }
        if (allHosts) {
            rows.stream().filter(row -> row.first().kind() == Kind.HOST).forEach(this::addRow);
        }
        hostsToggle.setVisible(hosts > 1);
        hostsToggle.setText(allHosts ? "Show only the worst host" : "Show each host");
    }

    private void addRow(EquivalentFailures row) {
        SingleFailure first = row.first();
        addRow(first, (cell, subject, progress) -> {
            Optional<SingleFailure> own = row.bySubject().get(subject);
            Optional<FailureResult> result = own.flatMap(progress::result);
            if (result.isPresent()) {
                // Sites correspond whatever a design calls them; a drive in place of an array needs to be named.
                cell.show(result.get(), first.kind() == Kind.STORAGE && !own.equals(Optional.of(first)));
            } else if (own.isEmpty() && !progress.failures().isEmpty()) {
                cell.showText(subjects.get(subject).whyWithout(first));
            } else {
                cell.showText(pending(progress));
            }
        });
    }

    private void showWorstHost(ResultCell cell, int subject, SweepProgress progress) {
        FailurePlayback.worstHost(progress)
                .ifPresentOrElse(worst -> cell.show(worst, true), () -> cell.showText(pending(progress)));
    }

    private String pending(SweepProgress progress) {
        return follower.isFollowing() && progress.problem().isEmpty() ? "Waiting…" : "Not simulated";
    }

    private interface CellContent {
        void show(ResultCell cell, int subject, SweepProgress progress);
    }

    private void addRow(SingleFailure failure, CellContent content) {
        NativeTableRow row = table.getBody().addRow();
        Div heading = Pieces.div(
                "subject-head",
                Pieces.span("subject-title", failure.kind().title() + " failure"),
                Pieces.span("subject-caption", failure.component()));
        play.ifPresent(start -> {
            NativeButton button = Tables.button("Play for everyone", () -> start.accept(failure));
            button.setAriaLabel("Play for everyone: " + failure.title());
            heading.add(button);
        });
        row.add(Tables.heading("row", heading));
        for (int index = 0; index < subjects.size(); index++) {
            int subject = index;
            var cell = new ResultCell(
                    subjects.get(subject), (result, opener) -> showVms(subjects.get(subject), result, opener));
            row.add(cell);
            cellUpdates.add(progress -> content.show(cell, subject, progress.get(subject)));
        }
    }

    /// Shows the VMs of a result in place of the table.
    private void showVms(AnalysisSubject subject, FailureResult result, NativeButton opener) {
        overview.setVisible(false);
        add(new VmOutcomePane(
                subject,
                result,
                openInSandbox.map(sandbox -> () -> sandbox.accept(subject, Optional.of(result))),
                () -> {
                    remove(getComponentAt(1));
                    overview.setVisible(true);
                    opener.focus();
                }));
    }
}
