package io.faultline.ui.lti;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.NativeTableHeaderCell;
import com.vaadin.flow.component.html.NativeTableRow;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import io.faultline.course.classes.ClassId;
import io.faultline.lti.LtiException;
import io.faultline.lti.PlatformCourses;
import io.faultline.lti.PlatformStatus;
import io.faultline.lti.grades.ScoreState;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.Deed;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.Figures;
import io.faultline.ui.course.Said;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.units.Plural;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The grades of a class that are pending, sent, kept or failed.
final class ScoreList extends Section {

    private static final int MAX_ROWS = 200;

    private final PlatformCourses courses;
    private final ClassId classId;
    private final InstantSource clock;
    private final Figures<ScoreState> counts = new Figures<>("Filter grades by status", this::filter);
    private final Div rows = new Div();
    private PlatformStatus status;
    private @Nullable ScoreState shown;

    ScoreList(PlatformCourses courses, ClassId classId, PlatformStatus status, boolean mayRetry, InstantSource clock) {
        this.courses = courses;
        this.classId = classId;
        this.status = status;
        this.clock = clock;
        counts.with(ScoreState.PENDING, "pending", false)
                .with(ScoreState.SENT, "sent", false)
                .with(ScoreState.KEPT, "kept", false)
                .with(ScoreState.FAILED, "failed", true);
        var actions = new Div(new Deed("Refresh", this::reload));
        actions.addClassName("act");
        if (mayRetry) {
            actions.add(new Deed("Retry now", this::retry));
        }
        add(
                new H3("Grades"),
                new Paragraph("Released grades and later changes are sent automatically. Hiding grades again does not"
                        + " remove them from the platform. Retry now also finds grades that were changed there."),
                counts,
                actions,
                rows);
        render();
    }

    private void filter(ScoreState state) {
        shown = state == shown ? null : state;
        counts.press(shown);
        render();
    }

    private void retry() {
        try {
            int grades = courses.retryNow(classId);
            Said.done(
                    grades == 0
                            ? "No grades are pending or failed. Select Refresh to see any that were changed in the platform."
                            : "Sending " + Plural.of(grades, "grade", "grades")
                                    + ". Select Refresh to see the result.");
        } catch (LtiException refused) {
            Said.done(refused.getMessage());
        }
        reload();
    }

    private void reload() {
        courses.status(classId)
                .ifPresentOrElse(
                        current -> {
                            status = current;
                            render();
                        },
                        Desk::again);
    }

    private void render() {
        for (ScoreState state : ScoreState.values()) {
            counts.show(state, status.count(state));
        }
        List<PlatformStatus.Score> scores = status.scores().stream()
                .filter(score -> shown == null || score.state() == shown)
                .toList();
        rows.removeAll();
        if (scores.isEmpty()) {
            rows.add(new Paragraph(
                    shown == null ? "There are no released grades to send." : "No grades have this status."));
            return;
        }
        var frame = new Div(table(scores.subList(0, Math.min(scores.size(), MAX_ROWS))));
        frame.addClassName("table-frame");
        frame.getElement()
                .setAttribute("role", "region")
                .setAttribute("aria-label", "Grades for the platform")
                .setAttribute("tabindex", "0");
        rows.add(frame);
        if (scores.size() > MAX_ROWS) {
            rows.add(new Paragraph("The first " + MAX_ROWS + " of " + scores.size() + " grades are shown."));
        }
    }

    private NativeTable table(List<PlatformStatus.Score> scores) {
        var table = new NativeTable();
        table.addClassName("result-table");
        NativeTableRow head = table.getHead().addRow();
        for (String column : List.of("Learner", "Status", "Grade", "Assignment", "Details")) {
            head.add(header(column, "col"));
        }
        for (PlatformStatus.Score score : scores) {
            NativeTableRow row = table.getBody().addRow();
            row.add(header(score.learner(), "row"));
            NativeTableCell state = row.addDataCell();
            state.setText(label(score.state()));
            state.setClassName("bad", score.state() == ScoreState.FAILED);
            row.addDataCell()
                    .setText(score.points()
                            .map(points -> Count.points(points) + " of " + score.possible())
                            .orElse(score.waitsForGrading() ? "To grade" : "Cleared"));
            row.addDataCell().setText(score.assignment());
            row.addDataCell().setText(details(score));
        }
        return table;
    }

    private static NativeTableHeaderCell header(String text, String scope) {
        var cell = new NativeTableHeaderCell(text);
        cell.getElement().setAttribute("scope", scope);
        return cell;
    }

    private static String label(ScoreState state) {
        return switch (state) {
            case PENDING -> "Pending";
            case SENT -> "Sent";
            case KEPT -> "Kept";
            case FAILED -> "Failed";
            case WITHHELD -> "Withheld";
        };
    }

    private String details(PlatformStatus.Score score) {
        String time = LocalTimes.ofBrowser().words(score.time(), clock.instant());
        return switch (score.state()) {
            case PENDING ->
                score.reason().isEmpty() ? "Waiting to be sent." : score.reason() + " Next attempt: " + time + ".";
            case SENT -> time;
            case KEPT -> "Somebody entered another grade in the platform.";
            case FAILED, WITHHELD -> score.reason();
        };
    }
}
