package io.faultline.rehearsal;

import io.faultline.lab.Check;
import io.faultline.lab.Guard;
import io.faultline.lab.Lab;
import io.faultline.lab.Question;
import io.faultline.lab.Step;
import io.faultline.lab.TextBlock;
import io.faultline.lab.reader.LabFolder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Whether the page shows what was written: markup and expressions that stay as they are, and letters that nobody can
/// read.
final class LabLintShown {
    private static final int WHOLE = 100;
    private static final double SMALLEST = 12;
    /// Of the column in which a text stands on a small screen, in pixels.
    private static final double COLUMN = 280;

    private static final Pattern MARKUP = Pattern.compile(
            "^\\s*\\|.*\\|\\s*$|\\*\\*|~~|]\\([^)\\s]*\\)|^\\s*\\[[ xX]]\\s|" + "\\[\\^[^]]+]|\\$\\$",
            Pattern.MULTILINE);
    private static final Pattern INLINE_CODE = Pattern.compile("`[^`]+`");
    private static final Pattern EXPRESSION = Pattern.compile("\\{\\{.*?}}");
    private static final Pattern CODE = Pattern.compile("<(code|pre)>.*?</\\1>", Pattern.DOTALL);
    private static final Pattern TAG = Pattern.compile("<[^>]*>");
    private static final Pattern VIEW_BOX = Pattern.compile("viewBox=\"\\s*[-\\d.]+[\\s,]+[-\\d.]+[\\s,]+([\\d.]+)");
    private static final Pattern LETTERS =
            Pattern.compile("font-size\\s*[:=]\\s*[\"']?\\s*([\\d.]+)|" + "font:\\s*[^;}\"']*?([\\d.]+)px");

    private final LabFolder folder;
    private final Lab lab;
    private final Findings findings;

    private LabLintShown(LabFolder folder, Lab lab, Findings findings) {
        this.folder = folder;
        this.lab = lab;
        this.findings = findings;
    }

    /// @param seed of any variant
    static void check(LabFolder folder, Lab lab, long seed, Findings findings) {
        LabLintShown shown = new LabLintShown(folder, lab, findings);
        Lab read = lab.filled(lab.variant(seed));
        read.steps().forEach(shown::step);
        read.checks().forEach(shown::check);
        read.guards().forEach(shown::guard);
        read.hints().forEach(hint -> shown.html("lab.yaml", 0, hint.html()));
        folder.list("media").forEach(shown::picture);
        if (lab.points() != WHOLE) {
            findings.add(
                    "W012",
                    "lab.yaml",
                    0,
                    String.valueOf(lab.points()),
                    "The checks add up to " + lab.points() + " points, but a lab should total " + WHOLE + ".",
                    "Adjust the points of the checks.");
        }
    }

    private void step(Step step) {
        plain(step.file(), 1, step.title());
        for (TextBlock block : step.text()) {
            switch (block) {
                case TextBlock.Html html -> html(step.file(), 0, html.html());
                case TextBlock.Task task -> html(step.file(), 0, task.html());
                case TextBlock.Run run -> expressions(step.file(), 0, run.line());
                case TextBlock.Panel _, TextBlock.Outcome _, TextBlock.Wait _ -> {}
                case TextBlock.Note note -> {
                    plain(step.file(), 0, note.title());
                    html(step.file(), 0, note.html());
                }
            }
        }
    }

    private void check(Check check) {
        List<String> texts = new ArrayList<>(List.of(check.why()));
        check.question().ifPresent(question -> {
            texts.add(question.ask());
            question.options().stream().map(Question.Option::text).forEach(texts::add);
        });
        texts.forEach(text -> plain("lab.yaml", check.line(), text));
        texts.add(check.pass().literalText());
        texts.add(check.fail().literalText());
        texts.forEach(text -> backticks(check.line(), text));
    }

    private void guard(Guard guard) {
        plain("lab.yaml", guard.line(), guard.rule());
        backticks(guard.line(), guard.rule());
        backticks(guard.line(), guard.fail().literalText());
    }

    private void backticks(int line, String text) {
        Matcher found = INLINE_CODE.matcher(text);
        if (found.find()) {
            findings.add(
                    "W016",
                    "lab.yaml",
                    line,
                    found.group(),
                    "The page shows '" + found.group() + "' with its backticks.",
                    "Remove the backticks. Questions and feedback are plain text.");
        }
    }

    private void html(String file, int line, String html) {
        String text = TAG.matcher(CODE.matcher(html).replaceAll(""))
                .replaceAll("")
                .replace("&#124;", "|")
                .replace("&#61;", "=")
                .replace("&#64;", "@");
        markup(file, line, text);
        expressions(file, line, TAG.matcher(html).replaceAll(""));
    }

    private void plain(String file, int line, String text) {
        markup(file, line, text);
        expressions(file, line, text);
    }

    private void markup(String file, int line, String text) {
        Matcher found = MARKUP.matcher(text);
        if (found.find()) {
            findings.add(
                    "W016",
                    file,
                    line,
                    found.group().strip(),
                    "The page shows '" + found.group().strip() + "' as unformatted text.",
                    "Add a row of dashes under a table's headings, and use only plain text in questions.");
        }
    }

    private void expressions(String file, int line, String text) {
        Matcher found = EXPRESSION.matcher(text);
        while (found.find()) {
            findings.add(
                    "W011",
                    file,
                    line,
                    found.group(),
                    found.group() + " is not evaluated here, so the page shows it literally.",
                    "Use a lab parameter. Only the 'pass' and 'fail' texts of a check can read the environment.");
        }
    }

    private void picture(String name) {
        String path = "media/" + name;
        String drawing = folder.read(path).orElse("");
        Matcher box = VIEW_BOX.matcher(drawing);
        double width = box.find() ? Double.parseDouble(box.group(1)) : COLUMN;
        double scale = Math.min(1, COLUMN / width);
        Matcher letters = LETTERS.matcher(drawing);
        double smallest = Double.MAX_VALUE;
        while (letters.find()) {
            smallest = Math.min(
                    smallest, Double.parseDouble(letters.group(1) == null ? letters.group(2) : letters.group(1)));
        }
        if (smallest * scale < SMALLEST) {
            findings.add(
                    "W013",
                    path,
                    0,
                    "",
                    String.format(
                            Locale.ROOT,
                            "In a column %.0f pixels wide, the smallest text in this image is %.1f pixels high.",
                            COLUMN,
                            smallest * scale),
                    "Make the image " + (int) COLUMN + " pixels wide so that it is not scaled down.");
        }
    }
}
