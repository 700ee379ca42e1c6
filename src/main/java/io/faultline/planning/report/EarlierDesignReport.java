package io.faultline.planning.report;

import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.format.ScenarioText;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Writes the record of a design that is no longer proposed, from what its link stores.
public final class EarlierDesignReport {

    private EarlierDesignReport() {}

    /// Returns the record, which has no figures because the design cannot be assessed again.
    ///
    /// @param verdicts as recorded; may be empty
    public static Report write(String title, Scenario scenario, Map<Need, VerdictState> verdicts, DecisionNotes notes) {
        var out = new SectionWriter();
        out.section("Summary");
        out.add(new ReportBlock.Notice(
                "This design is no longer proposed, so it was not reassessed. The decision is shown as recorded."));
        verdicts.forEach(
                (need, state) -> out.prose(ScenarioTerms.title(need) + ": " + state.title() + " (as recorded)"));
        out.section("Decision");
        out.quote(notes.reason());
        out.prose((notes.decidedBy().isBlank()
                        ? "Recorded"
                        : "Decided by " + notes.decidedBy().strip())
                + notes.date().map(date -> " on " + DecisionReport.day(date)).orElse("") + ".");
        notes.review().ifPresent(date -> out.prose("Review on " + DecisionReport.day(date) + "."));
        if (!notes.objections().isBlank()) {
            out.section("Objections");
            out.quote(notes.objections());
        }
        var file =
                new ReportSection(2, "Scenario file", List.of(new ReportBlock.ScenarioFile(ScenarioText.of(scenario))));
        return new Report(
                title,
                "Decision record",
                "",
                out.finish(),
                List.of(),
                List.of(file),
                Optional.empty(),
                Optional.empty());
    }
}
