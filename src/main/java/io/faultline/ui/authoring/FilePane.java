package io.faultline.ui.authoring;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Nav;
import com.vaadin.flow.component.html.Pre;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.component.notification.Notification;
import io.faultline.authoring.AuthoringException;
import io.faultline.authoring.DraftFile;
import io.faultline.authoring.DraftLimits;
import io.faultline.authoring.LabDrafts;
import io.faultline.authoring.LintReport;
import io.faultline.authoring.SaveResult;
import io.faultline.ui.course.Question;
import io.faultline.ui.course.Said;
import io.faultline.ui.course.Told;
import io.faultline.units.Plural;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.security.access.AccessDeniedException;

/// The files of a draft: their list, the one that is open, and what to do when it cannot be saved.
final class FilePane extends Div {
    private static final int UNDO_MILLIS = 15_000;
    private static final long NO_CONFLICT = -1;

    private final LabDrafts drafts;
    private final String lab;
    private final String backupKey;
    private final Runnable changed;
    private final UnorderedList list = new UnorderedList();
    private final Map<String, NativeButton> entries = new LinkedHashMap<>();
    private final H2 name = new H2();
    private final Div fileActions;
    private final Told told = new Told();
    private final Div conflict = Controls.box("lab-conflict");
    private final Div text = Controls.box("lab-text-place");
    private DraftTextEditor editor;
    private List<LintReport.Item> findings = List.of();
    private boolean unsaved;
    private long conflictingVersion = NO_CONFLICT;
    private String conflictingText = "";

    /// Opens `lab.yaml`, or a file of which the browser has unsaved text.
    ///
    /// @param changed runs after each change to the draft
    FilePane(LabDrafts drafts, String lab, String backupKey, Runnable changed) {
        this.drafts = drafts;
        this.lab = lab;
        this.backupKey = backupKey;
        this.changed = changed;
        addClassName("lab-files");
        var files = new Nav(
                Controls.box("lab-pane-head", new H2("Files"), Controls.button("Add file…", this::add, "small")), list);
        files.setAriaLabel("Files");
        name.addClassName("mono");
        fileActions = Controls.box(
                "lab-actions",
                Controls.button("Rename…", this::rename, "small"),
                Controls.button("Delete file…", this::confirmDelete, "small"));
        add(files, new Section(Controls.box("lab-pane-head", name, fileActions), told, conflict, text));
        editor = load(DraftLimits.DEFINITION);
        showList();
        DraftTextEditor.findUnsaved(this, backupKey, path -> {
            if (!path.equals(editor.path())) {
                open(path);
            }
        });
    }

    /// Returns whether the open file has text that could not be saved.
    boolean hasUnsavedText() {
        return unsaved;
    }

    void mark(List<LintReport.Item> current) {
        findings = current;
        editor.mark(findings);
        showList();
    }

    void goTo(LintReport.Item finding) {
        String path = entries.containsKey(finding.file()) ? finding.file() : DraftLimits.DEFINITION;
        if (!path.equals(editor.path())) {
            open(path);
        }
        editor.goTo(path.equals(finding.file()) ? finding.line() : 0, finding.value());
    }

    void open(String path) {
        if (unsaved) {
            Said.done("Your unsaved text is kept in this browser. Open “" + editor.path() + "” to get it back.");
        }
        editor = load(path);
        editor.mark(findings);
        showList();
    }

    private DraftTextEditor load(String path) {
        var loaded = new DraftTextEditor(backupKey, drafts.read(lab, path), this::save);
        clearFailure();
        name.setText(path);
        fileActions.setVisible(!path.equals(DraftLimits.DEFINITION));
        text.removeAll();
        text.add(loaded);
        return loaded;
    }

    /// Keeps the buttons while the paths are the same, so that they keep the focus.
    private void showList() {
        List<String> paths = drafts.paths(lab).stream()
                .sorted(Comparator.comparing((String path) -> !path.equals(DraftLimits.DEFINITION))
                        .thenComparing(path -> path.contains("/"))
                        .thenComparing(path -> path.startsWith("solutions/")))
                .toList();
        if (!paths.equals(List.copyOf(entries.keySet()))) {
            entries.clear();
            list.removeAll();
            for (String path : paths) {
                var entry = new NativeButton(path, _ -> open(path));
                entries.put(path, entry);
                list.add(new ListItem(entry));
            }
        }
        entries.forEach((path, entry) -> {
            long count =
                    findings.stream().filter(one -> one.file().equals(path)).count();
            entry.getElement()
                    .setAttribute("aria-current", String.valueOf(path.equals(editor.path())))
                    .setAttribute("data-findings", count == 0 ? "" : String.valueOf(count))
                    .setAttribute(
                            "aria-label", count == 0 ? path : path + ", " + Plural.of(count, "finding", "findings"));
        });
    }

    private Optional<Long> save(DraftFile edited) {
        try {
            switch (drafts.save(lab, edited)) {
                case SaveResult.Saved(long version) -> {
                    clearFailure();
                    showList();
                    changed.run();
                    return Optional.of(version);
                }
                case SaveResult.Conflict(var stored) -> {
                    conflictingText = edited.text();
                    // Drawing the same conflict again would close the other version while it is being read.
                    if (stored.version() != conflictingVersion) {
                        showConflict(stored);
                    }
                }
            }
        } catch (AuthoringException refused) {
            told.refuse("The file was not saved.", refused.reason());
        } catch (AccessDeniedException gone) {
            told.refuse("The file was not saved.", "The lab was deleted, or you can no longer edit it.");
        }
        unsaved = true;
        return Optional.empty();
    }

    private void clearFailure() {
        unsaved = false;
        conflictingVersion = NO_CONFLICT;
        told.hush();
        conflict.removeAll();
    }

    private void showConflict(DraftFile stored) {
        conflictingVersion = stored.version();
        conflict.removeAll();
        changed.run();
        told.refuse(
                "This file was " + (stored.exists() ? "changed" : "renamed or deleted")
                        + " in another tab or by another instructor.",
                "Your text has not been saved. Choose which version to keep.");
        var choices = Controls.box(
                "lab-actions",
                Controls.button("Keep my version", () -> editor.overwrite(stored.version())),
                Controls.button(
                        "Discard my version", () -> discard(stored.exists() ? stored.path() : DraftLimits.DEFINITION)));
        conflict.add(choices);
        if (stored.exists()) {
            choices.add(Controls.button("Keep both…", this::keepBoth));
            var other = new Pre(stored.text());
            other.getElement().setAttribute("tabindex", "0");
            conflict.add(new NativeDetails("Show the other version", other));
        }
    }

    private void keepBoth() {
        var dialog = new NameDialog("Save your version as a new file", "File name", "Save file", typed -> {
            drafts.addFile(lab, DraftLimits.normalize(typed), conflictingText);
            discard(DraftLimits.normalize(typed));
        });
        dialog.field().setValue(editor.path().replaceFirst("\\.\\w+$", "-mine$0"));
        dialog.open();
    }

    /// Closes the open file without its unsaved text, and opens another.
    private void discard(String next) {
        editor.discardUnsaved();
        unsaved = false;
        openAfterChange(next);
    }

    private void openAfterChange(String path) {
        open(path);
        editor.goTo(0, "");
        changed.run();
    }

    private void add() {
        var dialog = new NameDialog("Add a file", "File name", "Add file", typed -> {
            drafts.addFile(lab, DraftLimits.normalize(typed), "");
            openAfterChange(DraftLimits.normalize(typed));
        });
        dialog.field().setHelperText("Such as text/20-drain.md, solutions/wrong-no-drain.yaml or media/sites.svg");
        dialog.open();
    }

    private void rename() {
        var dialog = new NameDialog("Rename a file", "File name", "Rename file", typed -> {
            if (unsaved) {
                told.refuse("The file was not renamed.", "Its text must be saved first.");
                return;
            }
            drafts.renameFile(lab, editor.path(), DraftLimits.normalize(typed));
            openAfterChange(DraftLimits.normalize(typed));
        });
        dialog.field().setValue(editor.path());
        dialog.field().setHelperText("If lab.yaml or a text refers to this file, change the name there too.");
        dialog.open();
    }

    private void confirmDelete() {
        DraftFile file = drafts.read(lab, editor.path());
        String size = "It has " + Plural.of(file.text().lines().count(), "line", "lines")
                + ". Published revisions do not change.";
        new Question("Delete “" + file.path() + "”?", size, "Cancel", "Delete file", () -> delete(file)).open();
    }

    private void delete(DraftFile file) {
        try {
            drafts.deleteFile(lab, file.path(), editor.version());
        } catch (AuthoringException refused) {
            told.refuse("The file was not deleted.", refused.reason());
            return;
        }
        discard(DraftLimits.DEFINITION);
        var notice = new Notification();
        Runnable undo = () -> {
            notice.close();
            restore(file);
        };
        notice.add(Controls.box(
                "undo-notice", new Span("“" + file.path() + "” was deleted."), Controls.button("Undo", undo, "small")));
        notice.setDuration(UNDO_MILLIS);
        notice.setPosition(Notification.Position.BOTTOM_START);
        notice.open();
    }

    private void restore(DraftFile file) {
        try {
            drafts.addFile(lab, file.path(), file.text());
            openAfterChange(file.path());
        } catch (AuthoringException refused) {
            told.refuse("The file was not restored.", refused.reason());
        }
    }
}
