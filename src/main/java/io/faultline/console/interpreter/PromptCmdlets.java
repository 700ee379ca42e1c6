package io.faultline.console.interpreter;

import io.faultline.console.budget.Budget;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.console.values.NetObjects;
import java.util.List;
import java.util.stream.Stream;

/// Reads a line from the user, or from the `input` of a scenario file.
final class PromptCmdlets {
    private PromptCmdlets() {}

    static List<Cmdlet> all() {
        return List.of(
                Cmdlet.of(
                        "Read-Host",
                        Module.UTILITY,
                        "Reads a line of input. A scenario file lists the answers under input.",
                        "Read-Host 'Password' -AsSecureString",
                        (Body.Query) call -> Listing.of(List.of(Objects.row(
                                call.has("AsSecureString")
                                        ? new NetObjects.SecureString("placeholder")
                                        : read(
                                                call,
                                                Cells.joined(Objects.list(call.value("Prompt")), " ", Cells::text))))),
                        Parameter.expression("Prompt", "Specifies the text of the prompt.")
                                .at(0)
                                .list(),
                        Parameter.flag(
                                "AsSecureString",
                                "Returns a placeholder as a secure string. This simulator never asks for a password.")),
                Cmdlet.of(
                        "Out-GridView",
                        Module.UTILITY,
                        "Displays objects. This simulator shows them in the console, and asks for the row numbers of a selection.",
                        "Get-VM | Out-GridView",
                        (Body.Filter) PromptCmdlets::select,
                        Parameter.expression("Title", "Specifies the prompt for a selection."),
                        Parameter.flag("PassThru", "Returns the selected objects."),
                        Parameter.choice(
                                "OutputMode",
                                "Microsoft.PowerShell.Commands.OutputModeOption",
                                new String[] {"None", "Single", "Multiple"},
                                "Specifies how many objects can be selected.")),
                Cmdlet.of(
                        "pause",
                        Module.WINDOWS,
                        "Waits for Enter in an interactive console, and continues at once elsewhere.",
                        "pause",
                        (Body.Query) _ -> {
                            pause();
                            return Listing.of(List.of());
                        }));
    }

    static void pause() {
        if (Evaluator.current().variables().options().interactive()
                && Evaluator.current().plan().suspends()) {
            Evaluator.current().told().readLine("Press Enter to continue...");
        }
    }

    static boolean prompts(Cmdlet cmdlet) {
        return List.of("Read-Host", "pause", "Out-GridView").contains(cmdlet.name());
    }

    private static Listing select(Call call, Listing input) {
        Evaluator.current().screen().write(input);
        String mode =
                call.has("PassThru") ? "Multiple" : call.text("OutputMode").orElse("None");
        int count = input.rows().size();
        if (mode.equals("None") || count == 0) {
            return Listing.of(List.of());
        }
        boolean single = mode.equals("Single");
        String wanted = (single ? "a row number" : "row numbers") + " from 1 to " + count;
        String answer =
                read(call, (call.has("Title") ? Cells.text(call.value("Title")) : "Select") + " (" + wanted + ")");
        List<Integer> numbers = Stream.of(answer.split("[,\\s]+", -1))
                .filter(word -> !word.isEmpty())
                .map(word -> word.matches("\\d{1,9}") ? Integer.parseInt(word) : 0)
                .distinct()
                .toList();
        if ((single && numbers.size() > 1) || numbers.stream().anyMatch(number -> number < 1 || number > count)) {
            throw call.notSupported("The selection '" + answer + "'", "Enter " + wanted + ", or nothing to cancel.");
        }
        return Listing.of(
                numbers.stream().map(number -> input.rows().get(number - 1)).toList());
    }

    private static String read(Call call, String prompt) {
        if (call.variables().options().interactive()) {
            return Budget.track(Evaluator.current().told().readLine(prompt));
        }
        String answer = call.variables().environment().input().poll();
        if (answer == null) {
            throw new ErrorHandling.Terminating(call.notSupported(
                            call.cmdlet().name() + " outside an interactive console, without an answer under 'input:',",
                            "Assign the value to the variable instead.")
                    .error());
        }
        Evaluator.current().screen().print(prompt + ": " + answer, true);
        return answer;
    }
}
