package io.faultline.advisor.lint;

import io.faultline.advisor.RuleCard;
import io.faultline.advisor.library.RuleFile;
import io.faultline.advisor.library.RuleFinding;
import io.faultline.advisor.library.RuleText;
import io.faultline.ledger.Fact;
import io.faultline.ledger.Facts;
import io.faultline.source.Nearest;
import io.faultline.source.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The form of one rule: what can be said of it without running it.
public final class RuleForm {

    private static final Pattern RULE = Pattern.compile("(?m)^rule \"");
    private static final Pattern FORBIDDEN = Pattern.compile(
            "\\b(salience|insert|insertLogical|modify|update|retract|delete|eval|drools|System|Runtime|Class|new)\\b");
    private static final Pattern IMPORT = Pattern.compile("(?m)^import (?!io\\.faultline\\.advisor\\.).*$");
    private static final Pattern SPEECH = Pattern.compile("\\badvice\\.");
    private static final Pattern SPEAKS = Pattern.compile("\\badvice\\.[a-zA-Z]+\\(");

    private final RuleFile file;
    private final List<RuleFinding> findings = new ArrayList<>();

    private RuleForm(RuleFile file) {
        this.file = file;
    }

    public static List<RuleFinding> check(RuleFile file, Facts facts) {
        RuleForm form = new RuleForm(file);
        form.rule();
        if (!file.card().fact().startsWith(RuleCard.INTERNAL_SOURCE)) {
            form.source(facts);
        }
        return form.findings;
    }

    private void rule() {
        String text = file.rule();
        String wanted = "package faultline.rules." + file.card().topic() + ";";
        if (!text.startsWith(wanted)) {
            add(
                    "R010",
                    file.path(),
                    1,
                    text.lines().findFirst().orElse(""),
                    "The rule must begin with " + wanted,
                    "Make the package name match the topic folder.");
        }
        if (RULE.matcher(text).results().count() != 1) {
            add(
                    "R010",
                    file.path(),
                    0,
                    "",
                    "The file must contain exactly one rule.",
                    "Put each rule in its own file.");
        }
        String bare = RuleText.withoutWords(text);
        forbidden(
                FORBIDDEN.matcher(bare).region(Math.max(0, bare.indexOf("\nrule ")), bare.length()),
                "'%s' is not allowed, because a rule can only report a result.");
        forbidden(
                IMPORT.matcher(bare), "'%s' is not allowed, because a rule can import only from io.faultline.advisor.");
        String then = bare.substring(RuleText.then(bare));
        if (SPEECH.matcher(then).results().count() != 1 || !SPEAKS.matcher(then).find()) {
            add(
                    "R011",
                    file.path(),
                    RuleText.line(bare, RuleText.then(bare)),
                    "",
                    "A rule must call exactly one method of 'advice'.",
                    "Write a separate rule for each result.");
        }
    }

    private void forbidden(Matcher found, String message) {
        if (found.find()) {
            add(
                    "R011",
                    file.path(),
                    RuleText.line(file.rule(), found.start()),
                    found.group(),
                    String.format(Locale.ROOT, message, found.group()),
                    "Use only the properties and methods of the facts that the advisor provides.");
        }
    }

    /// The card and the rule stand on one row, and every figure in the rule is one of that row.
    private void source(Facts facts) {
        Optional<Fact> row = facts.row(file.card().fact());
        if (row.isEmpty()) {
            add(
                    "R021",
                    file.path(),
                    0,
                    file.card().fact(),
                    "facts.csv has no row '" + file.card().fact() + "'.",
                    Nearest.maybe(
                            file.card().fact(),
                            facts.all().stream().map(Fact::row).toList()));
            return;
        }
        if (!row.get().link().equals(file.card().source())) {
            add(
                    "R021",
                    file.beside(".md"),
                    0,
                    file.card().source(),
                    "The source '" + file.card().source() + "' does not match the row in facts.csv.",
                    "Use " + row.get().link() + " as the source.");
        }
        for (RuleText.Figure figure : RuleText.figures(file.rule())) {
            if (!row.get().figures().contains(figure.value())) {
                add(
                        "R030",
                        file.path(),
                        RuleText.line(file.rule(), figure.at()),
                        figure.value(),
                        "The number '" + figure.value() + "' does not appear in row '"
                                + row.get().row() + "' of facts.csv.",
                        "Cite a row that contains the number, or add it to facts.csv with its source.");
            }
        }
    }

    private void add(String code, String path, int line, String value, String message, String maybe) {
        findings.add(
                new RuleFinding(code, Problem.at(path, line, value, message).maybe(maybe)));
    }
}
