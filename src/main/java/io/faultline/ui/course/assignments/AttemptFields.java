package io.faultline.ui.course.assignments;

import com.vaadin.flow.component.html.Div;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.ui.field.FigureField;
import io.faultline.ui.field.FiguresField;
import io.faultline.ui.field.FormField;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// How often a learner may try, and what each time is worth.
final class AttemptFields extends Div {

    private static final int MOST_FACTORS = 20;

    private final FigureField most = new FigureField("Attempts", 0, 1000);
    private final FiguresField worth = new FiguresField("Credit per attempt (%)", 100, MOST_FACTORS);
    private final Set<FormField> edited = new HashSet<>();

    AttemptFields() {
        addClassName("attempt-fields");
        most.setHelperText("Leave blank for unlimited");
        worth.setHelperText("The last value applies to all later attempts");
        worth.need("Enter the credit for each attempt, such as 100.");
        most.addValueChangeListener(_ -> edited.add(most));
        worth.addValueChangeListener(_ -> edited.add(worth));
        add(most, worth);
    }

    /// Shows the rule in the fields that the instructor has not edited.
    void set(AttemptRule rule) {
        if (!edited.contains(most)) {
            most.show(Optional.of(rule.most()).filter(number -> number > 0).map(BigDecimal::valueOf));
            edited.remove(most);
        }
        if (!edited.contains(worth)) {
            worth.show(rule.factors().stream()
                    .map(factor -> BigDecimal.valueOf(factor).movePointRight(2))
                    .toList());
            edited.remove(worth);
        }
    }

    List<FormField> fields() {
        return List.of(most, worth);
    }

    /// Empty while one of the fields cannot be read.
    Optional<AttemptRule> rule() {
        int number = most.read().map(BigDecimal::intValueExact).orElse(0);
        return worth.read()
                .map(all -> new AttemptRule(
                        number,
                        all.stream()
                                .map(percent -> percent.movePointLeft(2).doubleValue())
                                .toList()));
    }
}
