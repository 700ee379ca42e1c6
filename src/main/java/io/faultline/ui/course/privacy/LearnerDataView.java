package io.faultline.ui.course.privacy;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.AttachmentType;
import com.vaadin.flow.component.html.DescriptionList;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.H4;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.NotFoundException;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.streams.DownloadHandler;
import com.vaadin.flow.server.streams.DownloadResponse;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.Role;
import io.faultline.course.administration.AuditTrail;
import io.faultline.course.administration.Undo;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.UndoableAction;
import io.faultline.privacy.DataCounts;
import io.faultline.privacy.DeletionResult;
import io.faultline.privacy.LearnerData;
import io.faultline.privacy.LearnerExport;
import io.faultline.privacy.LearnerSummary;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.DeskLayout;
import io.faultline.ui.course.Question;
import io.faultline.ui.course.RequiresPermission;
import io.faultline.ui.course.Said;
import io.faultline.ui.course.Told;
import io.faultline.ui.course.UndoNotice;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import jakarta.annotation.security.RolesAllowed;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Shows what is stored about a learner, and exports or deletes it.
@Route(value = Desk.OF_CLASS + "/learner/:" + LearnerDataView.PERSON + Desk.NUMBER, layout = DeskLayout.class)
@PageTitle("Learner data · Faultline")
@RolesAllowed(Role.INSTRUCTORS)
@RequiresPermission(ClassPermission.ADMINISTER)
class LearnerDataView extends Div implements BeforeEnterObserver {

    static final String PERSON = "person";

    private static final String BACKUPS =
            "Existing backups, downloaded files and a learning platform keep their copies.";

    private final Desk desk;
    private final LearnerData data;
    private final AuditTrail trail;
    private final Undo undo;

    /// The learner whom the address names.
    private record Target(CourseClass courseClass, PersonId id) {}

    LearnerDataView(Desk desk, LearnerData data, AuditTrail trail, Undo undo) {
        this.desk = desk;
        this.data = data;
        this.trail = trail;
        this.undo = undo;
        addClassNames("page", "learner-data");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        var target = new Target(
                desk.classAt(event), new PersonId(Desk.number(event, PERSON).orElseThrow()));
        show(target, find(target).orElseThrow(NotFoundException::new));
    }

    private Optional<LearnerSummary> find(Target target) {
        return data.find(target.courseClass().id(), target.id());
    }

    private void show(Target target, LearnerSummary learner) {
        removeAll();
        var back = new Anchor(Desk.path(target.courseClass(), "roster"), "‹ Roster");
        back.addClassName("back");
        var title = new H3("Data of " + learner.name());
        title.setId("learner-data-title");
        title.getElement().setAttribute("tabindex", "-1");
        var head = new Div(back, title);
        head.addClassName("page-head");
        add(head, section("Stored data", counts(learner.counts())));
        learner.deletion()
                .ifPresentOrElse(
                        action -> add(pending(target, action)), () -> add(export(target, learner), deletion(target)));
    }

    /// Shows the present state, and moves the focus away from a button that no longer exists.
    private void refresh(Target target) {
        find(target)
                .ifPresentOrElse(
                        learner -> {
                            show(target, learner);
                            getElement().executeJs("this.querySelector('#learner-data-title').focus()");
                        },
                        () -> Desk.go(Desk.path(target.courseClass(), "roster")));
    }

    private static DescriptionList counts(DataCounts counts) {
        var list = new DescriptionList();
        BiConsumer<String, Long> row = (label, count) ->
                list.add(new DescriptionList.Term(label), new DescriptionList.Description(Units.count(count)));
        row.accept("Attempts and sandboxes", counts.attempts());
        row.accept("Typed commands", counts.commands());
        row.accept("Manual grades", counts.manualGrades());
        row.accept("Exceptions", counts.exceptions());
        row.accept("Messages and help requests", counts.messages());
        row.accept("Workshops", counts.workshops());
        row.accept("External identities", counts.externalIdentities());
        row.accept("Audit entries", counts.auditEntries());
        return list;
    }

    private Section export(Target target, LearnerSummary learner) {
        var warning = new Told();
        warnOfUnreleased(warning, learner);
        var download = new Div();
        download.getElement().setAttribute("role", "status");
        var button = button("Export data", () -> {
            var current = find(target).filter(found -> found.deletion().isEmpty());
            if (current.isEmpty()) {
                refresh(target);
                return;
            }
            warnOfUnreleased(warning, current.get());
            download.removeAll();
            download.add(link(data.export(target.courseClass().id(), target.id())));
        });
        return section(
                "Export",
                new Paragraph("A zip file with everything that is stored about this learner, including their private "
                        + "workshops and sandboxes. Each export is recorded in the audit log."),
                warning,
                actions(button, download));
    }

    private static void warnOfUnreleased(Told warning, LearnerSummary learner) {
        if (learner.unreleased().isEmpty()) {
            warning.hush();
        } else {
            warning.note("The export contains unreleased grades for:", String.join("\n", learner.unreleased()));
        }
    }

    private static Anchor link(LearnerExport export) {
        var link = new Anchor(
                DownloadHandler.fromInputStream(
                        _ -> new DownloadResponse(export.open(), export.fileName(), "application/zip", export.size())),
                AttachmentType.DOWNLOAD,
                "Download " + export.fileName());
        link.addClassNames("btn", "primary");
        return link;
    }

    private Section deletion(Target target) {
        var button = button(
                "Delete learner…",
                () -> withCurrent(
                        target,
                        learner -> new Question(
                                        "Delete " + learner.name() + "?",
                                        "This deletes the account with " + DeletionTexts.work(learner.counts())
                                                + ". The learner is signed out at once. " + auditWarning(target)
                                                + UndoNotice.HINT,
                                        "Cancel",
                                        "Delete learner",
                                        () -> report(
                                                target,
                                                data.delete(target.courseClass().id(), target.id())))
                                .open()));
        button.addClassName("hot");
        return section(
                "Delete",
                new Paragraph("Deleting ends the learner's access, and hides them from the roster, the gradebook and "
                        + "exports. After 24 hours the data is deleted permanently, and the audit log is redacted. "
                        + BACKUPS),
                actions(button));
    }

    private Section pending(Target target, UndoableAction action) {
        var restore = button("Undo deletion", () -> {
            Said.done(undo.undo(action.id()).orElse("The learner has been restored."));
            refresh(target);
        });
        var erase = button(
                "Delete permanently now…",
                () -> withCurrent(
                        target,
                        learner -> new Question(
                                        "Delete " + learner.name() + " permanently?",
                                        "This deletes the account with " + DeletionTexts.work(learner.counts())
                                                + ", and redacts the audit log. " + auditWarning(target)
                                                + "It cannot be undone.",
                                        "Cancel",
                                        "Delete permanently",
                                        () -> report(
                                                target,
                                                data.deleteNow(
                                                        target.courseClass().id(), target.id())))
                                .open()));
        erase.addClassName("hot");
        return section(
                "Deletion scheduled",
                new Paragraph(action.doneBy() + " deleted this learner, who is now hidden and cannot sign in. The data "
                        + "will be deleted permanently on "
                        + LocalTimes.ofBrowser().inFull(action.expiresAt()) + ". "
                        + BACKUPS),
                actions(restore, erase));
    }

    /// Reads the counts again for a dialog, because the page may have been open for a long time.
    private void withCurrent(Target target, Consumer<LearnerSummary> then) {
        find(target).ifPresentOrElse(then, () -> refresh(target));
    }

    private String auditWarning(Target target) {
        return DeletionTexts.auditWarning(trail.verify(target.courseClass().id()));
    }

    private void report(Target target, DeletionResult result) {
        switch (result) {
            case DeletionResult.Scheduled(long action) ->
                UndoNotice.show(undo, action, "The learner has been deleted.");
            case DeletionResult.Erased(var redaction) ->
                Said.done("The learner has been deleted permanently, and "
                        + Plural.of(redaction.redacted(), "audit entry", "audit entries") + " redacted.");
            case DeletionResult.Refused(var reason) -> Said.done(reason);
        }
        refresh(target);
    }

    private static NativeButton button(String label, Runnable action) {
        var button = new NativeButton(label, _ -> action.run());
        button.addClassName("btn");
        return button;
    }

    private static Div actions(Component... controls) {
        var row = new Div(controls);
        row.addClassName("learner-data-actions");
        return row;
    }

    private static Section section(String title, Component... content) {
        var section = new Section(new H4(title));
        section.add(content);
        return section;
    }
}
