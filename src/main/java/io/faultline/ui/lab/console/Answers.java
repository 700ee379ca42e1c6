package io.faultline.ui.lab.console;

import io.faultline.console.Rows;
import io.faultline.console.ShellError;
import io.faultline.eventlog.SimulatorDetails;
import io.faultline.eventlog.WindowsErrors;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.event.Event;
import io.faultline.ui.fabric.text.DisplayNames;
import io.faultline.ui.fabric.view.EntryView;
import io.faultline.ui.fabric.view.TableView;
import io.faultline.ui.lab.pane.ResultNotes;
import io.faultline.ui.lab.pane.SimulationNote;
import io.faultline.workbench.model.ConsoleEntry;
import io.faultline.workbench.model.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What came of a line, as the console shows it.
final class Answers {
    private static final String SIMULATOR_ONLY = "Simulator only: ";

    private Answers() {}

    /// @param most how many views to make at most; a script can report thousands of errors
    /// @param withNotes whether errors offer their simulation notes
    static List<EntryView> to(ConsoleEntry entry, DisplayNames names, int most, boolean withNotes) {
        return entry.outcome().stream()
                .flatMap(outcome -> outcome.all().stream())
                .flatMap(outcome -> told(outcome, names, most).stream())
                .limit(most)
                .map(view -> withNotes ? view : view.withNote(null))
                .toList();
    }

    private static List<EntryView> told(Outcome outcome, DisplayNames names, int most) {
        return switch (outcome) {
            case Outcome.Accepted accepted -> refusals(accepted, names, most);
            case Outcome.Answered(var rows) -> rows(rows, most);
            case Outcome.Told(var text, var _) -> text.isEmpty() ? List.of() : List.of(EntryView.text(text));
            case Outcome.Saved(var name, var text) ->
                List.of(EntryView.text(
                        "Downloaded " + name + ", " + text.lines().count() + " lines."));
            case Outcome.Several several ->
                several.parts().stream()
                        .flatMap(part -> told(part, names, most).stream())
                        .toList();
            case Outcome.Failed(var error) -> List.of(error(error));
            case Outcome.OurFault(var report) ->
                List.of(EntryView.fault(
                        "An internal simulator error occurred. Your environment is not the cause.",
                        "The command was skipped and does not affect your score. Error report: " + report));
        };
    }

    private static List<EntryView> refusals(Outcome.Accepted accepted, DisplayNames names, int most) {
        List<EntryView> errors = new ArrayList<>();
        for (Event.CommandRefused refused :
                accepted.refusals().stream().limit(most).toList()) {
            String nothing = "No changes were made to " + names.withVmTitles(refused.subject()) + ".";
            for (Refusal no : refused.refusals()) {
                String text = names.withPlainVmTitles(no.text());
                errors.add(
                        no.code().equals("NotModelled")
                                ? EntryView.absent(text, nothing)
                                : error(
                                        ShellError.of(
                                                ShellError.Kind.CLUSTER,
                                                no.reworded(names::withPlainVmTitles),
                                                "",
                                                accepted.source()),
                                        nothing));
            }
        }
        return errors;
    }

    private static List<EntryView> rows(Rows rows, int most) {
        List<EntryView> answer = new ArrayList<>();
        if (!rows.isEmpty()) {
            TableView table = new TableView(rows.columns(), rows.right(), rows.cells());
            answer.add(rows.format() == Rows.Format.LIST ? EntryView.list(table) : EntryView.table(table));
        }
        rows.errors().stream().limit(most).forEach(error -> answer.add(error(error)));
        return answer;
    }

    private static EntryView error(ShellError error) {
        return error.kind() == ShellError.Kind.NOT_MODELLED || error.code().equals("NotModelled")
                ? EntryView.absent(error.text(), error.maybe().isEmpty() ? "No changes were made." : error.maybe())
                        .withNote(SimulationNote.text(error.code()).orElse(null))
                : error(error, error.maybe());
    }

    /// Shows the error of Windows first, and below it what only the simulator knows.
    private static EntryView error(ShellError error, String advice) {
        String text = error.text();
        String meaning = advice;
        if (error.kind() == ShellError.Kind.CLUSTER || error.kind() == ShellError.Kind.STATE) {
            var refusal = error.refusal();
            text = WindowsErrors.of(refusal).text();
            meaning = SimulatorDetails.of(refusal)
                    .map(details -> (advice + " " + SIMULATOR_ONLY + details).strip())
                    .orElse(advice);
        }
        // Windows does not say why a Replica server cannot be used, so the simulator's text becomes the explanation.
        Optional<String> connection = WindowsErrors.ofReplicaConnection(error.reason());
        if (connection.isPresent()) {
            text = connection.get();
            meaning = SIMULATOR_ONLY + error.text();
        }
        String cmdlet = error.where().cmdlet().isEmpty() ? "" : error.where().cmdlet() + " : ";
        String headline = text.equals(error.text()) ? error.headline() : cmdlet + text;
        boolean addsCode = connection.isEmpty() && error.code().startsWith("0x") && !text.contains(error.code());
        String code = addsCode ? " (" + error.code() + ")" : "";
        return EntryView.error(headline + code, error.details(), meaning.isEmpty() ? null : meaning)
                .withNote(ResultNotes.ofError(error.reason())
                        .flatMap(SimulationNote::text)
                        .orElse(null));
    }
}
