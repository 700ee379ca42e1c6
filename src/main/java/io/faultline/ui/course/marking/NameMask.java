package io.faultline.ui.course.marking;

import io.faultline.course.marks.MarkingQueue;
import io.faultline.lab.reader.SubmittedRecord;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Removes from displayed text the name that an answer gives under `Decided by`, while grading is anonymous.
final class NameMask implements UnaryOperator<String> {

    private static final String HIDDEN = "(name hidden)";
    private static final Pattern DECIDED_BY = Pattern.compile("^\\s*Decided by .*");

    /// The parameter of a record's link that holds what people entered, including that name.
    private static final Pattern NOTES = Pattern.compile("(?<=[?&])n=[\\w%~.-]*&?");

    /// Initials would match ordinary words.
    private static final int SHORTEST_NAME = 3;

    private static final Pattern WORD = Pattern.compile("\\p{L}{" + SHORTEST_NAME + ",}");
    private static final int MOST_WORDS = 40;

    private final boolean blind;
    private final Optional<Pattern> name;

    /// Creates a mask that hides nothing.
    NameMask() {
        blind = false;
        name = Optional.empty();
    }

    NameMask(MarkingQueue.Item item) {
        blind = item.learner().isEmpty();
        name = Optional.of(SubmittedRecord.decidedBy(item.answer()))
                .filter(text -> text.length() >= SHORTEST_NAME)
                .map(text -> Stream.concat(Stream.of("(?i:" + Pattern.quote(text) + ")"), parts(text, item.answer()))
                        .collect(Collectors.joining("|", "(?U)(?<!\\w)(?:", ")(?!\\w)")))
                .map(Pattern::compile);
    }

    /// Returns the words of a name that are hidden on their own, because a summary may cut the name off and
    /// people use first names. Words of the generated headings, lists and tables stay, such as "Cluster".
    private static Stream<String> parts(String name, String answer) {
        if (SubmittedRecord.parse(answer).isEmpty()) {
            return Stream.empty();
        }
        Set<String> generated = answer.lines()
                .filter(line -> line.startsWith("#") || line.startsWith("- ") || line.startsWith("|"))
                .flatMap(line -> words(line.toLowerCase(Locale.ROOT)))
                .collect(Collectors.toSet());
        return words(name)
                .filter(word -> !generated.contains(word.toLowerCase(Locale.ROOT)))
                .limit(MOST_WORDS);
    }

    private static Stream<String> words(String text) {
        return WORD.matcher(text).results().map(MatchResult::group);
    }

    boolean isBlind() {
        return blind;
    }

    /// Masks a paragraph of the generated text, or of an answer that is not a record.
    String paragraph(String text) {
        return blind && DECIDED_BY.matcher(text).matches() ? "Decided by " + HIDDEN + "." : apply(text);
    }

    @Override
    public String apply(String text) {
        if (!blind) {
            return text;
        }
        String withoutNotes = NOTES.matcher(text).replaceAll("");
        return name.map(pattern -> pattern.matcher(withoutNotes).replaceAll(HIDDEN))
                .orElse(withoutNotes);
    }
}
