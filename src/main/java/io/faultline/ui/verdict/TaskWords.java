package io.faultline.ui.verdict;

import com.vaadin.flow.component.Html;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Question;
import io.faultline.lab.TextBlock;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jsoup.Jsoup;

/// What a check is called on the screen: what it asks, or the task in which it stands.
public final class TaskWords {
    private TaskWords() {}

    public static Html of(Lab lab, Check check) {
        return new Html("<span>" + html(lab, check) + "</span>");
    }

    /// Without emphasis.
    public static String plain(String html) {
        return Jsoup.parseBodyFragment(html).text();
    }

    /// One line of safe HTML.
    public static String html(Lab lab, Check check) {
        if (isHidden(lab, check)) {
            return "Not shown yet";
        }
        return check.question()
                .map(Question::ask)
                .map(TaskWords::escaped)
                .or(() -> task(lab, check))
                .orElseGet(() -> escaped(check.isAcceptance() ? String.join(" ", check.testTitles()) : check.id()));
    }

    /// Returns the title of a check's result as safe HTML. A passed part of a task that has not passed as a whole is
    /// named by the task's number, because the task's text would claim too much.
    public static String resultTitle(Lab lab, Check check, Predicate<String> hasPassed) {
        String part = part(lab, check);
        if (!part.isEmpty() && hasPassed.test(check.id())) {
            List<TextBlock.Task> tasks = lab.step(check.step()).orElseThrow().tasks();
            for (int i = 0; i < tasks.size(); i++) {
                List<String> ids = tasks.get(i).checks();
                if (ids.contains(check.id()) && !ids.stream().allMatch(hasPassed)) {
                    return "Task " + (i + 1) + part;
                }
            }
        }
        return html(lab, check) + part;
    }

    /// Returns a suffix such as " (part 1 of 2)" for a check that shares its title with others, or else nothing.
    public static String part(Lab lab, Check check) {
        List<String> sharing = lab.step(check.step()).stream()
                .flatMap(step -> step.tasks().stream())
                .filter(task -> task.checks().contains(check.id()))
                .flatMap(task ->
                        lab.checks().stream().filter(one -> task.checks().contains(one.id())))
                .filter(one -> one.question().isEmpty())
                .map(Check::id)
                .toList();
        int index = sharing.indexOf(check.id());
        return index < 0 || sharing.size() == 1 ? "" : " (part " + (index + 1) + " of " + sharing.size() + ")";
    }

    /// Returns whether the attempt does not show the task of a check yet.
    public static boolean isHidden(Lab lab, Check check) {
        return lab.step(check.step()).filter(step -> step.withholds(check.id())).isPresent();
    }

    private static Optional<String> task(Lab lab, Check check) {
        return lab.steps().stream()
                .flatMap(step -> step.tasks().stream())
                .filter(task -> task.checks().contains(check.id()))
                .map(TextBlock.Task::html)
                .findFirst();
    }

    public static String escaped(String plain) {
        return plain.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
