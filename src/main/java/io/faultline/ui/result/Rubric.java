package io.faultline.ui.result;

import com.vaadin.flow.component.checkbox.Checkbox;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.lab.RubricItem;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/// What a person looks for in a text, to be held against one's own. What is ticked here counts for nobody.
final class Rubric extends Div {
    private final List<RubricItem> items;
    private final boolean practice;
    private final List<Checkbox> boxes = new ArrayList<>();
    private final Paragraph sum = new Paragraph();

    Rubric(List<RubricItem> items, boolean practice) {
        this.items = items;
        this.practice = practice;
        addClassName("rubric");
        getElement().setAttribute("role", "group").setAttribute("aria-label", "Self-assessment");
        Paragraph lead = new Paragraph(
                practice
                        ? "Select the criteria that your answer meets."
                        : "Your instructor uses these criteria. Select the ones that your answer meets.");
        lead.addClassName("rubric-lead");
        add(lead);
        for (RubricItem item : items) {
            String unit = item.points().compareTo(BigDecimal.ONE) == 0 ? " point" : " points";
            Checkbox box = new Checkbox(item.text() + ": " + item.points().toPlainString() + unit);
            box.addValueChangeListener(change -> count());
            boxes.add(box);
            add(box);
        }
        sum.getElement().setAttribute("role", "status");
        add(sum);
        count();
    }

    private void count() {
        List<RubricItem> met = new ArrayList<>();
        for (int i = 0; i < items.size(); i++) {
            if (boxes.get(i).getValue()) {
                met.add(items.get(i));
            }
        }
        String own = RubricItem.total(met).toPlainString();
        String possible = RubricItem.total(items).toPlainString();
        sum.setText("Self-assessment: " + own + " of " + possible + ". "
                + (practice ? "It is not added to your score." : "Your instructor assigns the final score."));
    }
}
