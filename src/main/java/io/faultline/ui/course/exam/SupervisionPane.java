package io.faultline.ui.course.exam;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H4;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.exams.ExamSettings;
import io.faultline.course.exams.ExamStatus;
import io.faultline.course.exams.Exams;
import io.faultline.course.exams.MakeUpExams;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.Nothing;
import io.faultline.ui.course.Said;
import io.faultline.ui.course.Told;
import io.faultline.ui.field.FigureField;
import io.faultline.ui.field.FormField;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Every learner's remaining time, the pauses, and extra time for the selected learners.
final class SupervisionPane extends Section {

    private final Exams exams;
    private final Assignment given;
    private final boolean supervises;
    private final boolean manages;
    private final Map<PersonId, LearnerRow> rows = new LinkedHashMap<>();
    private final NativeTable table = new NativeTable();
    private final Nothing empty = new Nothing("This class has no learners yet.");
    private final Div extraTime = new Div();
    private final Span summary = new Span();
    private final Told pausedNote = new Told();
    private final Told told = new Told();
    private final NativeButton pause = new NativeButton();
    private boolean paused;

    SupervisionPane(Exams exams, MakeUpExams makeUps, Assignment given, boolean supervises, boolean manages) {
        this.exams = exams;
        this.given = given;
        this.supervises = supervises;
        this.manages = manages;
        addClassName("supervision");
        pause.addClassNames("btn", "primary");
        pause.addClickListener(_ -> setPaused(Optional.empty(), !paused));
        pause.setVisible(supervises);
        summary.addClassNames("dim", "s", "grow");
        var head = new Div(new H4("Supervision"), summary, pause);
        head.addClassName("group-head");
        var headings = table.getHead().addRow();
        Stream.of("Learner", "Status", "Time left", "Extra time", "Pause")
                .limit(supervises ? 5 : 4)
                .forEach(text -> headings.addHeaderCell().setText(text));
        if (manages) {
            addExtraTimeFields();
        }
        add(head, pausedNote, empty, extraTime);
        if (manages && given.isReleased()) {
            add(new MakeUpControls(makeUps, given, this));
        }
        add(told, table);
        refresh();
    }

    private void addExtraTimeFields() {
        var percent = new FigureField("Extra time", 0, ExamSettings.MAX_EXTRA_PERCENT).in("%");
        percent.need("Enter a percentage, such as 25. Enter 0 to remove extra time.");
        var apply = new NativeButton("Set for selected learners", _ -> setExtraTime(percent));
        apply.addClassName("btn");
        var hint = new Span("Applies to all timed exams of this class, including attempts in progress.");
        hint.addClassNames("dim", "s");
        extraTime.add(percent, apply, hint);
        extraTime.addClassName("extra-time");
    }

    List<PersonId> selected() {
        return rows.entrySet().stream()
                .filter(row -> row.getValue().isSelected())
                .map(Map.Entry::getKey)
                .toList();
    }

    private void setExtraTime(FigureField percent) {
        var selected = selected();
        var problem = FormField.faults(percent)
                .or(() -> exams.setExtraTime(
                        given.classId(), selected, percent.read().orElseThrow().intValueExact()));
        if (problem.isEmpty()) {
            rows.values().forEach(LearnerRow::deselect);
            Said.done("Extra time was set for " + Count.learners(selected.size()) + ".");
        }
        report(problem);
    }

    private void setPaused(Optional<PersonId> learner, boolean pausing) {
        report(exams.setPaused(given.id(), learner, pausing));
    }

    void report(Optional<String> problem) {
        problem.ifPresentOrElse(why -> told.refuse("Nothing was changed.", why), told::hush);
        refresh();
    }

    /// Updates the rows in place, so that selections and the focus stay.
    void refresh() {
        ExamStatus status = exams.status(given.id());
        paused = status.paused();
        pause.setText(paused ? "Resume exam" : "Pause exam");
        if (paused) {
            pausedNote.note(
                    "The exam is paused.", "Time and simulations are stopped, and no learner can work or start.");
        } else {
            pausedNote.hush();
        }
        var ids = status.learners().stream().map(one -> one.person().id()).toList();
        if (!ids.equals(List.copyOf(rows.keySet()))) {
            var known = new HashMap<>(rows);
            rows.clear();
            table.getBody().removeAllRows();
            for (PersonId id : ids) {
                var row = known.computeIfAbsent(
                        id, _ -> new LearnerRow(manages, supervises, pausing -> setPaused(Optional.of(id), pausing)));
                rows.put(id, row);
                table.getBody().add(row);
            }
        }
        for (var learner : status.learners()) {
            Objects.requireNonNull(rows.get(learner.person().id())).show(learner, paused);
        }
        summary.setText(count(status, ExamStatus.Progress.IN_PROGRESS) + " in progress, "
                + count(status, ExamStatus.Progress.SUBMITTED) + " submitted, "
                + count(status, ExamStatus.Progress.NOT_STARTED) + " not started");
        empty.setVisible(ids.isEmpty());
        table.setVisible(!ids.isEmpty());
        extraTime.setVisible(manages && !ids.isEmpty());
    }

    private static long count(ExamStatus status, ExamStatus.Progress progress) {
        return status.learners().stream()
                .filter(one -> one.progress() == progress)
                .count();
    }
}
