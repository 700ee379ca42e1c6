package io.faultline.course.store;

import io.faultline.course.assignments.EditedRubrics;
import io.faultline.course.assignments.QuestionRubric;
import io.faultline.lab.RubricItem;
import java.math.BigDecimal;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/// The stored form of edited rubrics. Its names must not change.
final class RubricJson {

    private static final JsonMapper JSON = new JsonMapper();

    private record Stored(List<StoredRubric> rubrics) {}

    private record StoredRubric(String check, List<StoredItem> items, List<StoredItem> retired) {}

    private record StoredItem(String id, String points, String text) {}

    private RubricJson() {}

    static String write(EditedRubrics rubrics) {
        return JSON.writeValueAsString(new Stored(new TreeMap<>(rubrics.byCheck())
                .entrySet().stream()
                        .map(entry -> new StoredRubric(
                                entry.getKey(),
                                stored(entry.getValue().items()),
                                stored(entry.getValue().retired())))
                        .toList()));
    }

    static EditedRubrics read(String text) {
        if (text.isEmpty()) {
            return EditedRubrics.NONE;
        }
        return new EditedRubrics(JSON.readValue(text, Stored.class).rubrics().stream()
                .collect(Collectors.toMap(
                        StoredRubric::check,
                        rubric -> new QuestionRubric(items(rubric.items()), items(rubric.retired())))));
    }

    private static List<StoredItem> stored(List<RubricItem> items) {
        return items.stream()
                .map(item -> new StoredItem(item.id(), item.points().toPlainString(), item.text()))
                .toList();
    }

    private static List<RubricItem> items(List<StoredItem> stored) {
        return stored.stream()
                .map(item -> new RubricItem(item.id(), new BigDecimal(item.points()), item.text()))
                .toList();
    }
}
