package io.faultline.ui.manual;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Finds sections of the manual, glossary terms, labs and rules. It ranks them by BM25, and prefers a match in the
/// heading,
/// words that share a paragraph, and the exact phrase. No word of a query is required.
final class ManualSearch {
    private static final int MIN_PREFIX = 3;
    private static final double SATURATION = 1.2;
    private static final double LENGTH_INFLUENCE = 0.4;
    private static final double HEADING_WEIGHT = 1;
    private static final double TITLE_WEIGHT = 0.3;
    private static final double PHRASE_FACTOR = 1.6;
    private static final double EXACT_HEADING_FACTOR = 2;
    private static final double DIAGNOSIS_FACTOR = 2.5;
    /// Favors the page that the index names for a subject.
    private static final double INDEX_FACTOR = 1.25;
    /// A result with less than this share of the best score is left out.
    private static final double MIN_SCORE_SHARE = 0.1;

    /// A result with its best passage, which is empty if it has only a heading.
    ///
    /// @param definition whether it defines the very term that the query asks about
    record Hit(SearchDocument document, String passage, double score, boolean definition) {}

    private record Passage(String text, List<String> terms) {}

    /// A word of the query, with the indexed terms that it stands for and its inverse document frequency.
    private record Word(Set<String> terms, double rarity) {
        boolean isIn(List<String> text) {
            return !Collections.disjoint(terms, text);
        }
    }

    /// The sections found, best first.
    ///
    /// @param terms the terms of the manual that matched
    /// @param partial whether the hits have only some of the words, because no section has all
    record Result(List<Hit> hits, Set<String> terms, boolean partial) {}

    private record Indexed(
            SearchDocument document,
            List<Passage> passages,
            List<List<String>> names,
            List<String> title,
            List<String> description,
            List<String> heading,
            List<String> text) {}

    private final List<Indexed> sections = new ArrayList<>();
    /// For each term, its weight in each section that has it, by position in `sections`.
    private final NavigableMap<String, Map<Integer, Double>> weights = new TreeMap<>();

    ManualSearch(Manual manual) {
        SearchDocument.collect(manual).forEach(document -> sections.add(read(document)));
        double meanLength = sections.stream()
                .mapToInt(section -> section.text().size())
                .average()
                .orElse(1);
        for (int position = 0; position < sections.size(); position++) {
            index(position, meanLength);
        }
    }

    Result search(String text) {
        SearchQuery query = SearchQuery.parse(text);
        List<String> distinct = query.terms().stream().distinct().toList();
        List<Word> words = new ArrayList<>();
        Map<Integer, Double> scores = new TreeMap<>();
        Map<Integer, Integer> matches = new HashMap<>();
        Set<String> matched = new HashSet<>();
        for (String term : distinct) {
            Map<Integer, Double> found = new HashMap<>();
            expand(term).forEach((word, postings) -> {
                matched.add(word);
                postings.forEach((position, weight) -> found.merge(position, weight, Math::max));
            });
            double rarity = Math.log(1 + (sections.size() / (found.size() + 0.5)));
            words.add(new Word(expand(term).keySet(), rarity));
            found.forEach((position, weight) -> {
                scores.merge(position, rarity * weight, Double::sum);
                matches.merge(position, 1, Integer::sum);
            });
        }
        int most = matches.values().stream().max(Integer::compare).orElse(0);
        List<Hit> ranked = scores.entrySet().stream()
                .map(score -> rank(sections.get(score.getKey()), score.getValue(), query, words))
                .sorted(Comparator.comparing(Hit::definition)
                        .thenComparingDouble(Hit::score)
                        .reversed())
                .toList();
        List<Hit> hits = ranked.stream()
                .filter(hit ->
                        hit.score() >= MIN_SCORE_SHARE * ranked.getFirst().score())
                .toList();
        return new Result(hits, matched, most < distinct.size());
    }

    private static Hit rank(Indexed section, double score, SearchQuery query, List<Word> words) {
        Passage best = section.passages().stream()
                .max(Comparator.comparingDouble(passage -> coverage(words, word -> word.isIn(passage.terms()))))
                .orElseGet(() -> new Passage("", List.of()));
        double together = coverage(
                words, word -> word.isIn(best.terms()) || word.isIn(section.heading()) || word.isIn(section.title()));
        boolean definition = section.document().kind() == SearchDocument.Kind.DEFINITION
                && query.asksForDefinition()
                && section.names().contains(query.terms());
        return new Hit(section.document(), best.text(), score * together * boost(section, query), definition);
    }

    /// Returns the share of the query that is present, in which rare words count more.
    private static double coverage(List<Word> words, Predicate<Word> present) {
        return words.stream().filter(present).mapToDouble(Word::rarity).sum()
                / words.stream().mapToDouble(Word::rarity).sum();
    }

    private static Indexed read(SearchDocument document) {
        List<Passage> passages = document.passages().stream()
                .map(text -> new Passage(
                        text, SearchTerms.of(text).stream().map(String::intern).toList()))
                .toList();
        List<List<String>> names =
                document.names().stream().map(SearchTerms::of).distinct().toList();
        List<String> heading = names.stream().flatMap(List::stream).toList();
        List<String> text = new ArrayList<>(heading);
        passages.forEach(passage -> text.addAll(passage.terms()));
        return new Indexed(
                document,
                passages,
                names,
                SearchTerms.of(document.pageTitle()),
                SearchTerms.of(document.pageDescription()),
                heading,
                text);
    }

    /// Takes a term that the manual does not have as the beginning of a word.
    private Map<String, Map<Integer, Double>> expand(String term) {
        boolean exact = weights.containsKey(term) || term.length() < MIN_PREFIX;
        return weights.subMap(term, true, exact ? term : term + Character.MAX_VALUE, true);
    }

    private void index(int position, double meanLength) {
        Indexed section = sections.get(position);
        double damping = SATURATION
                * (1 - LENGTH_INFLUENCE + (LENGTH_INFLUENCE * section.text().size() / meanLength));
        Map<String, Double> own = new HashMap<>();
        section.text().forEach(term -> own.merge(term, 1.0, Double::sum));
        own.replaceAll((_, count) -> count / (count + damping));
        Set.copyOf(section.heading()).forEach(term -> own.merge(term, HEADING_WEIGHT, Double::sum));
        Set.copyOf(section.title()).forEach(term -> own.merge(term, TITLE_WEIGHT, Double::sum));
        own.forEach((term, weight) ->
                weights.computeIfAbsent(term, _ -> new HashMap<>()).put(position, weight));
    }

    private static double boost(Indexed section, SearchQuery query) {
        List<String> terms = query.terms();
        boolean named = section.names().contains(terms);
        double kind = query.weigh(section.document().kind(), named);
        double phrase = Collections.indexOfSubList(section.text(), terms) >= 0 ? PHRASE_FACTOR : 1;
        if (kind < 1) {
            return phrase * kind;
        }
        return phrase
                * (query.asksForDiagnosisIn(section.document()) ? DIAGNOSIS_FACTOR : 1)
                * (named ? EXACT_HEADING_FACTOR : 1)
                * (section.description().containsAll(terms) ? INDEX_FACTOR : 1);
    }
}
