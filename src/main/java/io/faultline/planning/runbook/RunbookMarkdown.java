package io.faultline.planning.runbook;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Writes a runbook as Markdown, with one code block for each step. Names stay text.
public final class RunbookMarkdown {

    private static final Pattern MARKUP = Pattern.compile("[\\\\`*_\\[\\]<>|#~&$]");
    private static final Pattern LINE_BREAKS = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]+");

    private RunbookMarkdown() {}

    public static String write(Runbook runbook) {
        List<String> blocks = new ArrayList<>();
        blocks.add("# " + escape(runbook.title()));
        blocks.add("**" + Runbook.NOTICE + "**");
        blocks.add(contents(runbook.procedures()));
        blocks.add(runbook.summary());
        blocks.add(bullets(runbook.notes()));
        int number = 0;
        for (RunbookProcedure procedure : runbook.procedures()) {
            number++;
            blocks.add("## " + number + ". " + escape(procedure.title()));
            blocks.add(escape(procedure.purpose()));
            blocks.add(
                    procedure.preconditions().isEmpty()
                            ? ""
                            : "**Preconditions:**\n" + bullets(procedure.preconditions()));
            blocks.add(bullets(procedure.targets().stream()
                    .map(RunbookProcedure.MeasuredTarget::text)
                    .toList()));
            procedure.steps().forEach(step -> addStep(step, blocks));
        }
        blocks.removeIf(String::isEmpty);
        return String.join("\n\n", blocks) + "\n";
    }

    /// Links each procedure by the anchor that GitHub and Visual Studio Code give its heading.
    private static String contents(List<RunbookProcedure> procedures) {
        List<String> links = new ArrayList<>();
        for (RunbookProcedure procedure : procedures) {
            String heading = (links.size() + 1) + ". " + procedure.title();
            String anchor = heading.toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                    .replace(' ', '-');
            links.add("[" + escape(heading) + "](#" + anchor + ")");
        }
        return "**Procedures:** " + String.join(" · ", links);
    }

    private static void addStep(RunbookStep step, List<String> blocks) {
        blocks.add("### " + step.number() + " " + escape(step.title()));

        blocks.add("**Where:** " + escape(step.location()) + "."
                + (step.isManual() ? " **Manual step.**" : "")
                + (step.disruptive() ? " **Disruptive:** asks for confirmation." : "")
                + (" " + escape(step.instruction())).stripTrailing());
        blocks.add(step.isManual() ? "" : code("powershell", step.script()));
        blocks.add("**Expected result:** " + escape(step.expected()));
        step.event().ifPresent(event -> {
            blocks.add("> **In the simulator only, before this step:** " + escape(event.description()) + "\n>\n"
                    + code("text", event.script())
                            .lines()
                            .map(line -> "> " + line)
                            .collect(Collectors.joining("\n")));
        });
        if (step.status() != RunbookStep.Status.MANUAL) {
            blocks.add(("**Simulation: " + step.outcome() + ".** " + escape(step.observed())).strip());
        }
    }

    private static String code(String language, String text) {
        int length = 3;
        while (text.contains("`".repeat(length))) {
            length++;
        }
        return "`".repeat(length) + language + "\n" + text + "\n" + "`".repeat(length);
    }

    private static String bullets(List<String> items) {
        return items.stream().map(item -> "- " + escape(item)).collect(Collectors.joining("\n"));
    }

    private static String escape(String text) {
        return MARKUP.matcher(LINE_BREAKS.matcher(text).replaceAll(" ")).replaceAll("\\\\$0");
    }
}
