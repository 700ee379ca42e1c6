package io.faultline.cli.rules;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.format.IsoDate;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.source.RetiredKeys;
import io.faultline.source.YamlNode;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options `--rules`, `--off`, `--policy` and `--date`.
public final class RuleOptions {

    @Option(
            names = "--rules",
            paramLabel = "DIR",
            description = "folder of custom rules, or one .drl file, see rules/README.md; default: the built-in rules")
    private @Nullable Path rules;

    @Option(
            names = "--off",
            paramLabel = "ID",
            split = ",",
            description = "rules to disable, in addition to those disabled in the file, such as FC-014,HR-011")
    private List<String> off = List.of();

    @Option(
            names = "--policy",
            paramLabel = "FILE",
            description = "the organization's policy, which the scenario can tighten but not loosen")
    private @Nullable Path policy;

    @Option(
            names = "--date",
            paramLabel = "YYYY-MM-DD",
            description = "the assessment date; default: the scenario's assessmentDate (not with --policy), or today")
    private @Nullable String date;

    public Advisor loadAdvisor() {
        return rules == null ? Advisor.shipped() : Advisor.of(RuleLibrary.withUntested(rules));
    }

    public Optional<Path> policyFile() {
        return Optional.ofNullable(policy);
    }

    /// Applies `--policy`, `--date` and `--off`.
    ///
    /// @param source the scenario's file, for line numbers
    public Scenario applyTo(Scenario given, YamlNode source, RuleLibrary library) {
        EnforcedPolicy.requireKnownRules(source, library);
        List<String> ids = library.ids();
        for (String id : off) {
            if (!ids.contains(id)) {
                throw ProblemException.of(RetiredKeys.unknownRule("--off", 0, id, ids));
            }
        }
        Scenario governed =
                policy == null ? given : EnforcedPolicy.read(policy, library).applyTo(given, source, library);
        Scenario dated = date == null
                ? governed.withDefaultDate(LocalDate.now(ZoneOffset.UTC))
                : governed.withAssessmentDate(parseDate(date));
        return dated.withOff(Stream.concat(dated.off().stream(), off.stream()).toList());
    }

    private static LocalDate parseDate(String text) {
        return IsoDate.parse(text)
                .orElseThrow(() -> ProblemException.of(Problem.at("--date", 0, text, "'" + text + "' is not a date.")
                        .maybe(IsoDate.SUGGESTION)));
    }
}
