package io.faultline.course.grades;

import io.faultline.account.person.PersonName;
import java.lang.Character.UnicodeScript;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/// An alphabetical order of names that is the same in every locale.
public enum LearnerOrder {
    /// By the surname: the part before a comma, or else derived from the name.
    SURNAME,
    /// By the name as shown.
    NAME;

    private static final Pattern SPACES = Pattern.compile("[\\s\\p{Z}]+");

    /// The ID that tells namesakes apart, or a nickname.
    private static final Pattern PARENTHESES = Pattern.compile("\\([^()]*\\)");

    /// Case matters for the short ones: Ma, Ba and Ii are surnames.
    private static final Pattern SUFFIX = Pattern.compile(
            "(,\\s*|\\s+)((?i:jr|sr|esq|ph\\.? ?d|[bm]\\.? ?sc)|II|III|IV|M\\.?D|MBA|[BM]\\.A|[BM]\\.?Eng)\\.?$"
                    + "|,\\s*(V|VI|VII|Dr|[BM]A)\\.?$");

    private static final Set<String> PARTICLES = Set.of(
            "al", "da", "das", "de", "del", "della", "den", "der", "di", "dos", "du", "el", "la", "le", "st.", "ten",
            "ter", "van", "von", "zu");

    private static final Set<UnicodeScript> SURNAME_FIRST =
            Set.of(UnicodeScript.HAN, UnicodeScript.HIRAGANA, UnicodeScript.KATAKANA, UnicodeScript.HANGUL);

    private record Keyed(List<String> words, String name) {}

    /// Returns the items in this order. Items with identical names keep their order.
    public <T> List<T> sort(List<T> items, Function<T, String> nameOf) {
        return items.stream().sorted(comparing(nameOf)).toList();
    }

    /// Returns a comparator for this order. It caches the key of each name, and is not thread-safe.
    public <T> Comparator<T> comparing(Function<T, String> nameOf) {
        var keys = new HashMap<String, Keyed>();
        return Comparator.comparing(
                item -> keys.computeIfAbsent(nameOf.apply(item), this::keyed),
                Comparator.comparing(Keyed::words, LearnerOrder::compare).thenComparing(Keyed::name));
    }

    /// Returns whether a name sorts under the given surname by itself.
    public static boolean derivesSurname(String name, String surname) {
        return surnameFirst(name).stream()
                .findFirst()
                .equals(surnameFirst(surname + ",").stream().findFirst());
    }

    /// Case and accents are folded, so that they only decide between otherwise equal names.
    private Keyed keyed(String name) {
        var words = this == SURNAME ? surnameFirst(name) : words(name);
        return new Keyed(words.stream().map(PersonName::keyOf).toList(), name);
    }

    private static int compare(List<String> one, List<String> other) {
        return Arrays.compare(one.toArray(String[]::new), other.toArray(String[]::new));
    }

    /// Returns the surname, followed by the other words of the name.
    private static List<String> surnameFirst(String name) {
        var bare = PARENTHESES.matcher(name).replaceAll(" ").strip();
        for (var suffix = SUFFIX.matcher(bare); suffix.find(); suffix = SUFFIX.matcher(bare)) {
            bare = bare.substring(0, suffix.start()).strip();
        }
        if (bare.isEmpty() || SURNAME_FIRST.contains(UnicodeScript.of(bare.codePointAt(0)))) {
            return words(name);
        }
        int comma = bare.indexOf(',');
        if (comma > 0) {
            var surname = SUFFIX.matcher(bare.substring(0, comma).strip()).replaceFirst("");
            return arrange(words(bare.substring(comma + 1)), words(surname));
        }
        var words = words(bare);
        int start = words.size() - 1;
        while (start > 1 && PARTICLES.contains(words.get(start - 1).toLowerCase(Locale.ROOT))) {
            start--;
        }
        return start < 0 ? words : arrange(words.subList(0, start), words.subList(start, words.size()));
    }

    /// Lower-case particles go last, so that van der Berg is under B and De Luca is under D.
    private static List<String> arrange(List<String> given, List<String> surname) {
        int start = 0;
        while (start < surname.size() - 1 && PARTICLES.contains(surname.get(start))) {
            start++;
        }
        var arranged = new ArrayList<String>();
        arranged.add(String.join(" ", surname.subList(start, surname.size())));
        arranged.addAll(given);
        arranged.addAll(surname.subList(0, start));
        return arranged;
    }

    private static List<String> words(String text) {
        return SPACES.splitAsStream(text).filter(word -> !word.isEmpty()).toList();
    }
}
