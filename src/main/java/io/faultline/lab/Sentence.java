package io.faultline.lab;

import io.faultline.source.YamlNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a check says, with `{{expressions}}` that show what was seen: `SQL01 stood still for
/// {{seen.blackoutMillis}} ms.`
public final class Sentence {

    private static final Pattern PART = Pattern.compile("\\{\\{(.+?)}}");

    private static final Pattern HUMPS = Pattern.compile("(?<=[a-z0-9])(?=[A-Z])");

    private final List<Piece> pieces;

    private Sentence(List<Piece> pieces) {
        this.pieces = List.copyOf(pieces);
    }

    private record Piece(String text, @Nullable Expression expression) {}

    /// A text without anything to work out.
    public static Sentence of(String plain) {
        return new Sentence(List.of(new Piece(plain, null)));
    }

    public static Sentence read(YamlNode node, Vocabulary words) {
        return of(node.text(), expression -> words.part(node, expression));
    }

    /// A sentence of our own.
    public static Sentence of(String text, Vocabulary words) {
        return of(text, expression -> Optional.of(words.sound(expression)));
    }

    private static Sentence of(String text, Function<String, Optional<Expression>> read) {
        List<Piece> pieces = new ArrayList<>();
        Matcher part = PART.matcher(text);
        int from = 0;
        while (part.find()) {
            pieces.add(new Piece(text.substring(from, part.start()), null));
            Optional<Expression> expression = read.apply(part.group(1).strip());
            expression.ifPresent(found -> pieces.add(new Piece("", found)));
            from = part.end();
        }
        pieces.add(new Piece(text.substring(from), null));
        return new Sentence(pieces);
    }

    /// Whether it shows something that was seen.
    public boolean showsValues() {
        return pieces.stream().anyMatch(piece -> piece.expression() != null);
    }

    /// Returns the text without its expressions.
    public String literalText() {
        return pieces.stream().map(Piece::text).collect(Collectors.joining());
    }

    /// Returns whether one of its expressions, as written, matches.
    boolean hasExpression(Predicate<String> matches) {
        return pieces.stream()
                .anyMatch(piece -> piece.expression() != null
                        && matches.test(piece.expression().toString()));
    }

    /// Whether it can say something else by time alone.
    public boolean movesWithTime() {
        return pieces.stream()
                .anyMatch(piece ->
                        piece.expression() != null && piece.expression().movesWithTime());
    }

    /// Returns whether each of its expressions has a value in the scene.
    public boolean hasAllValues(Scene scene) {
        return ifComplete(scene).isPresent();
    }

    /// The sentence about this scene.
    public String about(Scene scene) {
        StringBuilder said = new StringBuilder();
        for (Piece piece : pieces) {
            said.append(piece.expression() == null ? piece.text() : shown(piece.expression(), scene));
        }
        return said.toString();
    }

    /// Returns the sentence about this scene, unless one of its values is missing.
    public Optional<String> ifComplete(Scene scene) {
        var said = new StringBuilder();
        try {
            for (Piece piece : pieces) {
                said.append(piece.expression() == null ? piece.text() : valueOf(piece.expression(), scene));
            }
        } catch (Expression.NotGradable missing) {
            return Optional.empty();
        }
        return Optional.of(said.toString());
    }

    /// Returns it as a script line. Learners choose names, so every value except a drawn one is escaped.
    ///
    /// @param escape receives the line so far and a value
    /// @throws Expression.NotGradable if a value is missing
    public String toScript(Scene scene, Variant variant, BinaryOperator<String> escape) {
        var line = new StringBuilder();
        for (Piece piece : pieces) {
            Expression expression = piece.expression();
            if (expression == null) {
                line.append(piece.text());
            } else if (variant.values().containsKey(expression.toString())) {
                line.append(printed(expression.value(scene)));
            } else {
                Object value = expression.value(scene);
                List<?> values = value instanceof List<?> many ? many : List.of(value);
                line.append(values.stream()
                        .map(one -> escape.apply(line.toString(), printed(one)))
                        .collect(Collectors.joining(", ")));
            }
        }
        return line.toString();
    }

    @Override
    public String toString() {
        return pieces.stream()
                .map(piece -> piece.expression() == null ? piece.text() : "{{" + piece.expression() + "}}")
                .collect(Collectors.joining());
    }

    private static String shown(Expression expression, Scene scene) {
        try {
            return valueOf(expression, scene);
        } catch (Expression.NotGradable nothing) {
            return "?"; // a verdict stands without one figure of its sentence
        }
    }

    private static String valueOf(Expression expression, Scene scene) {
        String said = printed(expression.value(scene));
        return expression.isReason() ? reason(said) : said;
    }

    /// Events give their reasons by name: `VmTurnedOff` is told as "VM turned off".
    static String reason(String name) {
        return Stream.of(HUMPS.split(name))
                .map(word -> word.equals("Vm") ? "VM" : word.toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(" "));
    }

    static String printed(Object value) {
        return switch (value) {
            case Double number -> Numbers.printed(number);
            case Boolean truth -> truth ? "yes" : "no";
            case List<?> many when many.isEmpty() -> "none";
            case List<?> many -> many.stream().map(Sentence::printed).collect(Collectors.joining(", "));
            default -> value.toString();
        };
    }
}
