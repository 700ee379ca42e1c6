package io.faultline.planning.whatif;

import io.faultline.advisor.QuantityParser;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.format.ScenarioText;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// One value that a question takes.
///
/// @param name     the parameter of the link, and the command's option without `--`
/// @param label    the label of its field
/// @param help     one line for the command's help, with an example
/// @param unit     the unit of a number that is entered without one; empty if there is none
/// @param choices  the permitted values; empty for free text
/// @param repeated whether it takes several values, in order
/// @param toChoice turns another spelling into the value or label of a choice
public record WhatIfOption(
        String name,
        String label,
        String help,
        String unit,
        List<Choice> choices,
        boolean repeated,
        UnaryOperator<String> toChoice) {

    /// A permitted value and its label on the page.
    public record Choice(String value, String label) {}

    public static WhatIfOption text(String name, String label, String help) {
        return quantity(name, label, help, "");
    }

    public static WhatIfOption quantity(String name, String label, String help, String unit) {
        return new WhatIfOption(name, label, help, unit, List.of(), false, text -> text);
    }

    public static WhatIfOption choice(String name, String label, String help, Choice... choices) {
        return new WhatIfOption(name, label, help, "", List.of(choices), false, text -> text);
    }

    public static WhatIfOption list(String name, String label, String help) {
        return new WhatIfOption(name, label, help, "", List.of(), true, text -> text);
    }

    /// Returns this option with further words for one of its choices.
    public WhatIfOption withSynonyms(String value, String... words) {
        return spelled(text -> Stream.of(words).anyMatch(word -> matches(word, text)) ? value : toChoice.apply(text));
    }

    /// Returns this option so that it accepts whatever a scenario file does for a field.
    public <T> WhatIfOption readLike(ScenarioField<T> field) {
        return spelled(text -> field.type()
                .parse(ScenarioText.quoted(text))
                .map(field.type().formatter())
                .orElse(text));
    }

    private WhatIfOption spelled(UnaryOperator<String> reader) {
        return new WhatIfOption(name, label, help, unit, choices, repeated, reader);
    }

    /// Returns the entered text, with the unit after a bare number.
    public Optional<String> readText(WhatIfValues values) {
        return values.get(this).map(text -> isBareNumber(text) ? text + " " + unit : text);
    }

    /// Returns whether a text is read in this option's unit, because it names none.
    public boolean isBareNumber(String text) {
        return !unit.isEmpty() && QuantityParser.isBareNumber(text);
    }

    /// Returns the value of the entered choice. Case, spaces and hyphens do not matter, and the label is accepted too.
    ///
    /// @throws ProblemException if it is none of the choices
    public Optional<String> readChoice(WhatIfValues values) {
        return values.get(this)
                .map(text -> findChoice(text)
                        .orElseThrow(() -> ProblemException.of(problem(
                                text,
                                "The value '" + text + "' is not known.",
                                "Valid values: "
                                        + String.join(
                                                ", ",
                                                choices.stream()
                                                        .map(Choice::value)
                                                        .toList()) + ".")))
                        .value());
    }

    public Optional<Choice> findChoice(String entered) {
        String text = toChoice.apply(entered);
        return choices.stream()
                .filter(choice -> matches(choice.value(), text) || matches(choice.label(), text))
                .findFirst();
    }

    /// Returns a problem that the page shows at this option's field.
    public Problem problem(String value, String message, String suggestion) {
        return Problem.at(name, 0, value, message).maybe(suggestion);
    }

    private static boolean matches(String choice, String text) {
        return choice.replaceAll("[\\s_-]", "").equalsIgnoreCase(text.replaceAll("[\\s_-]", ""));
    }
}
