package io.faultline.ui.shell.start;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.lab.Lab;
import io.faultline.lab.course.CoursePlan;
import io.faultline.ui.shell.progress.CoursePosition;
import io.faultline.workbench.library.LearningPath;
import java.util.List;

/// What a lab teaches, how long it takes and which labs come before it.
final class LabOutline extends Div {
    /// Creates the outline, with the controls that start the lab at its end.
    LabOutline(
            LearningPath.Item item,
            CoursePlan course,
            List<LearningPath.Item> prerequisites,
            CatalogVisitor visitor,
            Component start) {
        Lab lab = item.lab();
        var position = new Paragraph(new Anchor("/", CoursePosition.home(course)));
        position.addClassName("dim");
        String place =
                CoursePosition.inFull(course, lab.id()).orElse(item.entry().section());
        if (!place.isEmpty()) {
            position.add(" / " + place);
        }
        var facts = new Paragraph("About " + lab.minutes() + " min · Level " + lab.level() + " of " + LabCard.LEVELS);
        facts.addClassName("dim");
        add(position, new H1(item.title()), facts, new Paragraph(LabCard.about(lab)));
        addList(
                "Objectives",
                item.entry().objectives().stream().map(ListItem::new).toList());
        addList(
                "Required to pass",
                lab.scoring().goalsOf(_ -> true).stream().map(ListItem::new).toList());
        addList(
                "Prerequisites",
                prerequisites.stream().map(one -> prerequisite(one, visitor)).toList());
        add(start);
    }

    private void addList(String heading, List<ListItem> items) {
        if (!items.isEmpty()) {
            add(new H2(heading), new UnorderedList(items.toArray(ListItem[]::new)));
        }
    }

    private static ListItem prerequisite(LearningPath.Item item, CatalogVisitor visitor) {
        var row = new ListItem(new Anchor(LabSummaryView.pathOf(item.lab()), item.title()));
        if (visitor.progress().apply(item.lab()).passed()) {
            row.add(" (passed)");
        }
        return row;
    }
}
