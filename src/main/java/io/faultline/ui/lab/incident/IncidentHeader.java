package io.faultline.ui.lab.incident;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Span;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Mode;
import io.faultline.ui.fabric.Glyph;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.Purpose;

/// The title of an incident in the top bar, with its badges, elapsed time and save status.
public final class IncidentHeader extends Div implements Pane {
    private final Attempt attempt;
    private final Span aid = tag("Unaided");
    private final Span elapsed = new Span();
    private final Span saved = new Span();

    public IncidentHeader(Attempt attempt) {
        this.attempt = attempt;
        addClassNames("bench-head", "incident-head");
        var title = new H1(attempt.lab().orElseThrow().title());
        title.addClassName("title");
        title.setTitle(title.getText());
        boolean exam = attempt.mode() == Mode.EXAM;
        if (attempt.purpose() == Purpose.PRACTICE && !attempt.isReadOnly()) {
            addClassName("with-breadcrumb");
            add(new Anchor("/incidents", "Incidents"), new Span("/"));
        }
        add(title, exam ? tag("Exam") : aid);
        if (attempt.purpose() != Purpose.PRACTICE) {
            add(tag("Counts for assignment"));
        }
        attempt.otherOwner().ifPresent(name -> add(tag(name), tag("Read-only")));
        var gap = new Span();
        gap.addClassName("grow");
        elapsed.addClassNames("s", "saved");
        elapsed.setTitle("Simulated time since the ticket was opened");
        // An exam shows its own clock, in real time.
        elapsed.setVisible(!exam);
        saved.addClassNames("st", "s", "saved");
        add(gap, elapsed, saved);
    }

    private static Span tag(String text) {
        var tag = new Span(text);
        tag.addClassName("tag");
        return tag;
    }

    @Override
    public void show(Glance glance) {
        BenchView view = glance.view();
        view.sheet().ifPresent(sheet -> {
            aid.setText(sheet.hints().isEmpty() ? "Unaided" : "With help");
            String stored = sheet.handedIn() ? "Submitted" : "Saved";
            String status = view.isSavingDelayed() ? "Not saved yet" : stored;
            if (!status.equals(saved.getText())) {
                saved.setText(status);
                saved.addComponentAsFirst(new Glyph(view.isSavingDelayed() ? Mark.OPEN : Mark.DONE));
            }
        });
        pass(glance);
    }

    @Override
    public void pass(Glance later) {
        SimTime opened = attempt.setupEnd();
        long minutes = later.view().now().microsSince(opened) / 60_000_000;
        elapsed.setText((minutes < 60 ? "" : minutes / 60 + " h ") + (minutes % 60) + " min elapsed");
    }
}
