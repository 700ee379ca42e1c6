package io.faultline.report;

import io.faultline.advisor.Line;
import io.faultline.advisor.Need;
import io.faultline.advisor.RuleExemption;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.assessment.AssessedDesign;
import io.faultline.assessment.RequirementVerdict;
import io.faultline.assessment.check.Phrases;
import io.faultline.environment.Environment;
import io.faultline.report.ReportBlock.TableRow;
import io.faultline.report.text.EvidenceText;
import io.faultline.report.text.ScenarioTerms;
import io.faultline.report.text.VerdictText;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the first page of a record. Every list and text has a limit, so that the page fits on A4 and Letter paper
/// with the print rules in `record.css`; the later sections have the full text.
final class SummaryPage {

    /// The most characters of a title or of the decision makers' names.
    static final int NAME = 70;

    private static final int SHORT_NAME = 24;
    private static final int REASON = 320;
    private static final int BULLET = 200;
    private static final int BULLETS = 3;
    private static final int ROWS = 6;

    /// The worst verdict first; among equal verdicts, the strictest targets.
    private static final Comparator<RequirementVerdict> MOST_CRITICAL = Comparator.comparing(
                    RequirementVerdict::state, Comparator.reverseOrder())
            .thenComparing(verdict -> orForever(verdict.demand().rto().optional()))
            .thenComparing(verdict -> orForever(verdict.demand().rpo().optional()));

    private SummaryPage() {}

    static List<ReportSection> write(
            AssessedDesign design, WeakPoints weakPoints, Optional<EnvironmentFindings> findings, DecisionNotes notes) {
        SectionWriter out = new SectionWriter();
        out.section("Summary");
        out.prose(design.recommendation()
                + findings.map(found -> scope(found.environment())).orElse(""));
        findings.flatMap(found -> found.environment().platformNotice())
                .ifPresent(notice -> out.add(new ReportBlock.Notice(notice)));
        Scenario scenario = design.design().scenario();
        out.prose(shorten(EvidenceText.basis(scenario), REASON));
        out.prose(exceptions(scenario));
        out.subsection("Why");
        if (notes.reason().isBlank()) {
            out.bullets(first(design.advice().design().because().stream().map(Line::text), 2));
        } else {
            out.prose("“" + shorten(notes.reason(), REASON) + "”");
        }
        out.subsection("Requirements at a glance");
        out.table(List.of("Requirement", "Target", "Result", "Verdict"), rows(design.requirements()));
        String unchecked = EvidenceText.subjects(design.checks(CheckOutcome.NOT_CHECKED));
        out.prose(unchecked.isEmpty() ? "" : shorten("Not checked: " + unchecked + ".", REASON));
        int changes = design.changes().size();
        out.subsection(
                changes > BULLETS
                        ? "Top required changes (" + BULLETS + " of " + changes + ")"
                        : "Top required changes");
        out.bullets(first(
                design.changes().stream()
                        .sorted(Comparator.comparingInt(
                                change -> -change.piece().cost()))
                        .map(change -> change.text() + "."
                                + change.causes().stream()
                                        .map(cause -> cause.topic().title() + ", " + cause.rule())
                                        .collect(Collectors.joining("; ", " (", ")"))),
                BULLETS));
        if (changes == 0 && !design.technologies().isEmpty()) {
            out.prose(design.questions().isEmpty() ? "None." : "None so far; the open questions may add some.");
        }
        out.subsection("Top risks");
        out.bullets(first(weakPoints.ranked(), BULLETS));
        return out.finish();
    }

    /// Gives the reasons if they fit, and otherwise at least names every rule.
    private static String exceptions(Scenario scenario) {
        List<String> all = EvidenceText.exceptions(scenario);
        String full = String.join(" · ", all);
        String text = full.length() <= BULLET || all.size() == 1
                ? full
                : scenario.exemptions().stream().map(RuleExemption::rule).collect(Collectors.joining(", "))
                        + "; see Assumptions.";
        return all.isEmpty() ? "" : shorten("Exceptions (" + all.size() + "): " + text, REASON);
    }

    private static String scope(Environment environment) {
        return " Scope: " + shorten(environment.title(), SHORT_NAME) + ", with "
                + Phrases.count(environment.hosts().size(), "host") + " and "
                + Phrases.count(environment.vms().size(), "VM") + " today.";
    }

    private static List<TableRow> rows(List<RequirementVerdict> verdicts) {
        if (verdicts.size() <= ROWS) {
            return verdicts.stream().map(verdict -> row(List.of(verdict))).toList();
        }
        return Stream.of(Need.values())
                .map(need -> verdicts.stream().filter(one -> one.need() == need).toList())
                .filter(group -> !group.isEmpty())
                .map(SummaryPage::row)
                .toList();
    }

    /// Shows the workloads that share a need as one row: the most critical one, unless they all read the same.
    private static TableRow row(List<RequirementVerdict> group) {
        RequirementVerdict shown = Collections.min(group, MOST_CRITICAL);
        String workload = shown.workload().isEmpty() ? "" : ": " + shorten(shown.workload(), SHORT_NAME);
        if (group.size() > 1) {
            boolean alike = group.stream()
                    .allMatch(other -> other.state() == shown.state()
                            && other.demand().equals(shown.demand())
                            && result(other).equals(result(shown)));
            workload =
                    alike ? " (" + group.size() + " workloads)" : workload + " (most critical of " + group.size() + ")";
        }
        return new TableRow(
                List.of(
                        ScenarioTerms.title(shown.need()) + workload,
                        VerdictText.target(shown),
                        result(shown),
                        group.size() > 1
                                ? VerdictText.counts(group)
                                : shown.state().title()),
                Optional.of(shown.state()),
                "");
    }

    private static String result(RequirementVerdict verdict) {
        return verdict.simulated().filter(result -> result.missed() > 0).isPresent()
                ? VerdictText.simulated(verdict) + " (simulated)"
                : VerdictText.expected(verdict) + (verdict.expected().isPresent() ? " (calculated)" : "");
    }

    private static Duration orForever(Optional<Duration> target) {
        return target.orElse(ChronoUnit.FOREVER.getDuration());
    }

    private static List<String> first(Stream<String> lines, int count) {
        return lines.distinct().limit(count).map(line -> shorten(line, BULLET)).toList();
    }

    /// Returns the text on one line, cut to at most `limit` characters, at a space if one is near.
    static String shorten(String text, int limit) {
        String line = text.strip().replaceAll("\\s+", " ");
        if (line.codePointCount(0, line.length()) <= limit) {
            return line;
        }
        int end = line.offsetByCodePoints(0, limit - 1);
        int space = line.lastIndexOf(' ', end);
        return line.substring(0, space > end * 3 / 4 ? space : end).replaceFirst("[.,;:]$", "") + "…";
    }
}
