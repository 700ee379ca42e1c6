package io.faultline.lab;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A part of a lab.
///
/// @param title the first heading of its text, plain; the blocks do not repeat it and their headings begin at
///     level 3
/// @param file  its text, relative to the lab's folder
/// @param examText the text without its explanations and notes
/// @param needs steps that must be done before it opens; its checks watch from then on
/// @param scenario which of the drawn situations it is about, from 1; 0 for none
/// @param view the view of the environment that its text refers to, one of [#VIEWS]
/// @param hidden whether it is only a placeholder, because an exam does not show the step yet
/// @param countsFrom an earlier step from which work on this one counts, because the steps between do not affect it
/// @param hideMap whether the map would answer its questions, so that Challenge and Exam mode hide it until then
/// @param partial whether its text ends early, because the rest is withheld
/// @param withheldTasks the tasks that its text lacks, without their wording
public record Step(
        String id,
        String title,
        String file,
        List<TextBlock> text,
        List<TextBlock> examText,
        List<String> needs,
        int scenario,
        Optional<String> view,
        boolean hidden,
        Optional<String> countsFrom,
        boolean hideMap,
        boolean partial,
        List<TextBlock.Task> withheldTasks) {
    /// The values of the `::view` directive.
    public static final List<String> VIEWS = List.of("logical", "list", "storage", "replica");

    public Step {
        text = List.copyOf(text);
        examText = List.copyOf(examText);
        needs = List.copyOf(needs);
        withheldTasks = List.copyOf(withheldTasks);
    }

    public Step(String id, String title, String file, List<TextBlock> text, List<String> needs, int scenario) {
        this(
                id,
                title,
                file,
                text,
                text,
                needs,
                scenario,
                Optional.empty(),
                false,
                Optional.empty(),
                false,
                false,
                List.of());
    }

    /// Returns the step with only the commands that a mode shows, and their lead-in sentences.
    public Step inMode(Mode mode) {
        return withText(CommandFilter.apply(text, mode), partial, withheldTasks);
    }

    /// Returns the step without its explanations and notes.
    public Step withoutExplanations() {
        return withText(examText, partial, withheldTasks);
    }

    /// Returns the step up to the beginning of the task that follows the first `count` tasks.
    public Step withFirstTasks(int count) {
        return withFirstBlocks(indexOfTask(count + 1));
    }

    /// Returns the step without everything that follows a task, counted from 1.
    public Step endingWithTask(int number) {
        return withFirstBlocks(indexOfTask(number) + 1);
    }

    private int indexOfTask(int number) {
        int seen = 0;
        for (int i = 0; i < text.size(); i++) {
            if (text.get(i) instanceof TextBlock.Task && ++seen == number) {
                return i;
            }
        }
        return text.size();
    }

    private Step withFirstBlocks(int count) {
        return count >= text.size() ? this : withText(text.subList(0, count), true, tasksFrom(count));
    }

    private List<TextBlock.Task> tasksFrom(int block) {
        return text.stream()
                .skip(block)
                .flatMap(found -> found instanceof TextBlock.Task task
                        ? Stream.of(new TextBlock.Task(task.number(), "", task.checks()))
                        : Stream.empty())
                .toList();
    }

    /// Returns its tasks including the withheld ones, for counting.
    public List<TextBlock.Task> allTasks() {
        return Stream.concat(tasks().stream(), withheldTasks.stream()).toList();
    }

    public List<TextBlock.Task> tasks() {
        return text.stream()
                .filter(TextBlock.Task.class::isInstance)
                .map(TextBlock.Task.class::cast)
                .toList();
    }

    public List<TextBlock.Run> commands() {
        return text.stream()
                .filter(TextBlock.Run.class::isInstance)
                .map(TextBlock.Run.class::cast)
                .toList();
    }

    /// Returns whether its text has a command whose blanks have this ID.
    public boolean hasBlanks(int id) {
        return commands().stream().flatMap(run -> run.blanks().stream()).anyMatch(blanks -> blanks.id() == id);
    }

    /// Returns whether the task of one of this step's checks is withheld.
    public boolean withholds(String check) {
        return hidden
                || (partial && tasks().stream().noneMatch(task -> task.checks().contains(check)));
    }

    private Step withText(List<TextBlock> shown, boolean cut, List<TextBlock.Task> withheld) {
        return new Step(
                id, title, file, shown, shown, needs, scenario, view, hidden, countsFrom, hideMap, cut, withheld);
    }

    /// Returns a placeholder that has nothing of the step's text.
    ///
    /// @param number the position of the step in its lab, from 1
    public Step placeholder(int number) {
        return new Step(
                id,
                "Step " + number,
                "",
                List.of(),
                List.of(),
                needs,
                0,
                Optional.empty(),
                true,
                Optional.empty(),
                false,
                false,
                tasksFrom(0));
    }

    Step filled(Variant variant) {
        return new Step(
                id,
                variant.text(title),
                file,
                text.stream().map(block -> block.filled(variant)).toList(),
                examText.stream().map(block -> block.filled(variant)).toList(),
                needs,
                scenario,
                view,
                hidden,
                countsFrom,
                hideMap,
                partial,
                withheldTasks);
    }

    /// A panel of the lab page that is closed until the learner or the lab text opens it.
    public enum Panel {
        EVENTS,
        TIMELINE,
        WHY,
        QUORUM
    }
}
