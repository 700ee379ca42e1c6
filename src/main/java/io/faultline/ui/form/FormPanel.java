package io.faultline.ui.form;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HasValue;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Shows a form, one page at a time, and checks it as the user types.
///
/// A blank field shows no error until the user has edited it or has tried to continue.
@StyleSheet("form-panel.css")
public final class FormPanel extends Div {
    // Waits for a dialog to open, because that moves the focus. Input that starts before then keeps the focus.
    // The dialog's focus trap starts on a timer, which can be later, and takes the focus from a page title.
    private static final String FOCUS = """
            const before = document.activeElement;
            requestAnimationFrame(() => requestAnimationFrame(() => {
              const now = document.activeElement;
              if (now !== before && this.parentElement?.contains(now)) return;
              const target = this.querySelector('[type=radio]:checked') ?? this.querySelector('input:enabled') ?? this;
              target.focus();
              setTimeout(() => document.activeElement === this.closest('vaadin-dialog') && target.focus());
            }))""";

    private final FormSpec form;
    private final FieldControls controls = new FieldControls(this::edit, this::shownError);
    private final Map<FieldSpec<?>, Component> components = new LinkedHashMap<>();
    private final List<Consumer<FormValues>> listeners = new ArrayList<>();
    private final Set<FieldSpec<?>> submitted = new HashSet<>();
    private final Map<FormSpec.Page, NativeButton> pageButtons = new LinkedHashMap<>();
    private final H3 pageTitle = new H3();
    private final Paragraph generalError = new Paragraph();
    private FormValues values;
    private List<FormError> externalErrors = List.of();
    private FormSpec.Page page;
    private boolean showsFormChecks = true;

    public FormPanel(FormSpec form) {
        this(form.defaults());
    }

    public FormPanel(FormValues initial) {
        form = initial.form();
        values = initial;
        page = form.pages().stream()
                .filter(each -> hasContent(initial, each))
                .findFirst()
                .orElse(form.pages().getFirst());
        addClassName("form-panel");
        pageTitle.addClassName("form-page-title");
        pageTitle.getElement().setAttribute("tabindex", "-1").setAttribute("aria-live", "polite");
        generalError.addClassName("field-error");
        generalError.getElement().setAttribute("role", "alert");
        form.fields().forEach(field -> components.put(field, controls.create(field)));
        if (form.isPropertySheet()) {
            add(pageList());
        }
        add(pageTitle);
        components.values().forEach(this::add);
        add(generalError);
        refresh();
    }

    private Div pageList() {
        var list = new Div();
        list.addClassName("form-pages");
        list.getElement().setAttribute("role", "group").setAttribute("aria-label", "Pages");
        for (FormSpec.Page each : form.pages()) {
            var button = new NativeButton(each.title(), _ -> turnTo(each));
            pageButtons.put(each, button);
            list.add(button);
        }
        return list;
    }

    public FormValues values() {
        return values;
    }

    /// Returns the first error with its field's label, or how to go on if only later pages of a wizard have errors.
    public Optional<String> errorSummary() {
        List<FormSpec.Page> pages = form.pages();
        Set<String> ahead = pages.stream()
                .skip(form.isPropertySheet() ? pages.size() : pages.indexOf(page) + 1)
                .flatMap(later -> later.fields().stream())
                .map(FieldSpec::key)
                .collect(Collectors.toSet());
        return values.errors().stream()
                .filter(error -> !ahead.contains(error.key()))
                .findFirst()
                .map(values::describe)
                .or(() -> values.isValid() ? Optional.empty() : Optional.of("Select Next to continue."));
    }

    /// Replaces the input with other values of the same form, and clears the errors set from outside.
    public void setValues(FormValues next) {
        values = next;
        externalErrors = List.of();
        refresh();
        notifyListeners();
    }

    /// Shows a component that holds its own input after a field of a single-page form.
    public void addAfter(FieldSpec<?> field, Component component) {
        addComponentAtIndex(indexOf(components.get(form.field(field.key()))) + 1, component);
    }

    /// Calls the listener after each change of the input or the page, whether or not the values are valid.
    public void onChange(Consumer<FormValues> listener) {
        listeners.add(listener);
    }

    /// Shows every error and moves the focus to the first. Returns whether the values are valid.
    public boolean validate() {
        submitted.addAll(form.fields());
        refresh();
        focusFirstOf(values.errors());
        return values.isValid();
    }

    /// Shows errors found elsewhere until the next edit. Those without a visible field appear below the form.
    public void showErrors(List<FormError> errors) {
        externalErrors = List.copyOf(errors);
        refresh();
    }

    /// Turns to the page of a field and moves the focus to it.
    public void focus(FieldSpec<?> field) {
        FieldSpec<?> own = form.field(field.key());
        form.pages().stream()
                .filter(each -> each.fields().contains(own))
                .findFirst()
                .ifPresent(this::turnTo);
        Objects.requireNonNull(components.get(own)).getElement().executeJs(FOCUS);
    }

    /// Moves the focus to the first field of the current page.
    public void focusFirstField() {
        page.fields().stream()
                .filter(this::acceptsInput)
                .findFirst()
                .ifPresentOrElse(this::focus, () -> pageTitle.getElement().executeJs(FOCUS));
    }

    void focusFirstOf(List<FormError> errors) {
        errors.stream().flatMap(error -> fieldOf(error).stream()).findFirst().ifPresent(this::focus);
    }

    /// Leaves it to the caller to show the result of the checks of the whole form.
    void hideFormChecks() {
        showsFormChecks = false;
        refresh();
    }

    /// Returns the page that is `offset` pages after the current one, not counting skipped pages.
    Optional<FormSpec.Page> pageAt(int offset) {
        List<FormSpec.Page> pages = shownPages();
        int index = pages.indexOf(page) + offset;
        return index >= 0 && index < pages.size() ? Optional.of(pages.get(index)) : Optional.empty();
    }

    void back() {
        pageAt(-1).ifPresent(this::turnTo);
        focusFirstField();
    }

    /// Turns to the next page, or shows the errors of this one.
    void next() {
        submitted.addAll(page.fields());
        Optional<FieldSpec<?>> invalid = page.fields().stream()
                .filter(field -> messageAt(field, values.errors()).isPresent())
                .findFirst();
        if (invalid.isPresent()) {
            refresh();
            focus(invalid.get());
        } else {
            pageAt(1).ifPresent(this::turnTo);
            focusFirstField();
        }
    }

    private void turnTo(FormSpec.Page next) {
        if (!next.equals(page)) {
            page = next;
            refresh();
            notifyListeners();
        }
    }

    private void edit(FieldSpec<?> field, Object input) {
        setValues(values.withInput(field, input));
    }

    private void notifyListeners() {
        listeners.forEach(listener -> listener.accept(values));
    }

    private void refresh() {
        components.forEach(
                (field, control) -> control.setVisible(page.fields().contains(field) && values.isVisible(field)));
        controls.show(values);
        List<FormSpec.Page> pages = shownPages();
        pageButtons.forEach((each, button) -> {
            button.setVisible(pages.contains(each));
            button.getElement().setAttribute("aria-current", Boolean.toString(each.equals(page)));
        });
        String step = pages.size() > 1 && !form.isPropertySheet()
                ? "Step " + (pages.indexOf(page) + 1) + " of " + pages.size() + ": "
                : "";
        pageTitle.setText(step + page.title());
        pageTitle.setVisible(!page.title().isEmpty());
        generalError.setText(
                Stream.concat(values.errors().stream().filter(_ -> showsFormChecks), externalErrors.stream())
                        .filter(error -> fieldOf(error).isEmpty())
                        .map(FormError::message)
                        .collect(Collectors.joining("\n")));
    }

    private List<FormSpec.Page> shownPages() {
        return form.pages().stream()
                .filter(each -> each.equals(page) || hasContent(values, each))
                .toList();
    }

    private static boolean hasContent(FormValues values, FormSpec.Page page) {
        return page.fields().stream().anyMatch(values::isVisible);
    }

    private boolean acceptsInput(FieldSpec<?> field) {
        return values.isVisible(field) && components.get(field) instanceof HasValue<?, ?>;
    }

    private Optional<FieldSpec<?>> fieldOf(FormError error) {
        return form.fields().stream()
                .filter(field -> field.key().equals(error.key()) && acceptsInput(field))
                .findFirst();
    }

    private Optional<String> shownError(FieldSpec<?> field) {
        return messageAt(field, values.errors())
                .filter(_ -> submitted.contains(field) || !values.isUntouchedBlank(field))
                .or(() -> messageAt(field, externalErrors));
    }

    private static Optional<String> messageAt(FieldSpec<?> field, List<FormError> errors) {
        return errors.stream()
                .filter(error -> error.key().equals(field.key()))
                .map(FormError::message)
                .findFirst();
    }
}
