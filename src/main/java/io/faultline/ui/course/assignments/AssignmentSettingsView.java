package io.faultline.ui.course.assignments;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.NotFoundException;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import io.faultline.account.person.Role;
import io.faultline.course.Assignments;
import io.faultline.course.Rubrics;
import io.faultline.course.administration.Undo;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.AssignmentResult;
import io.faultline.course.assignments.AssignmentTerms;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.exams.ExamSettings;
import io.faultline.course.exams.Exams;
import io.faultline.course.exams.RunningAttempts;
import io.faultline.lab.reader.DecisionLab;
import io.faultline.ui.course.AssignmentHeader;
import io.faultline.ui.course.Deed;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.DeskLayout;
import io.faultline.ui.course.EndingAttemptList;
import io.faultline.ui.course.GivenWords;
import io.faultline.ui.course.Said;
import io.faultline.ui.course.Told;
import io.faultline.ui.course.grades.AttemptLabs;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.units.Plural;
import jakarta.annotation.security.RolesAllowed;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The settings tab of an assignment: its form, scenario and rubrics.
@NullMarked
@Route(
        value = Desk.OF_CLASS + "/assignments/:" + Desk.ASSIGNMENT + Desk.NUMBER + "/settings",
        layout = DeskLayout.class)
@PageTitle("Assignment settings · Faultline")
@RolesAllowed(Role.INSTRUCTORS)
class AssignmentSettingsView extends Div implements BeforeEnterObserver {

    private final Desk desk;
    private final Assignments assignments;
    private final Exams exams;
    private final RunningAttempts running;
    private final OutsideAccess outside;
    private final Rubrics rubrics;
    private final Undo undo;
    private final AttemptLabs labs;
    private final Preview preview;
    private final InstantSource clock;

    AssignmentSettingsView(
            Desk desk,
            Assignments assignments,
            Exams exams,
            RunningAttempts running,
            OutsideAccess outside,
            Rubrics rubrics,
            Undo undo,
            AttemptLabs labs,
            Preview preview,
            InstantSource clock) {
        this.desk = desk;
        this.assignments = assignments;
        this.exams = exams;
        this.running = running;
        this.outside = outside;
        this.rubrics = rubrics;
        this.undo = undo;
        this.labs = labs;
        this.preview = preview;
        this.clock = clock;
        addClassNames("page", "assignment");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        removeAll();
        var courseClass = desk.classAt(event);
        var assignment = desk.partOrWholeAt(event, courseClass).orElseThrow(NotFoundException::new);
        if (assignment.isPartOfFinalExam()) {
            event.forwardTo(Desk.path(courseClass, "assignments", assignment.wholeId(), "settings")
                    .substring(1));
            return;
        }
        boolean editable = desk.allows(courseClass, ClassPermission.MANAGE);
        List<Assignment> parts = assignments.partsOf(assignment.id());
        add(
                createHeader(courseClass, assignment, parts, editable),
                createForm(courseClass, assignment, parts, editable));
        if (DecisionLab.is(assignment.lab().id())) {
            labs.of(assignment.lab()).stream()
                    .flatMap(lab -> lab.situations().pool().stream())
                    .forEach(situation -> add(new ScenarioPane(situation)));
        }
        parts.forEach(part -> rubrics.questions(part.id())
                .forEach(question -> add(new RubricPane(rubrics, courseClass, part, question, editable))));
    }

    private Div createHeader(CourseClass courseClass, Assignment assignment, List<Assignment> parts, boolean editable) {
        var header = new AssignmentHeader(desk, courseClass, assignment, AssignmentHeader.Tab.SETTINGS);
        var lab = assignment.lab();
        if (!assignment.isFinalExam()) {
            header.add(previewButton("Preview as a learner", assignment));
        }
        if (editable && courseClass.isOpen()) {
            header.add(new Deed("Duplicate…", () -> {
                if (getChildren().noneMatch(DuplicateForm.class::isInstance)) {
                    addComponentAtIndex(1, new DuplicateForm(assignments, courseClass, assignment, clock.instant()));
                }
            }));
        }
        if (editable) {
            header.add(new Deed("Remove…", () -> RemovalQuestion.open(assignments, undo, courseClass, assignment)));
        }
        if (assignment.isFinalExam()) {
            var previews = new Div();
            previews.addClassNames("act", "assignment-summary");
            parts.forEach(part -> previews.add(
                    previewButton("Preview " + part.partName(), part).small()));
            return new Div(header, previews);
        }
        String source = DecisionLab.is(lab.id())
                ? "scenario"
                : "lab revision " + lab.revision() + " · " + GivenWords.seeds(assignment.seeds());
        var fixed = new Span(assignment.mode().shown() + " · " + Plural.of(lab.possible(), "point") + " · " + source);
        fixed.addClassNames("dim", "s");
        return new Div(header, fixed);
    }

    private Deed previewButton(String text, Assignment assignment) {
        return new Deed(
                text,
                () -> preview.open(
                        assignment.lab().id(),
                        assignment.mode(),
                        assignment.lab().hash()));
    }

    private Div createForm(CourseClass courseClass, Assignment assignment, List<Assignment> parts, boolean editable) {
        var others = assignments.of(courseClass.id()).stream()
                .filter(other -> !other.id().equals(assignment.id()))
                .toList();
        var context = new AssignmentForm.ClassContext(
                others,
                exams.withholding(courseClass.id()),
                outside.createPane(courseClass),
                LocalTimes.ofBrowser(),
                clock.instant());
        ExamSettings exam = exams.settings(assignment.id());
        Map<Assignment, ExamSettings> partSettings = new LinkedHashMap<>();
        parts.stream()
                .filter(Assignment::isPartOfFinalExam)
                .forEach(part -> partSettings.put(part, exams.settings(part.id())));
        var form = new AssignmentForm(context, assignment, exam, partSettings);
        if (!editable) {
            form.makeReadOnly();
            return form;
        }
        var errors = new Told();
        form.onChange(errors::hush);
        var save = new Deed(
                "Save settings",
                () -> form.validate()
                        .ifPresentOrElse(
                                why -> errors.refuse("Nothing was changed.", why),
                                () -> confirmAndSave(
                                        assignment, exam, withEditedLimits(form.settings(), partSettings), errors)));
        var hint = new Span("Changes also apply to attempts in progress, and grades are recalculated.");
        hint.addClassNames("dim", "s");
        var actions = new Div(save.primary(), hint);
        actions.addClassName("act");
        var footer = new Div(errors, actions);
        footer.addClassName("form-foot");
        return new Div(form, footer);
    }

    private void confirmAndSave(Assignment before, ExamSettings examBefore, AssignmentSettings after, Told errors) {
        // A group that was not edited keeps its stored values, which a colleague may have changed.
        Assignment stored = assignments.find(before.id());
        ExamSettings exam = after.exam().equals(examBefore) ? exams.settings(before.id()) : after.exam();
        Dates dates = after.dates().equals(before.dates()) ? stored.dates() : after.dates();
        LateRule late = after.terms().equals(termsOf(before))
                ? stored.late()
                : after.terms().late();
        EndingAttemptList.confirm(
                assignments.partsOf(before.id()).stream()
                        .flatMap(part -> running
                                .endedBySettings(
                                        part.id(),
                                        dates,
                                        late,
                                        part.isPartOfFinalExam()
                                                ? after.partLimits()
                                                        .getOrDefault(
                                                                part.id(),
                                                                exams.settings(part.id())
                                                                        .limitMinutes())
                                                : exam.limitMinutes())
                                .stream())
                        .toList(),
                () -> save(before, examBefore, after, errors));
    }

    private static AssignmentSettings withEditedLimits(AssignmentSettings all, Map<Assignment, ExamSettings> before) {
        var edited = new LinkedHashMap<>(all.partLimits());
        before.forEach((part, settings) -> edited.remove(part.id(), settings.limitMinutes()));
        return new AssignmentSettings(all.terms(), all.weight(), all.dates(), all.exam(), edited);
    }

    private static AssignmentTerms termsOf(Assignment assignment) {
        return new AssignmentTerms(assignment.title(), assignment.attempts(), assignment.late());
    }

    /// Stores only the groups of settings that were edited, so that a colleague's change to another group stays.
    private void save(Assignment before, ExamSettings examBefore, AssignmentSettings after, Told errors) {
        List<String> problems = new ArrayList<>();
        AssignmentId id = before.id();
        // Dates first: under the old dates, "no credit for late work" could end attempts in progress.
        if (!after.dates().equals(before.dates())
                && assignments.changeDates(id, after.dates()) instanceof AssignmentResult.Refused(var why)) {
            problems.add(why);
        }
        if (!after.terms().equals(termsOf(before))
                && assignments.change(id, after.terms()) instanceof AssignmentResult.Refused(var why)) {
            problems.add(why);
        }
        if (after.weight().compareTo(before.weight()) != 0) {
            assignments
                    .changeWeights(before.classId(), Map.of(id, after.weight()))
                    .ifPresent(problems::add);
        }
        if (!after.exam().equals(examBefore)) {
            exams.configure(id, after.exam()).ifPresent(problems::add);
        }
        after.partLimits()
                .forEach((part, minutes) -> exams.configure(
                                part, exams.settings(part).withLimit(minutes))
                        .ifPresent(problems::add));
        if (problems.isEmpty()) {
            Said.done("The settings were saved.");
            Desk.again();
        } else {
            errors.refuse("Some settings were not saved.", String.join("\n", problems));
        }
    }
}
