package io.faultline.planning.workshop.analysis;

import io.faultline.planning.report.DecisionNotes;
import io.faultline.planning.report.DecisionReport;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.runbook.rehearse.RehearsalVerdict;
import io.faultline.planning.workshop.StoredRehearsal;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The latest result of rehearsing one procedure of a design, as the Decision step and the record show it.
///
/// @param qualifier a sentence if the result may not apply to the present inputs; otherwise empty
public record DesignRehearsal(String procedure, StoredRehearsal.Result result, String qualifier) {

    /// Returns what a new rehearsal stores to identify its design.
    public static StoredRehearsal.Subject subject(WorkshopDesigns designs, int index) {
        return new StoredRehearsal.Subject(
                designs.inputs().cluster(),
                DesignKey.of(designs.all().get(index)).text(),
                designs.inputs().revision());
    }

    /// Selects the results for a design.
    ///
    /// @param finished oldest first
    public static List<DesignRehearsal> select(List<StoredRehearsal> finished, WorkshopDesigns designs, int index) {
        Map<String, DesignRehearsal> latest = new LinkedHashMap<>();
        for (StoredRehearsal stored : finished) {
            qualifier(stored, designs, index)
                    .flatMap(text ->
                            stored.result().map(result -> new DesignRehearsal(stored.procedure(), result, text)))
                    .ifPresent(rehearsal -> latest.put(rehearsal.procedure(), rehearsal));
        }
        return List.copyOf(latest.values());
    }

    /// Returns nothing for the rehearsal of another design.
    private static Optional<String> qualifier(StoredRehearsal stored, WorkshopDesigns designs, int index) {
        if (stored.subject().isEmpty()) {
            return earlierRelease(stored.designTitle(), designs.all(), index);
        }
        return stored.subject()
                .filter(subject -> subject.cluster().equals(designs.inputs().cluster())
                        && designs.choices()
                                .findResized(DesignKey.parse(subject.designKey()))
                                .equals(Optional.of(index)))
                .map(subject ->
                        subject.revision() == designs.inputs().revision() ? "" : "The inputs have changed since.");
    }

    /// Earlier releases stored only the title of the design. If no design has it now, all show the result with it.
    private static Optional<String> earlierRelease(String title, List<DesignResult> designs, int index) {
        String text = "Rehearsed in an earlier version of Faultline";
        if (designs.get(index).title().equals(title)) {
            return Optional.of(text + "; the inputs may have changed since.");
        }
        return designs.stream().anyMatch(design -> design.title().equals(title))
                ? Optional.empty()
                : Optional.of(text + ", for the design “" + title + "”.");
    }

    public boolean passed() {
        return result.verdict().kind() == RehearsalVerdict.Kind.PASSED;
    }

    /// Returns the measured figures and the qualifier, as sentences; empty if there are none.
    public String summary() {
        return Stream.concat(result.verdict().figures().stream(), Stream.of(qualifier))
                .collect(Collectors.joining(" "))
                .strip();
    }

    /// Returns the rehearsal as a record cites it.
    public DecisionNotes.Rehearsal cite(ZoneId zone) {
        String date = result.finishedAt()
                .map(time -> " on " + DecisionReport.day(LocalDate.ofInstant(time, zone)))
                .orElse("");
        String verdict = result.verdict().kind().title().toLowerCase(Locale.ROOT);
        return new DecisionNotes.Rehearsal(
                procedure,
                (procedure + ": " + verdict + " in the simulator" + date + ". " + qualifier).strip(),
                String.join(" ", result.verdict().figures()));
    }
}
