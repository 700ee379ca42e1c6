package io.faultline.course.assignments;

import io.faultline.lab.RubricItem;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The rubric of one manually graded question in an assignment. Scores refer to items by ID, so an ID is never
/// given to another criterion: an item that is changed or removed is retired, and its replacement gets a new ID.
///
/// @param retired items of earlier versions, which existing scores may still refer to
public record QuestionRubric(List<RubricItem> items, List<RubricItem> retired) {

    public static final int MAX_ITEMS = 40;

    private static final double MIN_SIMILARITY = 0.3;
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");

    /// An item, and the similar text with the same points that replaces it.
    public record Rewording(RubricItem item, String text) {}

    public QuestionRubric {
        items = List.copyOf(items);
        retired = List.copyOf(retired);
    }

    /// Returns the rubric with other items. One with the points and text of a current or retired item takes its ID.
    ///
    /// @param wanted the new items; their IDs are ignored
    /// @param keepReworded whether the items of [#rewordings] keep their IDs too
    public QuestionRubric edit(List<RubricItem> wanted, boolean keepReworded) {
        Map<Integer, RubricItem> matches = match(wanted);
        if (keepReworded) {
            matches.putAll(reworded(wanted));
        }
        Set<String> usedIds = new HashSet<>(ids(all()));
        List<RubricItem> edited = new ArrayList<>();
        for (int i = 0; i < wanted.size(); i++) {
            RubricItem match = matches.get(i);
            String id = match == null ? newId(usedIds) : match.id();
            edited.add(new RubricItem(id, wanted.get(i).points(), wanted.get(i).text()));
        }
        List<String> current = ids(edited);
        return new QuestionRubric(
                edited,
                all().stream().filter(item -> !current.contains(item.id())).toList());
    }

    /// Returns the items of which an edit changes only the text.
    public List<Rewording> rewordings(List<RubricItem> wanted) {
        return reworded(wanted).entrySet().stream()
                .map(entry -> new Rewording(
                        entry.getValue(), wanted.get(entry.getKey()).text()))
                .toList();
    }

    /// Returns whether a score selects an item that is no longer in the rubric.
    public boolean needsReview(List<String> selectedIds) {
        return !ids(items).containsAll(selectedIds);
    }

    public BigDecimal total() {
        return RubricItem.total(items);
    }

    private List<RubricItem> all() {
        return Stream.concat(items.stream(), retired.stream()).toList();
    }

    /// Returns the known item with the same points and text, by position in `wanted`.
    private Map<Integer, RubricItem> match(List<RubricItem> wanted) {
        List<RubricItem> unmatched = new ArrayList<>(all());
        Map<Integer, RubricItem> matches = new TreeMap<>();
        for (int i = 0; i < wanted.size(); i++) {
            String line = wanted.get(i).line();
            Optional<RubricItem> match =
                    unmatched.stream().filter(item -> item.line().equals(line)).findFirst();
            if (match.isPresent()) {
                unmatched.remove(match.get());
                matches.put(i, match.get());
            }
        }
        return matches;
    }

    /// Pairs each new text with the most similar one that the edit drops, if both have the same points.
    private Map<Integer, RubricItem> reworded(List<RubricItem> wanted) {
        Map<Integer, RubricItem> matches = match(wanted);
        List<RubricItem> dropped = new ArrayList<>(items);
        dropped.removeIf(item -> hasText(wanted, item.text()));
        Map<Integer, RubricItem> reworded = new TreeMap<>();
        for (int i = 0; i < wanted.size(); i++) {
            RubricItem added = wanted.get(i);
            if (matches.containsKey(i) || hasText(items, added.text())) {
                continue;
            }
            Optional<RubricItem> original = dropped.stream()
                    .filter(item -> item.points().compareTo(added.points()) == 0)
                    .filter(item -> similarity(item, added) >= MIN_SIMILARITY)
                    .max(Comparator.comparingDouble(item -> similarity(item, added)));
            if (original.isPresent()) {
                dropped.remove(original.get());
                reworded.put(i, original.get());
            }
        }
        return reworded;
    }

    private static boolean hasText(List<RubricItem> items, String text) {
        return items.stream().anyMatch(item -> item.text().equals(text));
    }

    /// Returns the share of all words of two items that both contain.
    private static double similarity(RubricItem first, RubricItem second) {
        Set<String> firstWords = words(first);
        Set<String> secondWords = words(second);
        long shared = firstWords.stream().filter(secondWords::contains).count();
        return (double) shared / Math.max(1, firstWords.size() + secondWords.size() - shared);
    }

    private static Set<String> words(RubricItem item) {
        return WORD.matcher(item.text().toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    private static String newId(Set<String> usedIds) {
        int number = usedIds.size() + 1;
        while (!usedIds.add("edited-" + number)) {
            number++;
        }
        return "edited-" + number;
    }

    private static List<String> ids(List<RubricItem> items) {
        return items.stream().map(RubricItem::id).toList();
    }
}
