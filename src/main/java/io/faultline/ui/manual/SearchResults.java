package io.faultline.ui.manual;

import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import org.jsoup.nodes.Element;

/// Writes the results of a search as HTML, each with an excerpt in which the words are marked.
final class SearchResults {
    private static final int MAX_RESULTS = 20;
    private static final int EXCERPT_WORDS = 40;
    private static final int WORDS_BEFORE_MATCH = 12;

    private SearchResults() {}

    static String summary(ManualSearch.Result result) {
        int count = result.hits().size();
        if (count == 0) {
            return "No section matches. Check the spelling, or try another word.";
        }
        return (result.partial() ? "No section has all of these words. " : "")
                + (count == 1 ? "1 section matches" : count + " sections match")
                + (result.partial() ? " some of them." : ".")
                + (count > MAX_RESULTS
                        ? " These are the best " + MAX_RESULTS + "; add a word to narrow the search."
                        : "");
    }

    static String list(ManualSearch.Result result) {
        Element body = ManualMarkdown.parseHtml("");
        Element list = body.appendElement("ol").addClass("manual-results");
        result.hits().stream().limit(MAX_RESULTS).forEach(hit -> {
            Element item = list.appendElement("li");
            item.appendElement("h2")
                    .appendElement("a")
                    .attr("href", hit.document().address())
                    .text(hit.document().heading());
            item.appendElement("p").addClass("manual-place").text(hit.document().place());
            if (hit.document().kind() == SearchDocument.Kind.DEFINITION) {
                item.appendElement("p").text(hit.passage());
            } else if (!hit.passage().isEmpty()) {
                appendExcerpt(item.appendElement("p"), hit.passage(), result.terms());
            }
        });
        return body.html();
    }

    private static void appendExcerpt(Element target, String passage, Set<String> terms) {
        List<MatchResult> words = SearchTerms.WORD.matcher(passage).results().toList();
        List<String> stems =
                words.stream().map(word -> SearchTerms.stem(word.group())).toList();
        int first = findStart(stems, terms);
        int end = Math.min(words.size(), first + EXCERPT_WORDS);
        int written = first == 0 ? 0 : words.get(first).start();
        target.appendText(first == 0 ? "" : "… ");
        for (int i = first; i < end; i++) {
            MatchResult word = words.get(i);
            target.appendText(passage.substring(written, word.start()));
            (terms.contains(stems.get(i)) ? target.appendElement("mark") : target).appendText(word.group());
            written = word.end();
        }
        target.appendText(end == words.size() ? passage.substring(written) : " …");
    }

    /// Returns the first word of the earliest excerpt that has the most terms.
    private static int findStart(List<String> stems, Set<String> terms) {
        int best = 0;
        long most = 0;
        for (int i = 0; i < stems.size(); i++) {
            if (terms.contains(stems.get(i))) {
                int start = Math.max(0, Math.min(i - WORDS_BEFORE_MATCH, stems.size() - EXCERPT_WORDS));
                long count = stems.stream()
                        .skip(start)
                        .limit(EXCERPT_WORDS)
                        .filter(terms::contains)
                        .distinct()
                        .count();
                if (count > most) {
                    most = count;
                    best = start;
                }
            }
        }
        return best;
    }
}
