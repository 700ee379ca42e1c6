package io.faultline.cli;

import io.faultline.advisor.library.RuleFinding;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.advisor.lint.RuleLint;
import io.faultline.units.Plural;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Proves the rules by their cards, their suites and a space of scenarios. Code 1 when there are findings other than
/// warnings.
@Command(name = "rules", description = "Validate the advisor's rules.", mixinStandardHelpOptions = true)
final class LintRulesCommand implements Callable<Integer> {

    private static final int FINDINGS = 1;

    @Option(
            names = "--rules",
            paramLabel = "DIR",
            description = "rules folder; default: rules/ if it exists, otherwise the built-in rules")
    private @Nullable Path folder;

    @Override
    public Integer call() {
        int[] found = new int[1];
        int code = Answers.orProblems(() -> found[0] = lint());
        return code == 0 && found[0] > 0 ? FINDINGS : code;
    }

    private int lint() {
        PrintStream out = System.out;
        RuleLibrary rules = library();
        List<RuleFinding> findings = RuleLint.check(rules);
        findings.forEach(out::println);
        int warnings = (int) findings.stream().filter(RuleFinding::warning).count();
        int count = findings.size() - warnings;
        int all = rules.cards().size();
        out.println((all == 1 ? "1 rule: " : all + " rules: ")
                + (count == 0 ? "valid" : Plural.of(count, "finding"))
                + (warnings == 0 ? "" : warnings == 1 ? ", 1 warning" : ", " + warnings + " warnings"));
        return count;
    }

    private RuleLibrary library() {
        Path here = Path.of("rules");
        if (folder != null) {
            return RuleLibrary.in(folder);
        }
        return Files.exists(here.resolve("index.txt")) ? RuleLibrary.in(here) : RuleLibrary.shipped();
    }
}
