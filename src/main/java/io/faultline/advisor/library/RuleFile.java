package io.faultline.advisor.library;

import io.faultline.advisor.RuleCard;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A rule as it lies in a library: its text, its card and its suite, side by side under one name.
///
/// @param path  of the rule, for messages: `rules/replica/the-line-must-carry-what-is-written.drl`
/// @param rule  the rule language
/// @param card  read from the Markdown
/// @param suite the YAML, read when it is asked for: a review needs none
public record RuleFile(String path, String rule, RuleCard card, String suite) {
    private static final Pattern AFFECTS = Pattern.compile("@affects\\(\\s*\"([^\"]*)\"\\s*\\)");

    private static final Pattern SUPERSEDED = Pattern.compile("@supersededBy\\(\"([^\"]+)\"\\)");
    private static final Pattern NAME = Pattern.compile("[a-z0-9]+/[a-z0-9]+(-[a-z0-9]+)*");

    /// @param root   in front of the name in messages
    /// @param name   `topic/what-it-says`
    /// @param reader gives the text of a path below the root
    static RuleFile read(String root, String name, Function<String, String> reader) {
        if (!NAME.matcher(name).matches()) {
            throw ProblemException.of(
                    Problem.at(
                                    root + "/" + name + ".drl",
                                    0,
                                    name,
                                    "The rule path '" + name + "' does not have the form topic/rule-name.")
                            .maybe(
                                    "Put the file in one topic folder, and use lowercase letters, digits and hyphens in its name."));
        }
        String rule = reader.apply(name + ".drl");
        RuleCard card = CardText.read(root, name, rule, reader.apply(name + ".md"));
        return new RuleFile(root + "/" + name + ".drl", rule, card, reader.apply(name + ".suite.yaml"));
    }

    /// Reads a rule that has neither a card nor a suite.
    ///
    /// @param text the whole file, which is compiled once for all its rules
    /// @param part one of its rules; see [#split]
    static RuleFile untested(String path, String text, String part) {
        return new RuleFile(path, text, CardText.generate(path, part), "");
    }

    /// Returns the text of each rule in a file, or the whole text if it has none.
    static List<String> split(String text) {
        List<String> parts = List.of(text.split("(?m)^(?=rule \")", -1));
        return parts.size() == 1
                ? parts
                : parts.stream().filter(part -> part.startsWith("rule \"")).toList();
    }

    public boolean isUntested() {
        return suite.isEmpty();
    }

    public String id() {
        return card.id();
    }

    /// The path of a file beside the rule.
    public String beside(String end) {
        return path.substring(0, path.length() - ".drl".length()) + end;
    }

    /// @throws ProblemException naming every line of it that is wrong
    public RuleSuite cases() {
        return RuleSuite.read(beside(".suite.yaml"), suite);
    }

    /// Returns whether the rule judges the facts of a design.
    public boolean isDesignRule() {
        return rule.contains("io.faultline.advisor.facts.");
    }

    /// Returns whether the rule reads the policy, has its topic, or cites an internal document.
    public boolean enforcesPolicy() {
        return rule.contains("DesignPolicy")
                || rule.contains("DesignTopic.POLICY")
                || card.fact().startsWith(RuleCard.INTERNAL_SOURCE);
    }

    /// Returns the design rule that decides this rule's subject, so that assessments ignore this one.
    public Optional<String> supersededBy() {
        return SUPERSEDED.matcher(rule).results().map(match -> match.group(1)).findFirst();
    }

    /// Returns the keys in its `@affects` annotation: the rows of a running cluster's status that it explains.
    public List<String> affectedRows() {
        Matcher annotation = AFFECTS.matcher(rule);
        return annotation.find() ? List.of(annotation.group(1).strip().split("[,\\s]+")) : List.of();
    }
}
