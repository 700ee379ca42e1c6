package io.faultline.ui.course.grades;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.data.value.ValueChangeMode;
import com.vaadin.flow.router.NotFoundException;
import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.exams.ExamStatus;
import io.faultline.course.grades.LearnerGrade;
import io.faultline.course.grades.PassMark;
import io.faultline.lab.Mode;
import io.faultline.ui.course.Deed;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.Figures;
import io.faultline.ui.course.FinalExamPane;
import io.faultline.ui.course.Said;
import io.faultline.ui.course.UnplayableRevisionNotice;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The table of an assignment's learners, with the score sheet of the selected one. An exam updates by itself.
@NullMarked
final class LearnersPane extends Div {

    private static final int POLL_MILLIS = 2_000;
    private static final int POLLS_PER_RELOAD = 5;

    private final AssignmentServices services;
    private final CourseClass courseClass;
    private final Assignment assignment;
    private final PassMark pass;
    private final AssignmentToolbar toolbar;
    private final Figures<BookFilter.Only> figures = new Figures<>("Filter", this::toggle);
    private final BookGrid grid;
    private final Div detail = new Div();
    private final AttemptSelection attempt = new AttemptSelection();
    private List<LearnerGrade> grades = List.of();
    private List<LearnerTableRow> rows = List.of();
    private List<ExamStatus.Progress> progress = List.of();
    private BookFilter filter = BookFilter.NONE;
    private int polls;

    LearnersPane(AssignmentServices services, CourseClass courseClass, Assignment assignment) {
        this.services = services;
        this.courseClass = courseClass;
        this.assignment = assignment;
        List<Assignment> parts = services.assignments().partsOf(assignment.id());
        pass = PassMark.of(services.labs().of(parts.getFirst().lab()));
        grid = new BookGrid(assignment.isFinalExam() ? parts : List.of(), this::navigate);
        toolbar =
                new AssignmentToolbar(services, courseClass, assignment, paused -> setPaused(Optional.empty(), paused));
        boolean manages = services.desk().allows(courseClass, ClassPermission.MANAGE);
        boolean grantsExceptions = manages && !assignment.isPartOfFinalExam();
        if (grantsExceptions || toolbar.supervises()) {
            grid.addActions(
                    grantsExceptions,
                    toolbar.supervises(),
                    row -> editException(Optional.of(row)),
                    (learner, paused) -> setPaused(Optional.of(learner), paused));
        }
        addClassNames("page", "gradebook");
        detail.addClassName("detail");
        var content = new Div(grid, detail);
        content.addClassName("master-detail");
        parts.stream()
                .filter(part -> services.labs().isUnplayable(part.lab()))
                .forEach(part -> toolbar.add(UnplayableRevisionNotice.create(part, services.revisions(), manages)));
        add(toolbar, createFilters(grantsExceptions), content);
        refresh(true);
    }

    private Div createFilters(boolean grantsExceptions) {
        for (var only : BookFilter.Only.values()) {
            figures.with(only, only.words(), only.isHot());
        }
        figures.addClassName("grow");
        var search = new TextField();
        search.setPlaceholder("Search by name or ID");
        search.setAriaLabel("Find a learner");
        search.setClearButtonVisible(true);
        search.setValueChangeMode(ValueChangeMode.LAZY);
        search.addValueChangeListener(event -> applyFilter(filter.with(event.getValue())));
        var tools = new Div(figures, search);
        if (grantsExceptions) {
            tools.add(new Deed("Add exception…", () -> editException(Optional.empty())));
        }
        tools.addClassNames("desk-tools", "book-tools");
        return tools;
    }

    /// Opens the score sheet of a learner, or closes it.
    void select(Optional<PersonId> learner) {
        attempt.clear();
        showDetail(learner);
    }

    private void showDetail(Optional<PersonId> learner) {
        grid.setSheetOpen(learner.isPresent());
        detail.removeAll();
        detail.setVisible(learner.isPresent());
        learner.ifPresentOrElse(this::showSheet, grid::deselectAll);
    }

    private void showSheet(PersonId learner) {
        var grade = grades.stream()
                .filter(one -> one.learner().equals(learner))
                .findFirst()
                .orElseThrow(NotFoundException::new);
        rows.stream().filter(row -> row.id().equals(learner)).forEach(row -> {
            grid.select(row);
            row.allowance()
                    .ifPresent(allowance -> detail.add(ExceptionWords.note(
                            assignment.dates(), allowance, services.clock().instant())));
        });
        detail.add(
                assignment.isFinalExam()
                        ? new FinalExamPane(courseClass, services.finalExams().of(assignment.id(), learner))
                        : services.sheets().of(courseClass, assignment, grade.row(), attempt, this::reload));
    }

    private void reload() {
        refresh(true);
        showDetail(grid.asSingleSelect().getOptionalValue().map(LearnerTableRow::id));
    }

    /// Reads the clocks, and the grades if asked to or if somebody has started or submitted the exam.
    private void refresh(boolean withGrades) {
        ExamStatus exam = assignment.mode() == Mode.EXAM
                ? services.exams().status(assignment.id())
                : new ExamStatus(false, List.of());
        var current = exam.learners().stream().map(ExamStatus.Learner::progress).toList();
        if (withGrades || !current.equals(progress)) {
            progress = current;
            grades = services.gradebook().learnerGrades(assignment.id());
        }
        var clocks = exam.learners().stream()
                .collect(Collectors.toMap(one -> one.person().id(), Function.identity()));
        var allowances = services.assignments().allowances(assignment.id()).stream()
                .collect(Collectors.toMap(Allowance::learner, Function.identity()));
        rows = grades.stream()
                .map(grade -> new LearnerTableRow(
                        grade.row().learner(),
                        BookLine.of(grade, pass),
                        Optional.ofNullable(allowances.get(grade.learner())),
                        Optional.ofNullable(clocks.get(grade.learner())),
                        exam.paused()))
                .toList();
        toolbar.show(rows, exam.paused());
        applyFilter(filter);
    }

    private void toggle(BookFilter.Only only) {
        applyFilter(filter.toggle(only));
    }

    private void applyFilter(BookFilter next) {
        filter = next;
        var lines = rows.stream().map(LearnerTableRow::line).toList();
        for (var only : BookFilter.Only.values()) {
            figures.show(only, only.count(lines));
        }
        figures.press(next.only());
        grid.setEmptyStateText(rows.isEmpty() ? "This class has no learners yet." : "No learners match these filters.");
        grid.show(rows.stream().filter(row -> next.fits(row.line())).toList());
    }

    private void navigate(Optional<LearnerTableRow> row) {
        Desk.go(Desk.path(courseClass, "assignments", assignment.id())
                + row.map(one -> "/" + one.id().value()).orElse(""));
    }

    private void editException(Optional<LearnerTableRow> learner) {
        new ExceptionDialog(services, assignment, rows, learner).open(this::reload);
    }

    private void setPaused(Optional<PersonId> learner, boolean paused) {
        services.exams().setPaused(assignment.id(), learner, paused).ifPresent(Said::done);
        refresh(true);
    }

    @Override
    protected void onAttach(AttachEvent event) {
        if (assignment.mode() == Mode.EXAM) {
            event.getUI().setPollInterval(POLL_MILLIS);
            var polling = event.getUI().addPollListener(_ -> refresh(++polls % POLLS_PER_RELOAD == 0));
            addDetachListener(detach -> {
                detach.getUI().setPollInterval(-1);
                polling.remove();
                detach.unregisterListener();
            });
        }
    }
}
