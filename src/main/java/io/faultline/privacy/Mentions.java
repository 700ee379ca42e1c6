package io.faultline.privacy;

import io.faultline.account.person.PersonName;
import io.faultline.course.audit.AuditTerms.Term;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.BiPredicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Replaces the names and IDs of some people in texts about others.
///
/// Texts are compared word by word, ignoring case and accents, and the longest known term wins. So deleting `Lee`
/// changes neither `Leeds` nor `Ann Lee`. A term that also belongs to somebody who stays is kept.
final class Mentions {

    private enum Kind {
        /// A name of several words, an email address, or an ID with its label: replaced in any text.
        DISTINCTIVE,
        /// An ID alone, which could also be a number or a word: replaced in comments and reasons.
        IDENTIFIER,
        /// A name of one word: replaced in comments and reasons, unless it is written in lower case.
        SINGLE_NAME,
        /// Belongs to somebody else.
        KEPT
    }

    private static final int SHORTEST_BARE_ID = 5;
    private static final int LONGEST_GAP = 3;

    /// Chinese and Japanese have no spaces, so each character counts as a word. An email address is one word.
    private static final String UNSPACED = "\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}";

    private static final String LETTERS = "[\\p{L}\\p{M}\\p{N}&&[^" + UNSPACED + "]]++";
    private static final Pattern WORD =
            Pattern.compile("[" + UNSPACED + "]|" + LETTERS + "(?:[-._@+]" + LETTERS + ")*+");

    private final Map<String, Kind> terms = new HashMap<>();
    private final Set<String> firstWords = new HashSet<>();
    private final Map<String, String> wordKeys = new HashMap<>();
    private final String replacement;
    private int mostWords;

    /// Prepares the replacement for the texts of one class.
    ///
    /// @param sameClass whether the targets are in that class; in another, only distinctive terms refer to them
    Mentions(
            Collection<PersonalTerms> targets,
            Collection<PersonalTerms> others,
            boolean sameClass,
            String replacement) {
        this.replacement = replacement;
        for (PersonalTerms target : targets) {
            target.names().forEach(name -> add(name, words(name).size() > 1 ? Kind.DISTINCTIVE : Kind.SINGLE_NAME));
            for (Term id : target.allIds()) {
                add(id.text(), Kind.DISTINCTIVE);
                if (id.value().length() >= SHORTEST_BARE_ID) {
                    add(id.value(), id.value().contains("@") ? Kind.DISTINCTIVE : Kind.IDENTIFIER);
                }
            }
        }
        if (!sameClass) {
            terms.values().removeIf(kind -> kind != Kind.DISTINCTIVE);
        }
        for (PersonalTerms other : others) {
            other.names().forEach(name -> add(name, Kind.KEPT));
            for (Term id : other.currentIds()) {
                add(id.text(), Kind.KEPT);
                add(id.value(), Kind.KEPT);
            }
        }
    }

    /// Replaces the distinctive terms in a text that the program composed.
    String inValue(String text) {
        return replace(text, (kind, _) -> kind == Kind.DISTINCTIVE);
    }

    /// Replaces all terms in a comment or reason.
    ///
    /// @param concerned the names of those whom the text is about or by; in a comment for Ann Lee, `Lee` means her
    String inFreeText(String text, Collection<String> concerned) {
        return replace(text, (kind, word) -> switch (kind) {
            case DISTINCTIVE, IDENTIFIER -> true;
            case SINGLE_NAME -> !Character.isLowerCase(word.codePointAt(0)) && !isPartOf(word, concerned);
            case KEPT -> false;
        });
    }

    private boolean isPartOf(String word, Collection<String> names) {
        return names.stream()
                .flatMap(name -> words(name).stream())
                .anyMatch(part -> key(part.group()).equals(key(word)));
    }

    private String replace(String text, BiPredicate<Kind, String> applies) {
        List<MatchResult> words = words(text);
        var result = new StringBuilder();
        int copied = 0;
        int first = 0;
        while (first < words.size()) {
            Optional<Match> match = longestTerm(words, first);
            MatchResult word = words.get(first);
            if (match.isPresent() && applies.test(match.get().kind(), word.group())) {
                int end = words.get(match.get().last()).end();
                boolean closesSuffix = text.startsWith(")", end) && text.lastIndexOf('(', end) > word.start();
                result.append(text, copied, word.start()).append(replacement);
                copied = closesSuffix ? end + 1 : end;
            }
            first = match.map(Match::last).orElse(first) + 1;
        }
        return result.append(text, copied, text.length()).toString();
    }

    private record Match(Kind kind, int last) {}

    private Optional<Match> longestTerm(List<MatchResult> words, int first) {
        Optional<Match> longest = Optional.empty();
        if (!firstWords.contains(key(words.get(first).group()))) {
            return longest;
        }
        var term = new StringJoiner(" ");
        for (int last = first; last < Math.min(words.size(), first + mostWords); last++) {
            if (last > first && words.get(last).start() - words.get(last - 1).end() > LONGEST_GAP) {
                break;
            }
            Kind kind = terms.get(term.add(key(words.get(last).group())).toString());
            if (kind != null) {
                longest = Optional.of(new Match(kind, last));
            }
        }
        return longest;
    }

    private void add(String term, Kind kind) {
        List<String> keys = words(term).stream().map(word -> key(word.group())).toList();
        if (!keys.isEmpty()) {
            // A username that equals a one-word name must not weaken the test for that name.
            terms.merge(String.join(" ", keys), kind, (old, added) -> added == Kind.KEPT ? added : old);
            firstWords.add(keys.getFirst());
            mostWords = Math.max(mostWords, keys.size());
        }
    }

    private String key(String word) {
        return wordKeys.computeIfAbsent(
                word, _ -> word.contains("@") ? word.toLowerCase(Locale.ROOT) : PersonName.keyOf(word));
    }

    private static List<MatchResult> words(String text) {
        return WORD.matcher(text).results().toList();
    }
}
