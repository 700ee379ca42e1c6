package io.faultline.planning.runbook;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Writes the operator's copy of a runbook as Markdown. Of the simulation, it has only failures and measured targets.
public final class RunbookMarkdown {

    private static final Pattern MARKUP = Pattern.compile("[\\\\`*_\\[\\]<>|#~&$]");
    private static final Pattern LINE_BREAKS = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]+");

    private RunbookMarkdown() {}

    public static String write(Runbook runbook) {
        List<String> blocks = new ArrayList<>();
        blocks.add("# " + escape(runbook.title()));
        blocks.add("**" + Runbook.NOTICE + "**");
        blocks.add(contents(runbook.printed()));
        blocks.add(runbook.summary());
        blocks.add(bullets(runbook.notes()));
        String session = SessionFunctions.step().script();
        String sessionStep = "";
        for (PrintedProcedure procedure : runbook.printed()) {
            addIntroduction(procedure, blocks);
            for (RunbookStep step : procedure.steps()) {
                blocks.add("### " + step.number() + " " + escape(step.title()));
                boolean prepares = step.script().equals(session);
                if (prepares && !sessionStep.isEmpty() && !procedure.isEmergency()) {
                    blocks.add("In a new session, run " + sessionStep + " first. It changes nothing on the hosts.");
                } else {
                    addStep(step, blocks);
                }
                if (prepares && sessionStep.isEmpty()) {
                    sessionStep = link("step " + step.number(), step.number() + " " + step.title());
                }
            }
        }
        blocks.removeIf(String::isEmpty);
        return String.join("\n\n", blocks) + "\n";
    }

    private static String contents(List<PrintedProcedure> procedures) {
        return procedures.stream()
                .map(procedure -> link(procedure.heading(), procedure.heading()))
                .collect(Collectors.joining(" · ", "**Procedures:** ", ""));
    }

    /// Links a heading by the anchor that GitHub and Visual Studio Code give it.
    private static String link(String text, String heading) {
        String anchor = heading.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                .replace(' ', '-');
        return "[" + escape(text) + "](#" + anchor + ")";
    }

    private static void addIntroduction(PrintedProcedure procedure, List<String> blocks) {
        List<String> preconditions = procedure.first().preconditions();
        blocks.add("## " + escape(procedure.heading()));
        blocks.add(escape(procedure.first().purpose()));
        blocks.add(preconditions.isEmpty() ? "" : "**Preconditions:**\n" + bullets(preconditions));
        List<String> targets = procedure.targets().stream()
                .map(RunbookProcedure.MeasuredTarget::text)
                .toList();
        blocks.add(targets.isEmpty() ? "" : "**Simulated outage:**\n" + bullets(targets));
    }

    private static void addStep(RunbookStep step, List<String> blocks) {
        blocks.add("**Where:** " + escape(step.location()) + "."
                + (step.isManual() ? " **Manual step, not simulated.**" : "")
                + (step.disruptive() ? " **Disruptive:** asks for confirmation." : "")
                + (" " + escape(step.instruction())).stripTrailing());
        String code = step.code().isEmpty() ? "" : code("powershell", step.code()) + "\n";
        blocks.add(code + "**Expected result:** " + escape(step.expected()));
        if (step.status() == RunbookStep.Status.FAILED || step.status() == RunbookStep.Status.NOT_RUN) {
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
