package io.faultline.ui.course.assignments;

import com.vaadin.flow.component.combobox.ComboBox;
import com.vaadin.flow.component.combobox.MultiSelectComboBox;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.account.person.PersonId;
import io.faultline.course.Extensions;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.Member;
import io.faultline.typed.Typed;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.Said;
import io.faultline.ui.course.Told;
import io.faultline.ui.field.FigureField;
import io.faultline.ui.field.FormField;
import io.faultline.ui.field.SuggestionField;
import io.faultline.units.Plural;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Gives one or more learners extra time or another number of attempts, in place of their earlier exceptions.
final class ExceptionForm extends Div {

    private static final String UNCHANGED = "Nothing was changed.";

    private final Extensions extensions;
    private final Assignment given;
    private final Map<PersonId, Allowance> existing;
    private final MultiSelectComboBox<Member> learners = new MultiSelectComboBox<>("Learners");
    private final SuggestionField<Integer> extraTime = new SuggestionField<>(
            "Extra time", ExceptionForm::minutes, ExceptionWords::length, List.of("30 min", "2 h", "3 days"));
    private final FigureField attempts = new FigureField("Attempts", 0, Allowance.MOST_ATTEMPTS);
    private final TextField reason = new TextField("Reason");
    private final Span selection = new Span();
    private final NativeButton remove = new NativeButton("Remove exceptions…");
    private final Told told = new Told();

    ExceptionForm(
            Extensions extensions, Assignment given, List<Member> members, List<Allowance> existing, Runnable leave) {
        this.extensions = extensions;
        this.given = given;
        this.existing = existing.stream().collect(Collectors.toMap(Allowance::learner, Function.identity()));
        addClassName("exception-form");
        learners.setItems(members);
        learners.setItemLabelGenerator(member -> member.person().name());
        learners.setClearButtonVisible(true);
        learners.addValueChangeListener(_ -> selectionChanged());
        selection.addClassNames("dim", "s");
        selection.getElement().setAttribute("role", "status");
        extraTime.setHelperText("Such as 90 min, 2 h or 3 days; extends the due and closing dates");
        attempts.setHelperText("Blank: class default; 0: unlimited");
        reason.setHelperText("Visible to each selected learner");
        var save = new NativeButton("Save exception", _ -> save());
        save.addClassNames("btn", "primary");
        var cancel = new NativeButton("Cancel", _ -> leave.run());
        cancel.addClassName("btn");
        remove.addClassName("btn");
        remove.addClickListener(_ -> ExceptionsPane.askToRemove(extensions, given, withException()));
        var fields = new Div(extraTime, attempts, reason);
        fields.addClassName("fields");
        var acts = new Div(save, cancel, remove);
        acts.addClassName("act");
        add(picker(members), selection, fields, told, acts);
        selectionChanged();
        learners.focus();
    }

    /// Selects learners who share an exception, and shows it.
    void edit(List<Member> members, Allowance shared) {
        learners.setValue(members);
        show(shared);
    }

    private Div picker(List<Member> members) {
        var picker = new Div(learners);
        picker.addClassName("learner-picker");
        Map<String, List<Member>> sections = members.stream()
                .filter(member -> !member.identity().section().isEmpty())
                .collect(Collectors.groupingBy(
                        member -> member.identity().section(), TreeMap::new, Collectors.toList()));
        if (!sections.isEmpty()) {
            var section = new ComboBox<String>("Add a section", List.copyOf(sections.keySet()));
            section.addValueChangeListener(_ -> section.getOptionalValue().ifPresent(name -> {
                learners.select(sections.getOrDefault(name, List.of()));
                section.clear();
            }));
            picker.add(section);
        }
        var all = new NativeButton("Select all", _ -> learners.setValue(members));
        all.addClassName("btn");
        picker.add(all);
        return picker;
    }

    private void selectionChanged() {
        int selected = learners.getValue().size();
        List<Member> replaced = withException();
        selection.setText(Count.learners(selected) + " selected."
                + (replaced.isEmpty()
                        ? ""
                        : " Saving replaces " + Plural.of(replaced.size(), "existing exception", "existing exceptions")
                                + "."));
        remove.setVisible(!replaced.isEmpty());
        if (selected == 1 && Stream.of(extraTime, attempts, reason).allMatch(TextField::isEmpty)) {
            replaced.stream()
                    .flatMap(member ->
                            Stream.ofNullable(existing.get(member.person().id())))
                    .forEach(this::show);
        }
    }

    private List<Member> withException() {
        return learners.getValue().stream()
                .filter(member -> existing.containsKey(member.person().id()))
                .toList();
    }

    private void show(Allowance allowance) {
        extraTime.show(Optional.of(allowance.extraMinutes()).filter(minutes -> minutes > 0));
        attempts.show(allowance.attempts().map(BigDecimal::valueOf));
        reason.setValue(allowance.reason());
    }

    private void save() {
        FormField.faults(extraTime, attempts).or(this::grant).ifPresent(why -> told.refuse(UNCHANGED, why));
    }

    private Optional<String> grant() {
        List<Member> selected = List.copyOf(learners.getValue());
        if (!selected.isEmpty() && extraTime.read().isEmpty() && attempts.read().isEmpty()) {
            return Optional.of("Enter extra time, a number of attempts, or both.");
        }
        List<Allowance> allowances = selected.stream()
                .map(member -> new Allowance(
                        member.person().id(),
                        extraTime.read().orElse(0),
                        attempts.read().map(BigDecimal::intValueExact),
                        reason.getValue()))
                .toList();
        Optional<String> fault = extensions.grant(given.id(), allowances);
        if (fault.isEmpty()) {
            Said.done(ExceptionWords.who(selected) + ": " + ExceptionWords.of(allowances.getFirst()) + ".");
            Desk.again();
        }
        return fault;
    }

    private static Typed<Integer> minutes(String text) {
        return FormField.writing()
                .minutes(text)
                .then(minutes -> minutes.compareTo(BigDecimal.valueOf(Allowance.MOST_MINUTES)) > 0
                        ? new Typed.Unclear<>("Extra time can be at most 366 days.")
                        : new Typed.Read<>(minutes.intValueExact()));
    }
}
