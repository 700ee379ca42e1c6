package io.faultline.ui.manual;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Finds sections of the manual. It ranks them by BM25, and prefers a match in the heading and the exact phrase.
final class ManualSearch {
    private static final int MAX_TERMS = 12;
    private static final int MIN_PREFIX = 3;
    private static final double SATURATION = 1.2;
    private static final double LENGTH_INFLUENCE = 0.4;
    private static final double HEADING_WEIGHT = 1;
    private static final double TITLE_WEIGHT = 0.3;
    private static final double PHRASE_FACTOR = 1.6;
    private static final double EXACT_HEADING_FACTOR = 2;
    /// Favors the page that the index names for a subject.
    private static final double INDEX_FACTOR = 1.25;
    /// The cmdlet reference has most of the headings, and would otherwise crowd out the guides.
    private static final double REFERENCE_FACTOR = 0.4;

    record Passage(String text, List<String> terms) {}

    record Hit(ManualPage page, ManualPage.Section section, List<Passage> passages) {
        /// Returns the first passage that has the most of these terms.
        Optional<String> findBestPassage(Set<String> terms) {
            return passages.stream()
                    .max(Comparator.comparingLong(passage -> passage.terms().stream()
                            .filter(terms::contains)
                            .distinct()
                            .count()))
                    .map(Passage::text);
        }

        String address() {
            return page.address() + (section.level() == 1 ? "" : "#" + section.id());
        }
    }

    /// The sections found, best first.
    ///
    /// @param terms the terms of the manual that matched
    /// @param partial whether the hits have only some of the words, because no section has all
    record Result(List<Hit> hits, Set<String> terms, boolean partial) {}

    private record Indexed(
            Hit hit, List<String> title, List<String> description, List<String> heading, List<String> text) {}

    private final List<Indexed> sections = new ArrayList<>();
    /// For each term, its weight in each section that has it, by position in `sections`.
    private final NavigableMap<String, Map<Integer, Double>> weights = new TreeMap<>();

    ManualSearch(Manual manual) {
        for (ManualPage page : manual.pages()) {
            manual.findEntry(page.address())
                    .ifPresent(entry -> page.sections().forEach(section -> sections.add(read(entry, page, section))));
        }
        double meanLength = sections.stream()
                .mapToInt(section -> section.text().size())
                .average()
                .orElse(1);
        for (int position = 0; position < sections.size(); position++) {
            index(position, meanLength);
        }
    }

    Result search(String query) {
        List<String> terms = SearchTerms.of(query).stream().limit(MAX_TERMS).toList();
        List<String> distinct = terms.stream().distinct().toList();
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
            found.forEach((position, weight) -> {
                scores.merge(position, rarity * weight, Double::sum);
                matches.merge(position, 1, Integer::sum);
            });
        }
        int most = matches.values().stream().max(Integer::compare).orElse(0);
        // A whole question usually has one word that its answer lacks.
        int required = most > 2 ? most - 1 : most;
        scores.keySet().removeIf(position -> matches.getOrDefault(position, 0) < required);
        scores.replaceAll((position, score) -> score * boost(sections.get(position), terms, query));
        List<Hit> hits = scores.entrySet().stream()
                .sorted(Map.Entry.<Integer, Double>comparingByValue().reversed())
                .map(score -> sections.get(score.getKey()).hit())
                .toList();
        return new Result(hits, matched, most < distinct.size());
    }

    private static Indexed read(Manual.IndexEntry entry, ManualPage page, ManualPage.Section section) {
        List<Passage> passages = section.passages().stream()
                .map(text -> new Passage(
                        text, SearchTerms.of(text).stream().map(String::intern).toList()))
                .toList();
        List<String> heading = SearchTerms.of(section.heading());
        List<String> text = new ArrayList<>(heading);
        passages.forEach(passage -> text.addAll(passage.terms()));
        return new Indexed(
                new Hit(page, section, passages),
                SearchTerms.of(page.title() + " " + entry.label()),
                SearchTerms.of(entry.description()),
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

    private static double boost(Indexed section, List<String> terms, String query) {
        boolean namesCmdlet = query.contains("-") && section.heading().equals(terms);
        boolean reference = section.hit().page().address().startsWith("/help/cmdlets") && !namesCmdlet;
        double phrase = Collections.indexOfSubList(section.text(), terms) >= 0 ? PHRASE_FACTOR : 1;
        if (reference) {
            return phrase * REFERENCE_FACTOR;
        }
        return phrase
                * (section.heading().equals(terms) ? EXACT_HEADING_FACTOR : 1)
                * (section.description().containsAll(terms) ? INDEX_FACTOR : 1);
    }
}
