package io.faultline.advisor.figure;

import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.Need;
import io.faultline.advisor.Sizes;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Times;
import io.faultline.advisor.Told;
import io.faultline.units.Units;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Formats the figures of facts with their units, for messages and traces.
public final class FigureText {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
    private static final Pattern NUMBER = Pattern.compile("\\d+");
    /// The figures that estimate how long a full copy takes.
    private static final Set<String> COPY_TIMES = Set.of("copySeconds", "leastSeconds", "firstCopySeconds");

    /// A link of the printed speed must suffice, so these are rounded up.
    private static final Set<String> REQUIRED_SPEEDS =
            Set.of("requiredBitsPerSecond", "leastBitsPerSecond", "neededBitsPerSecond", "grownBitsPerSecond");

    private static final ClassValue<Map<String, RecordComponent>> COMPONENTS = new ClassValue<>() {
        @Override
        protected Map<String, RecordComponent> computeValue(Class<?> type) {
            Map<String, RecordComponent> byName = new LinkedHashMap<>();
            for (RecordComponent component : type.getRecordComponents()) {
                byName.put(component.getName(), component);
            }
            return byName;
        }
    };

    private FigureText() {}

    /// Replaces each `{name}` with that figure of the first fact that has it. Other text in braces stays.
    public static String fill(String template, List<?> facts) {
        return PLACEHOLDER.matcher(template).replaceAll(match -> {
            for (Object fact : facts) {
                RecordComponent component = COMPONENTS.get(fact.getClass()).get(match.group(1));
                if (component != null) {
                    Object value = read(component, fact);
                    if (value instanceof Double percent
                            && component.getName().endsWith("Percent")
                            && !isNearLimit(percent, template, facts)) {
                        value = Math.round(percent * 10) / 10.0;
                    }
                    return Matcher.quoteReplacement(format(component, value, fact));
                }
            }
            return Matcher.quoteReplacement(match.group());
        });
    }

    /// Returns whether a percentage is near a limit that the template names, as a number or as a figure.
    private static boolean isNearLimit(double percent, String template, List<?> facts) {
        long whole = Math.round(percent);
        return NUMBER.matcher(template)
                        .results()
                        .anyMatch(number -> number.group().equals(Long.toString(whole)))
                || facts.stream()
                        .anyMatch(fact -> COMPONENTS.get(fact.getClass()).values().stream()
                                .anyMatch(other -> other.getName().endsWith("Percent")
                                        && template.contains("{" + other.getName() + "}")
                                        && read(other, fact) instanceof Number limit
                                        && limit.doubleValue() == (double) whole));
    }

    /// Returns `Label: value` for each figure with a selected name.
    public static List<String> describe(Object fact, Predicate<String> selected) {
        List<String> lines = new ArrayList<>();
        COMPONENTS.get(fact.getClass()).forEach((name, component) -> {
            if (selected.test(name) && component.getAnnotation(Figure.class).traced()) {
                Figure figure = component.getAnnotation(Figure.class);
                Object value = read(component, fact);
                String text = format(component, value, fact);
                boolean empty = text.isEmpty() || (value instanceof Number number && number.doubleValue() == 0);
                if (empty && figure.sparse()) {
                    return;
                }
                lines.add(figure.value() + ": "
                        + (figure.optional() && empty ? "not specified" : text.isEmpty() ? "none" : text));
            }
        });
        return lines;
    }

    private static Object read(RecordComponent component, Object fact) {
        try {
            return component.getAccessor().invoke(fact);
        } catch (ReflectiveOperationException impossible) {
            throw new LinkageError("Cannot read " + component, impossible);
        }
    }

    private static String format(RecordComponent component, Object value, Object fact) {
        if (isStorage(component) && value instanceof Long bytes) {
            return Sizes.storage(
                    bytes,
                    COMPONENTS.get(fact.getClass()).values().stream()
                            .filter(FigureText::isStorage)
                            .mapToLong(other -> (Long) read(other, fact))
                            .toArray());
        }
        return format(component.getName(), value);
    }

    private static boolean isStorage(RecordComponent component) {
        Figure figure = component.getAnnotation(Figure.class);
        return figure != null && figure.storage();
    }

    private static String format(String name, Object value) {
        return switch (value) {
            case Long amount when name.endsWith("Bytes") -> Sizes.precise(amount);
            case Long amount when name.endsWith("BytesPerSecond") -> Units.byteRate(amount);
            case Long amount when REQUIRED_SPEEDS.contains(name) && amount >= 1_000_000 -> LinkSizing.format(amount);
            case Long amount when name.endsWith("BitsPerSecond") -> Units.bitRate(amount);
            case Long amount when COPY_TIMES.contains(name) -> Times.roundedUp(amount);
            // The permitted time stands beside a copy time, so it gets the same unit if that is exact.
            case Long amount when name.equals("windowSeconds") && amount % 86_400 == 0 -> Times.roundedUp(amount);
            case Long amount when name.endsWith("Seconds") -> Times.words(amount);
            case Long amount when name.endsWith("Micros") -> decimal(amount / 1_000.0, 3) + " ms";
            case Number number when name.endsWith("Percent") -> decimal(number.doubleValue(), 1) + "%";
            case Number number -> decimal(number.doubleValue(), 2);
            case Boolean yes -> Told.of(yes).words();
            case Told told -> told.words();
            case Technology technology -> technology.displayName();
            case Need need -> need.displayName();
            case Enum<?> constant -> constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
            case List<?> items -> items.stream().map(String::valueOf).collect(Collectors.joining(", "));
            default -> value.toString();
        };
    }

    /// Adds decimal places where rounding would make a value just beyond a whole limit look equal to it.
    private static String decimal(double value, int places) {
        BigDecimal exact = BigDecimal.valueOf(value);
        BigDecimal rounded = exact.setScale(places, RoundingMode.HALF_UP).stripTrailingZeros();
        return (rounded.scale() > 0
                        ? rounded
                        : exact.setScale(3, RoundingMode.HALF_UP).stripTrailingZeros())
                .toPlainString();
    }
}
