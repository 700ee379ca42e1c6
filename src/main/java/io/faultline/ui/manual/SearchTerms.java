package io.faultline.ui.manual;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Reduces English text to search terms, so that "Backing up" and "backups" are the same term.
final class SearchTerms {
    /// A word, or a phrasal verb that is also written as one word.
    static final Pattern WORD = Pattern.compile(
            "(?i)(?:back(?:s|ed|ing)?[ -]up|(?:sign|log)(?:s|g?ed|g?ing)?[ -]ins?|fail(?:s|ed|ing)? over|set(?:s|ting)? up)\\b"
                    + "|[\\p{L}\\p{N}]+");

    private static final Pattern PHRASAL_GAP = Pattern.compile("^(back|sign|log|fail|set)\\w*[ -]");
    private static final Pattern PLURAL = Pattern.compile("(?<=.[^su])s$");
    private static final Pattern ENDING =
            Pattern.compile("(?<=...)(?:(?<=([gmnpt]))\\1)?(?:ing|ed)$|(?<=...)(?:e|(?<=...t)ion)$");
    private static final Set<String> STOP_WORDS = Set.of(
            "a", "an", "and", "are", "can", "do", "does", "for", "how", "i", "in", "is", "it", "my", "of", "on", "or",
            "s", "the", "to", "what", "with", "your", "why", "where", "when", "which", "who", "did", "if", "should",
            "would", "could", "be", "was", "me", "we", "our", "you", "this", "that", "there", "t", "v", "whats", "know",
            "want", "please");
    /// Maps the stems of words that users type to those of the manual's words.
    private static final Map<String, String> SYNONYMS = Map.ofEntries(
            Map.entry("student", "learner"),
            Map.entry("teacher", "instructor"),
            Map.entry("replicat", "replica"),
            Map.entry("secondari", "second"),
            Map.entry("failur", "fail"),
            Map.entry("put", "plac"),
            Map.entry("login", "signin"),
            Map.entry("ssl", "http"),
            Map.entry("tl", "http"),
            Map.entry("sso", "openid"),
            Map.entry("oidc", "openid"),
            Map.entry("forgot", "lost"),
            Map.entry("forgotten", "lost"),
            Map.entry("excel", "xlsx"),
            Map.entry("postgr", "postgresql"),
            Map.entry("gdpr", "personal"));

    private SearchTerms() {}

    static List<String> of(String text) {
        return WORD.matcher(text)
                .results()
                .map(word -> word.group().toLowerCase(Locale.ROOT))
                .filter(word -> !STOP_WORDS.contains(word))
                .map(SearchTerms::stem)
                .toList();
    }

    static String stem(String word) {
        String stem = PHRASAL_GAP.matcher(word.toLowerCase(Locale.ROOT)).replaceFirst("$1");
        stem = ENDING.matcher(PLURAL.matcher(stem).replaceFirst("")).replaceFirst("");
        if (stem.length() > 3 && stem.endsWith("y")) {
            stem = stem.substring(0, stem.length() - 1) + "i";
        }
        return SYNONYMS.getOrDefault(stem, stem);
    }
}
