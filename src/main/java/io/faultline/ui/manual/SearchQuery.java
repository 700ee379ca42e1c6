package io.faultline.ui.manual;

import java.util.List;
import java.util.regex.Pattern;

/// The terms of a query, and the kinds of result that its wording asks for.
record SearchQuery(String text, List<String> terms) {
    private static final int MAX_TERMS = 12;
    private static final double UNREQUESTED_FACTOR = 0.4;
    private static final Pattern DEFINITION_WORDS =
            Pattern.compile("(?i)\\b(?:define|definition of|meaning of|difference between|mean|stand for)\\b");
    private static final Pattern DEFINITION_QUESTION = Pattern.compile("(?i)^(?:what(?: is| are|['’]?s)|explain)\\b");
    private static final Pattern AUTHORING = Pattern.compile(
            "(?i)\\b(?:author(?:s|ing)?|yaml|keys?|lint|blueprints?|rules?"
                    + "|(?:writ|creat|add|mak|own|custom)\\w* .*(?:lab|incident|cause|symptom|question|hint|check|step)s?)\\b");
    private static final Pattern RULE = Pattern.compile("(?i)\\brule (?:for|about|on)\\b|\\b\\w{2,3}-\\d{3}\\b");
    private static final Pattern UPGRADE = Pattern.compile(
            "(?i)\\b(?:upgrad\\w+|release notes|version|change(?:s|d|log)|(?:is|s) new|\\d+\\.\\d+)\\b");
    private static final Pattern SYMPTOM =
            Pattern.compile("(?i)^why\\b.*(?:not|n['’]t|fail)|\\b(?:does|did|will|wo)(?: not|n['’]t)");
    private static final Pattern DIAGNOSIS = Pattern.compile("(?i)troubleshoot|diagnose");
    /// The manual calls what a learner has done "work".
    private static final Pattern OWN_PROGRESS = Pattern.compile("(?i)\\b(?:keep|save|lose) (?:my |our )?progress");

    static SearchQuery parse(String text) {
        String reworded = OWN_PROGRESS.matcher(text).replaceAll("keep work");
        List<String> subject = SearchTerms.of(DEFINITION_WORDS.matcher(reworded).replaceAll(" "));
        List<String> terms = subject.isEmpty() ? SearchTerms.of(text) : subject;
        return new SearchQuery(text, terms.stream().limit(MAX_TERMS).toList());
    }

    /// Returns whether the query describes a symptom and the document is about finding causes.
    boolean asksForDiagnosisIn(SearchDocument document) {
        return SYMPTOM.matcher(text).find()
                && DIAGNOSIS
                        .matcher(document.heading() + " " + document.pageDescription())
                        .find();
    }

    boolean asksForDefinition() {
        return DEFINITION_QUESTION.matcher(text).find()
                || DEFINITION_WORDS.matcher(text).find();
    }

    /// Returns the factor for a kind of result. References mention nearly every subject, and would crowd out the
    /// guides, so they rank lower unless the query asks for them.
    ///
    /// @param named whether the query is exactly the result's heading
    double weigh(SearchDocument.Kind kind, boolean named) {
        boolean requested = switch (kind) {
            case GUIDE, LAB -> true;
            case DEFINITION -> named || asksForDefinition();
            case CMDLET -> named && text.contains("-");
            case AUTHORING -> AUTHORING.matcher(text).find();
            case RULE -> named || RULE.matcher(text).find();
            case UPGRADE_NOTES -> UPGRADE.matcher(text).find();
        };
        return requested ? 1 : UNREQUESTED_FACTOR;
    }
}
