package io.faultline.ui.form;

import io.faultline.typed.Typed;
import io.faultline.units.Units;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Converts between the value of a field and its input: the typed text, or the list of selected option values.
sealed interface FieldType<T> {
    /// The control that shows a field.
    enum Control {
        TEXT,
        NUMBER,
        SECRET,
        MULTI_LINE,
        CHECK_BOX,
        CHECK_BOXES,
        RADIO_BUTTONS,
        DROP_DOWN,
        HEADING,
        NOTE
    }

    Control control();

    Object toInput(T value);

    Typed<T> read(Object input);

    /// Returns the value of an optional field that is left blank, if the type has one.
    Optional<T> blankValue();

    /// Text that a parser reads.
    record Parsed<T>(
            Control control, Function<String, Typed<T>> parser, Function<T, String> printer, Optional<T> blankValue)
            implements FieldType<T> {
        private static final int MAX_LINE_LENGTH = 1_000;
        private static final int MAX_TEXT_LENGTH = 20_000;

        @Override
        public Object toInput(T value) {
            return printer.apply(value);
        }

        @Override
        public Typed<T> read(Object input) {
            String text = input.toString().strip();
            boolean multiLine = control == Control.MULTI_LINE;
            int limit = multiLine ? MAX_TEXT_LENGTH : MAX_LINE_LENGTH;
            if (text.length() > limit) {
                return new Typed.Unclear<>("Enter at most " + Units.count(limit) + " characters.");
            }
            if (text.chars().anyMatch(c -> Character.isISOControl(c) && !(multiLine && "\r\n\t".indexOf(c) >= 0))) {
                return new Typed.Unclear<>("The text contains a control character. Type it instead of pasting it.");
            }
            return text.isEmpty() ? new Typed.Blank<>() : parser.apply(text);
        }
    }

    /// A selection among options of type `E`.
    record Selection<E, T>(
            Control control,
            Function<FormValues, List<FieldOption<E>>> options,
            Function<List<E>, T> fromSelected,
            Function<T, List<E>> toSelected,
            Optional<T> blankValue)
            implements FieldType<T> {
        boolean isSingle() {
            return control == Control.RADIO_BUTTONS || control == Control.DROP_DOWN;
        }

        @Override
        public Object toInput(T value) {
            return toSelected.apply(value);
        }

        @Override
        @SuppressWarnings("unchecked") // FormValues passes only values of this type's options.
        public Typed<T> read(Object input) {
            List<E> selected = (List<E>) input;
            return selected.isEmpty() ? new Typed.Blank<>() : new Typed.Read<>(fromSelected.apply(selected));
        }
    }
}
