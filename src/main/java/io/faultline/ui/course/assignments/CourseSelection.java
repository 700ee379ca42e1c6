package io.faultline.ui.course.assignments;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Span;
import io.faultline.course.assignments.Assignment;
import io.faultline.lab.Mode;
import io.faultline.ui.course.assignments.CourseOutline.Group;
import io.faultline.ui.course.assignments.CourseOutline.Item;
import io.faultline.ui.exam.DurationText;
import io.faultline.ui.form.FieldOption;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormPanel;
import io.faultline.ui.form.FormSpec;
import io.faultline.ui.form.FormValues;
import io.faultline.units.Plural;
import io.faultline.workbench.model.Restrictions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The check boxes of the labs and incidents to assign, under a summary. The core course is selected at first.
final class CourseSelection extends NativeDetails {

    private final CourseOutline outline;
    private final Set<String> assigned;
    private final Map<FieldSpec<List<String>>, Group> groups = new LinkedHashMap<>();
    private final FormPanel panel;
    private final Span description = new Span();

    /// Creates the selection.
    ///
    /// @param assigned the IDs of the labs that the class already has, which cannot be selected
    CourseSelection(CourseOutline outline, Set<String> assigned) {
        this.outline = outline;
        this.assigned = assigned;
        for (Group group : outline.groups()) {
            List<FieldOption<String>> options =
                    group.items().stream().map(this::option).toList();
            groups.put(
                    FormFields.multiChoice("group-" + groups.size(), group.title(), options)
                            .optional(),
                    group);
        }
        panel = new FormPanel(FormSpec.of(List.copyOf(groups.keySet())));
        onChange(() -> description.setText(describe()));

        var presets = new Div();
        presets.addClassName("act");
        if (outline.hasCoreCourse()) {
            presets.add(preset("Select the core course", item -> item.unit().isPresent()));
        }
        presets.add(preset("Select all labs", item -> !item.lab().isIncident()), preset("Clear selection", _ -> false));
        var change = new Span("Change selection");
        change.addClassName("change");
        getSummary().add(description, change);
        setContent(new Div(presets, panel));
        addClassName("course-selection");

        select(item -> item.unit().isPresent());
        setOpen(selected().isEmpty());
    }

    private FieldOption<String> option(Item item) {
        var option = FieldOption.of(item.lab().id(), item.label());
        if (assigned.contains(item.lab().id())) {
            return option.disabledBecause("Already assigned");
        }
        return (item.unit().isPresent() ? option.tagged("core") : option)
                .disabledBecause(item.modeFor(Mode.GUIDED).isEmpty() ? "Exam only. Assign it on its own." : "");
    }

    private NativeButton preset(String text, Predicate<Item> wanted) {
        var button = new NativeButton(text, _ -> select(wanted));
        button.addClassNames("btn", "small");
        return button;
    }

    private void select(Predicate<Item> wanted) {
        FormValues values = panel.values();
        for (var group : groups.entrySet()) {
            values = values.with(
                    group.getKey(),
                    group.getValue().items().stream()
                            .filter(wanted)
                            .map(item -> item.lab().id())
                            .toList());
        }
        panel.setValues(values);
    }

    void onChange(Runnable listener) {
        panel.onChange(_ -> listener.run());
    }

    /// Returns the selected items in the order of the outline.
    List<Item> selected() {
        List<Item> selected = new ArrayList<>();
        groups.forEach((field, group) -> group.items().stream()
                .filter(item -> panel.values().get(field).contains(item.lab().id()))
                .forEach(selected::add));
        return selected;
    }

    private String describe() {
        List<Item> selected = selected();
        List<Item> core =
                outline.items().stream().filter(item -> item.unit().isPresent()).toList();
        List<Item> remaining = core.stream()
                .filter(item -> !assigned.contains(item.lab().id()))
                .toList();
        if (selected.isEmpty()) {
            return !core.isEmpty() && remaining.isEmpty()
                    ? "The core course is already assigned. Nothing else is selected."
                    : "Nothing is selected.";
        }
        long incidents =
                selected.stream().filter(item -> item.lab().isIncident()).count();
        List<String> counts = new ArrayList<>();
        if (incidents < selected.size()) {
            counts.add(Plural.of(selected.size() - incidents, "lab"));
        }
        if (incidents > 0) {
            counts.add(Plural.of(incidents, "incident"));
        }
        int minutes = selected.stream().mapToInt(item -> item.lab().minutes()).sum();
        String content = String.join(" and ", counts) + ", about " + DurationText.of(Duration.ofMinutes(minutes));
        if (!selected.equals(remaining)) {
            return "Selected: " + content;
        }
        return remaining.size() == core.size()
                ? "Core course: " + content
                : "Rest of the core course: " + content + " (" + (core.size() - remaining.size())
                        + " already assigned)";
    }

    /// Incident series share their causes, so any of them can give an incident exam away.
    String describeOverlap(List<Assignment> withholding) {
        List<String> selected = selected().stream().map(item -> item.lab().id()).toList();
        String titles = withholding.stream()
                .filter(other -> selected.stream()
                        .anyMatch(
                                id -> Restrictions.closeTogether(id, other.lab().id())))
                .map(other -> "“" + other.title() + "”")
                .collect(Collectors.joining(", "));
        return titles.isEmpty()
                ? ""
                : "Incidents are withheld from practice for " + titles + ". Learners can still work on the incidents "
                        + "that you assign here and read their debriefs, except while they sit an exam.";
    }
}
