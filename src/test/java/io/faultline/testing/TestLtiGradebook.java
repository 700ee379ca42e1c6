package io.faultline.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JsonNode;

/// The grade columns of a [TestLtiPlatform], which behave as in Moodle, or on request as in Canvas.
///
/// By default, both add up the points of the graded columns and divide by the sum of their maxima: Moodle's Natural
/// aggregation with "Exclude empty grades", and Canvas's current score without weighted groups.
@NullMarked
public final class TestLtiGradebook {

    /// One column.
    public record Column(int number, String label, String resourceId, BigDecimal maximum, boolean ofActivity) {}

    /// A grade.
    ///
    /// @param outOf the maximum of the column when it was stored
    private record Grade(BigDecimal points, BigDecimal outOf, String comment) {}

    private final Map<Integer, Column> columns = new LinkedHashMap<>();
    private final Map<Integer, Map<String, Grade>> grades = new HashMap<>();
    private boolean canvas;

    /// Canvas keeps the points when a maximum changes, where Moodle keeps the percentage. It also counts the points of
    /// a score that waits for grading.
    public synchronized void behaveAsCanvas() {
        canvas = true;
    }

    public synchronized List<Column> columns() {
        return List.copyOf(columns.values());
    }

    /// Returns a user's course total in percent; empty without any grade.
    public synchronized Optional<BigDecimal> total(String userId) {
        BigDecimal points = BigDecimal.ZERO;
        BigDecimal possible = BigDecimal.ZERO;
        for (Column column : columns.values()) {
            Grade grade = gradesOf(column).get(userId);
            if (grade != null) {
                points = points.add(grade.points());
                possible = possible.add(column.maximum());
            }
        }
        return possible.signum() == 0
                ? Optional.empty()
                : Optional.of(points.movePointRight(2).divide(possible, 2, RoundingMode.HALF_UP));
    }

    /// Returns a user's grades in all columns with a label, each in percent and with its comment, such as `80 Passed`.
    public synchronized List<String> grades(String userId, String label) {
        return labeled(label)
                .flatMap(column -> Stream.ofNullable(gradesOf(column).get(userId))
                        .map(grade -> grade.points()
                                        .movePointRight(2)
                                        .divide(column.maximum(), 2, RoundingMode.HALF_UP)
                                        .stripTrailingZeros()
                                        .toPlainString()
                                + " " + grade.comment()))
                .map(String::strip)
                .toList();
    }

    /// Enters a grade in the first column with a label, as a teacher does.
    public synchronized void enter(String userId, String label, int percent) {
        Column column = labeled(label).findFirst().orElseThrow();
        gradesOf(column)
                .put(
                        userId,
                        new Grade(column.maximum().multiply(BigDecimal.valueOf(percent, 2)), column.maximum(), ""));
    }

    /// Changes the maximum of a column, as the tool or a teacher does.
    public synchronized void setMaximum(Column column, BigDecimal maximum) {
        assertThat(maximum).isPositive().isLessThan(BigDecimal.valueOf(100_000));
        columns.put(
                column.number(),
                new Column(column.number(), column.label(), column.resourceId(), maximum, column.ofActivity()));
        if (!canvas) {
            gradesOf(column)
                    .replaceAll((_, grade) ->
                            new Grade(scale(grade.points(), grade.outOf(), maximum), maximum, grade.comment()));
        }
    }

    synchronized Column add(int number, Map<?, ?> lineItem, boolean ofActivity) {
        var maximum = new BigDecimal(String.valueOf(lineItem.get("scoreMaximum")));
        assertThat(maximum).isPositive();
        if (ofActivity && !canvas) {
            assertThat(maximum.intValueExact())
                    .as("the maximum in Moodle's activity form")
                    .isBetween(1, 100);
        }
        var column = new Column(
                number,
                String.valueOf(lineItem.get("label")),
                String.valueOf(lineItem.get("resourceId")),
                maximum,
                ofActivity);
        columns.put(number, column);
        return column;
    }

    synchronized Optional<Column> find(int number) {
        return Optional.ofNullable(columns.get(number));
    }

    synchronized void remove(Column column) {
        columns.remove(column.number());
    }

    synchronized void clearGrades() {
        grades.clear();
    }

    synchronized void store(Column column, String userId, JsonNode score) {
        String progress = score.path("gradingProgress").asString();
        if (score.has("scoreGiven")
                && (progress.equals("FullyGraded") || (canvas && progress.equals("PendingManual")))) {
            BigDecimal points = scale(
                    score.path("scoreGiven").decimalValue(),
                    score.path("scoreMaximum").decimalValue(),
                    column.maximum());
            gradesOf(column)
                    .put(
                            userId,
                            new Grade(
                                    points,
                                    column.maximum(),
                                    score.path("comment").asString("")));
        } else {
            gradesOf(column).remove(userId);
        }
    }

    synchronized List<Map<String, Object>> results(Column column, Optional<String> userId) {
        return gradesOf(column).entrySet().stream()
                .filter(grade -> userId.map(grade.getKey()::equals).orElse(true))
                .map(grade -> Map.<String, Object>of(
                        "userId", grade.getKey(),
                        "resultScore", grade.getValue().points(),
                        "resultMaximum", grade.getValue().outOf()))
                .toList();
    }

    /// Moodle stores five decimal places.
    private BigDecimal scale(BigDecimal points, BigDecimal from, BigDecimal to) {
        return points.multiply(to).divide(from, canvas ? 12 : 5, RoundingMode.HALF_UP);
    }

    private Stream<Column> labeled(String label) {
        return columns.values().stream().filter(column -> column.label().equals(label));
    }

    private Map<String, Grade> gradesOf(Column column) {
        return grades.computeIfAbsent(column.number(), _ -> new HashMap<>());
    }
}
