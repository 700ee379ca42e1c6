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
import io.faultline.environment.analysis.AnalysisSubject;
import io.faultline.environment.analysis.EquivalentFailures;
import io.faultline.environment.analysis.FailureResult;
import io.faultline.environment.analysis.SingleFailure;
import io.faultline.environment.analysis.SingleFailure.Kind;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.units.Plural;
import io.faultline.workshop.analysis.FailureSweeps;
import io.faultline.workshop.analysis.SweepProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Every failure against every subject, filled in as the simulation proceeds.
final class FailureComparison extends Section {

    /// With more hosts than this, only the worst is shown at first.
    private static final int FEW_HOSTS = 4;

    private final List<AnalysisSubject> subjects;
    private final Optional<BiConsumer<AnalysisSubject, Optional<FailureResult>>> openInSandbox;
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

    FailureComparison(
            List<AnalysisSubject> subjects,
            FailureSweeps sweeps,
            Optional<BiConsumer<AnalysisSubject, Optional<FailureResult>>> openInSandbox) {
        this.subjects = subjects;
        this.openInSandbox = openInSandbox;
        follower = new SweepFollower(subjects, sweeps, this::refresh);
        status.getElement().setAttribute("role", "status");
        bar.getElement().setAttribute("aria-label", "Simulated failures");
        hostsToggle.setVisible(false);
        subjects.forEach(subject -> table.getHead().getRows().getFirst().add(heading(subject)));
        add(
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
                Pieces.span("subject-title", subject.title()),
                Pieces.span("subject-caption", subject.caption()),
                problems.getLast());
        if (subject.hasStandInStorage()) {
            content.add(Pieces.span("subject-caption", "Its redundant storage is assumed never to fail."));
        }
        NativeButton open = Tables.button(
                "Open in sandbox", () -> openInSandbox.ifPresent(sandbox -> sandbox.accept(subject, Optional.empty())));
        open.setAriaLabel("Open in sandbox: " + subject.title() + ", " + subject.caption());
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
        if (running) {
            status.setText(
                    prepared ? "Simulating: " + done + " of " + total + " failures." : "Preparing the simulation…");
        } else {
            status.setText((finished ? "Simulated " : "Cancelled after ") + Plural.grouped(done, "failure") + ".");
        }
        bar.setVisible(running);
        bar.getElement().setProperty("value", prepared && total > 0 ? (double) done / total : 0);
        action.setText(running ? "Cancel" : "Resume");
        action.setVisible(!finished || follower.canRetry());
    }

    private void buildRows() {
        table.getBody().removeAllRows();
        cellUpdates.clear();
        long hosts =
                rows.stream().filter(row -> row.first().kind() == Kind.HOST).count();
        rows.stream().filter(row -> row.first().kind() != Kind.HOST).forEach(this::addRow);
        if (hosts > FEW_HOSTS) {
            addRow("Host failure", "Worst of all hosts", this::showWorstHost);
        }
        if (hosts <= FEW_HOSTS || allHosts) {
            rows.stream().filter(row -> row.first().kind() == Kind.HOST).forEach(this::addRow);
        }
        hostsToggle.setVisible(hosts > FEW_HOSTS);
        hostsToggle.setText(allHosts ? "Show only the worst host" : "Show all " + hosts + " hosts");
    }

    private void addRow(EquivalentFailures row) {
        SingleFailure first = row.first();
        addRow(first.kind().title() + " failure", first.component(), (cell, subject, progress) -> {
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
        List<Optional<FailureResult>> results = progress.failures().stream()
                .filter(failure -> failure.kind() == Kind.HOST)
                .map(progress::result)
                .toList();
        results.stream()
                .flatMap(Optional::stream)
                .max(ResultTone.SEVERITY)
                .filter(_ -> results.stream().allMatch(Optional::isPresent))
                .ifPresentOrElse(worst -> cell.show(worst, true), () -> cell.showText(pending(progress)));
    }

    private String pending(SweepProgress progress) {
        return follower.isFollowing() && progress.problem().isEmpty() ? "Waiting…" : "Not simulated";
    }

    private interface CellContent {
        void show(ResultCell cell, int subject, SweepProgress progress);
    }

    private void addRow(String title, String component, CellContent content) {
        NativeTableRow row = table.getBody().addRow();
        row.add(Tables.heading("row", Pieces.span("subject-title", title), Pieces.span("subject-caption", component)));
        for (int index = 0; index < subjects.size(); index++) {
            int subject = index;
            var cell = new ResultCell(subjects.get(subject), result -> showVms(subjects.get(subject), result));
            row.add(cell);
            cellUpdates.add(progress -> content.show(cell, subject, progress.get(subject)));
        }
    }

    /// The dialog is a child, so that it closes when the viewer loses the page.
    private void showVms(AnalysisSubject subject, FailureResult result) {
        var dialog = new FailureDialog(
                subject, result, openInSandbox.map(sandbox -> () -> sandbox.accept(subject, Optional.of(result))));
        dialog.addClosedListener(_ -> dialog.removeFromParent());
        add(dialog);
        dialog.open();
    }
}
