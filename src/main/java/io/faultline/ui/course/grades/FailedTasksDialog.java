package io.faultline.ui.course.grades;

import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.OrderedList;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.course.grades.TaskFailures;
import io.faultline.lab.Lab;
import java.util.List;
import java.util.Optional;

/// Lists the tasks of an assignment by the share of learners who did not get full points.
final class FailedTasksDialog extends Dialog {

    /// @param lab empty if it can no longer be read; checks are then named by their IDs
    FailedTasksDialog(String title, List<TaskFailures> tasks, Optional<Lab> lab) {
        addClassName("grades-dialog");
        setHeaderTitle("Most failed tasks");
        var help = new Paragraph(
                tasks.isEmpty()
                        ? "No submitted attempt counts for “" + title + "” yet."
                        : "Learners without full points in their counted attempt at “" + title
                                + "”, after manual scores and overrides. "
                                + "“…” in a task stands for a value that differs between learners.");
        help.addClassNames("dim", "s");
        add(help);
        if (!tasks.isEmpty()) {
            var list = new OrderedList();
            list.addClassName("failed-tasks");
            list.getElement().setAttribute("tabindex", "0").setAttribute("aria-label", "Tasks");
            tasks.forEach(task -> list.add(item(task, name(task, tasks, lab))));
            add(list);
        }
        var close = new NativeButton("Close", _ -> close());
        close.addClassName("btn");
        getFooter().add(close);
    }

    /// Returns the title of a task, with the check's ID if the task has several checks.
    static String name(TaskFailures task, List<TaskFailures> all, Optional<Lab> lab) {
        var title = title(task, lab);
        boolean shared =
                all.stream().filter(other -> title(other, lab).equals(title)).count() > 1;
        return shared ? title + " (" + task.check() + ")" : title;
    }

    private static String title(TaskFailures task, Optional<Lab> lab) {
        return lab.map(found -> CheckNames.of(found, task.check())).orElse(task.check());
    }

    private static ListItem item(TaskFailures task, String name) {
        var percent = Math.round(task.share() * 100) + "%";
        var share = new Span(task.graded() == 0 ? "–" : percent);
        share.addClassName("num");
        var counts = new Span((task.graded() == 0 ? "None graded" : task.failed() + " of " + task.graded())
                + (task.waiting() == 0 ? "" : ", " + task.waiting() + " to grade"));
        counts.addClassNames("dim", "xs");
        var item = new ListItem(share, new Span(name), counts);
        item.getStyle().set("--share", percent);
        return item;
    }
}
