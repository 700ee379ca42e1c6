package io.faultline.ui.builder;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Header;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.blueprint.edit.EnvironmentDocument;
import io.faultline.blueprint.edit.EnvironmentItem;
import io.faultline.blueprint.edit.InvalidEditException;
import io.faultline.blueprint.edit.ItemKind;
import io.faultline.ui.course.Question;
import io.faultline.ui.course.Told;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormError;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormModal;
import io.faultline.ui.form.FormSpec;
import io.faultline.ui.form.FormValues;
import io.faultline.workbench.SandboxReplays;
import io.faultline.workbench.SavedEnvironments;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Edits one environment. Each change is checked and stored before it is shown.
final class EnvironmentEditor extends Div {

    private static final int MAX_UNDO_STEPS = 20;

    private record UndoStep(SavedEnvironments.Stored before, String description) {}

    private final SavedEnvironments environments;
    private final Map<ItemKind, ItemSection> sections = new EnumMap<>(ItemKind.class);
    private final Deque<UndoStep> undoSteps = new ArrayDeque<>();
    private final H1 heading = new H1();
    private final Paragraph status = BuilderControls.note("Changes are saved automatically.");
    private final Told message = new Told();
    private final NativeButton renameButton = BuilderControls.button("Rename", this::rename);
    private final NativeButton undoButton = new NativeButton("Undo", _ -> undo());
    private final SandboxLauncher launcher;
    private final EnvironmentPreview preview;
    private EnvironmentDocument document;
    /// A download reads it without the session lock.
    private volatile SavedEnvironments.Stored stored;

    EnvironmentEditor(SavedEnvironments environments, SandboxReplays replays, SavedEnvironments.Stored initial) {
        this.environments = environments;
        stored = initial;
        document = initial.document();
        preview = new EnvironmentPreview(() -> document, this::edit);
        addClassName("builder");
        undoButton.addClassName("btn");
        launcher = new SandboxLauncher(environments, replays, message);
        status.getElement().setAttribute("role", "status");
        var lists = new Div();
        lists.addClassName("builder-items");
        for (ItemKind kind : ItemKind.values()) {
            var section = new ItemSection(kind, () -> edit(document.newItem(kind)), this::edit, this::confirmRemoval);
            sections.put(kind, section);
            lists.add(section);
        }
        Div actions = BuilderControls.actions(
                renameButton,
                undoButton,
                BuilderControls.download(() -> stored),
                launcher.link(),
                BuilderControls.button("Start environment", this::start, "primary"));
        add(new Header(new Div(heading, status), actions, message), lists, preview);
        refresh();
    }

    private void refresh() {
        heading.setText(document.name());
        undoButton.setEnabled(!undoSteps.isEmpty());
        sections.forEach((kind, section) -> section.show(document.items(kind)));
        launcher.refresh(stored.id(), document);
        preview.refresh();
        message.hush();
    }

    private void save(EnvironmentDocument next, String description) {
        if (next.yaml().equals(document.yaml())) {
            return;
        }
        var step = new UndoStep(stored, description);
        stored = environments.save(stored, next);
        document = next;
        undoSteps.addLast(step);
        if (undoSteps.size() > MAX_UNDO_STEPS) {
            undoSteps.removeFirst();
        }
        status.setText("Saved: " + description + ".");
        refresh();
    }

    private void undo() {
        UndoStep step = undoSteps.getLast();
        EnvironmentDocument previous = step.before().document();
        try {
            stored = environments.save(stored, previous);
        } catch (InvalidEditException refused) {
            message.refuse("Nothing was changed.", refused.reason());
            return;
        }
        document = previous;
        undoSteps.removeLast();
        status.setText("Undone: " + step.description() + ".");
        refresh();
        if (undoSteps.isEmpty()) {
            renameButton.focus();
        }
    }

    private void edit(EnvironmentItem item) {
        String noun = item.kind().noun();
        String title = item.isNew() ? "Add " + noun : "Edit " + noun + " " + item.name();
        openForm(title, item.isNew() ? "Add" : "Save", ItemForms.of(document, item), values -> {
            Map<String, String> changes = ItemFields.changes(values);
            String subject = (noun + " " + changes.getOrDefault("name", item.get("name"))).strip();
            save(document.with(item, changes), (item.isNew() ? "added " : "changed ") + subject);
        });
    }

    private void rename() {
        FieldSpec<String> name = FormFields.text("name", "Name").withDefault(document.name());
        openForm(
                "Rename environment",
                "Save",
                FormSpec.of(name),
                values -> save(document.withName(values.get(name)), "renamed the environment"));
    }

    private static void openForm(String title, String verb, FormSpec form, Consumer<FormValues> onSubmit) {
        var dialog = new FormModal(title, verb, form.defaults(), values -> {
            try {
                onSubmit.accept(values);
                return List.of();
            } catch (InvalidEditException refused) {
                return errorsOf(form, refused);
            }
        });
        dialog.addClassName("builder-dialog");
        dialog.open();
    }

    /// Returns the errors in the order of the fields, because the first one gets the focus.
    private static List<FormError> errorsOf(FormSpec form, InvalidEditException refused) {
        List<FormError> errors = form.fields().stream()
                .flatMap(field -> Stream.ofNullable(refused.fieldErrors().get(field.key()))
                        .map(text -> FormError.at(field, text)))
                .toList();
        return errors.isEmpty() ? List.of(FormError.general(refused.reason())) : errors;
    }

    /// Removes an item at once, unless others depend on it.
    private void confirmRemoval(EnvironmentItem item) {
        ItemSection section = Objects.requireNonNull(sections.get(item.kind()));
        EnvironmentDocument next = document.without(item);
        String subject = item.kind().noun() + " " + item.name();
        Runnable removal = () -> section.attempt(() -> {
            save(next, "removed " + subject);
            section.focusAddButton();
        });
        List<String> losses = ItemDescriptions.alsoRemoved(item, document, next);
        if (losses.isEmpty()) {
            removal.run();
        } else {
            new Question(
                            "Remove " + subject + "?",
                            "This also removes " + String.join("; ", losses) + ".",
                            "Cancel",
                            "Remove",
                            removal)
                    .open();
        }
    }

    private void start() {
        launcher.start(stored, document);
    }
}
