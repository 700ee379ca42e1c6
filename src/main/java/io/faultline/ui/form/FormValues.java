package io.faultline.ui.form;

import io.faultline.typed.Typed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The input of a form at one moment, and the values and errors that follow from it. It needs no UI.
///
/// An instance never changes, but it caches its results and so belongs to one thread.
public final class FormValues {
    private final FormSpec form;
    private final Map<String, Object> edits;
    private final Map<String, Typed<?>> results = new HashMap<>();
    private final Map<String, List<FieldOption<?>>> optionsByKey = new HashMap<>();
    private @Nullable List<FormError> errors;

    /// Ends a function of the form definition that reads a field without a valid value.
    private static final class MissingValueException extends NoSuchElementException {
        private static final long serialVersionUID = 1;

        MissingValueException(String key) {
            super("The field '" + key + "' has no valid value.");
        }
    }

    FormValues(FormSpec form, Map<String, Object> edits) {
        this.form = form;
        this.edits = edits;
    }

    public FormSpec form() {
        return form;
    }

    /// Returns the value of a field.
    ///
    /// @throws NoSuchElementException if it has none; use [#find] for an optional number or choice
    public <T> T get(FieldSpec<T> field) {
        return find(field).orElseThrow(() -> new MissingValueException(field.key()));
    }

    /// Returns the value of a field, or nothing if it is invalid or is a blank number or choice.
    @SuppressWarnings("unchecked") // A key identifies one field, and so one type.
    public <T> Optional<T> find(FieldSpec<T> field) {
        return (Optional<T>) result(form.field(field.key())).value();
    }

    /// Returns a copy in which a field has this value.
    public <T> FormValues with(FieldSpec<T> field, T value) {
        return withInput(field, field.type().toInput(value));
    }

    /// Returns a copy with input as a user gives it: a text, the labels of the options to select, or "true" or
    /// "false" for a check box.
    ///
    /// @throws IllegalArgumentException if the field is hidden, or an option is not offered
    public FormValues enter(String keyOrLabel, String... texts) {
        FieldSpec<?> field = form.field(keyOrLabel);
        if (!isVisible(field)) {
            throw new IllegalArgumentException("The field '" + keyOrLabel + "' is hidden.");
        }
        if (field.type() instanceof FieldType.Parsed<?>) {
            return withInput(field, String.join("\n", texts));
        }
        if (field.type().control() == FieldType.Control.CHECK_BOX) {
            return withInput(field, Stream.of(texts).map(Boolean::valueOf).toList());
        }
        return withInput(
                field, Stream.of(texts).map(label -> optionValue(field, label)).toList());
    }

    public boolean isVisible(FieldSpec<?> field) {
        return evaluate(() -> form.field(field.key()).isVisibleIn(this), false);
    }

    /// Returns the help text of a field, or the text of a note.
    public String help(FieldSpec<?> field) {
        return evaluate(() -> form.field(field.key()).helpIn(this), "");
    }

    /// Returns the options of a field, including the disabled ones.
    public List<FieldOption<?>> options(FieldSpec<?> field) {
        return cached(
                optionsByKey,
                field,
                () -> field.type() instanceof FieldType.Selection<?, ?> selection
                        ? evaluate(
                                () -> selection.options().apply(this).stream()
                                        .<FieldOption<?>>map(
                                                option -> form.givesAdvice() ? option : option.withoutDescription())
                                        .toList(),
                                List.of())
                        : List.of());
    }

    public boolean isValid() {
        return errors().isEmpty();
    }

    /// Returns the first error of each visible field or, if they have none, the first error of the whole form.
    public List<FormError> errors() {
        if (errors == null) {
            List<FormError> found = new ArrayList<>();
            for (FieldSpec<?> field : form.fields()) {
                if (isVisible(field)) {
                    result(field)
                            .fault()
                            .or(() -> runChecks(field.key()))
                            .ifPresent(message -> found.add(FormError.at(field, message)));
                }
            }
            if (found.isEmpty()) {
                runChecks("").ifPresent(message -> found.add(FormError.general(message)));
            }
            errors = List.copyOf(found);
        }
        return errors;
    }

    /// Returns the first error, preceded by the label of its field.
    public Optional<String> errorSummary() {
        return errors().stream().findFirst().map(this::describe);
    }

    String describe(FormError error) {
        String label = error.key().isEmpty() ? "" : form.field(error.key()).label();
        return label.isEmpty() ? error.message() : label + ": " + error.message();
    }

    FormValues withInput(FieldSpec<?> field, Object input) {
        Map<String, Object> changed = new HashMap<>(edits);
        changed.put(form.field(field.key()).key(), input);
        return new FormValues(form, changed);
    }

    /// Returns whether the field is blank and waits for the user's first input.
    boolean isUntouchedBlank(FieldSpec<?> field) {
        return !edits.containsKey(field.key()) && field.type().read(input(field)) instanceof Typed.Blank<?>;
    }

    /// Returns what the field's control shows: its text, or the selected values that are still offered.
    Object input(FieldSpec<?> field) {
        Optional<Object> edit = Optional.ofNullable(edits.get(field.key())).filter(_ -> isVisible(field));
        Supplier<Optional<Object>> preset = () -> evaluate(() -> field.defaultInputIn(this), Optional.empty());
        if (!(field.type() instanceof FieldType.Selection<?, ?> selection)) {
            return edit.or(preset).orElse("");
        }
        List<Object> offered = options(field).stream()
                .filter(FieldOption::enabled)
                .<Object>map(FieldOption::value)
                .toList();
        List<Object> selected = retain(offered, edit.or(preset));
        if (!selection.isSingle()) {
            return selected;
        }
        if (selected.isEmpty() && field.isRequired()) {
            List<Object> byDefault = retain(offered, preset.get());
            selected = byDefault.isEmpty() ? offered : byDefault;
        }
        return selected.stream().limit(1).toList();
    }

    private static List<Object> retain(List<Object> offered, Optional<Object> input) {
        Set<Object> wanted = new HashSet<>((List<?>) input.orElse(List.of()));
        return offered.stream().filter(wanted::contains).toList();
    }

    private Object optionValue(FieldSpec<?> field, String label) {
        return options(field).stream()
                .filter(option -> option.enabled() && option.label().equals(label))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'" + label + "' is not offered: " + options(field)))
                .value();
    }

    private Typed<?> result(FieldSpec<?> field) {
        return cached(results, field, () -> field.read(input(field), isVisible(field)));
    }

    private Optional<String> runChecks(String key) {
        return form.checks().stream()
                .filter(check -> check.key().equals(key))
                .flatMap(check -> evaluate(() -> check.error().apply(this), Optional.<String>empty()).stream())
                .findFirst();
    }

    // Not computeIfAbsent, because evaluating one field may evaluate others.
    private static <T> T cached(Map<String, T> cache, FieldSpec<?> field, Supplier<T> calculation) {
        T value = cache.get(field.key());
        if (value == null) {
            value = calculation.get();
            cache.put(field.key(), value);
        }
        return value;
    }

    private static <T> T evaluate(Supplier<T> function, T ifSkipped) {
        try {
            return function.get();
        } catch (MissingValueException missing) {
            return ifSkipped;
        }
    }
}
