package io.faultline.ui.workshop.summary;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.NativeTableRow;
import io.faultline.advisor.Advice;
import io.faultline.advisor.Cell;
import io.faultline.advisor.Line;
import io.faultline.advisor.Need;
import io.faultline.advisor.Option;
import io.faultline.planning.report.text.AdviceText;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.ui.advisor.answer.Explained;
import io.faultline.ui.advisor.element.Rating;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.environment.Tables;
import io.faultline.ui.workshop.Controls;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Rates every technology against every requirement. Each rating opens the rules behind it.
final class TechnologyComparison extends Div {

    TechnologyComparison(Advice advice, Explained rules) {
        List<Need> needs = advice.scenario().together().wanted();
        NativeTable table = Controls.table(
                Stream.concat(Stream.of("Technology", "Role"), needs.stream().map(ScenarioTerms::title))
                        .toArray(String[]::new));
        List<Option> options = Stream.of(advice.design().core(), advice.options(), advice.further())
                .flatMap(List::stream)
                .distinct()
                .toList();
        for (Option option : options) {
            var name = Tables.heading("row", option.technology().displayName());
            var row = new NativeTableRow(name, new NativeTableCell(AdviceText.role(option, advice.design())));
            row.setClassName("in-design", advice.design().core().contains(option));
            needs.forEach(need -> row.add(rating(Cell.of(option, need), advice, rules)));
            table.getBody().add(row);
        }
        add(Tables.scrolling("Technology comparison", table));
        if (!advice.scenario().workloads().isEmpty()) {
            add(
                    Controls.hint(
                            "The ratings use the strictest targets. A blocked technology can still suit a group with less strict ones."));
        }
    }

    private static NativeTableCell rating(Cell cell, Advice advice, Explained rules) {
        Optional<String> reservation =
                cell.kind() == Line.Kind.ANSWERS ? AdviceText.reservation(cell, advice) : Optional.empty();
        Rating rating =
                reservation.map(word -> new Rating(word, StatusIcon.CONDITION)).orElse(Rating.of(cell.kind()));
        String word = rating.word();
        NativeButton button =
                Controls.link(rating.icon() == StatusIcon.INAPPLICABLE ? "" : word, () -> rules.open(cell));
        button.addComponentAsFirst(rating.icon().sign());
        button.addClassName("rating");
        button.setAriaLabel(
                word + ": " + cell.option().technology().displayName() + ", " + ScenarioTerms.title(cell.need()));
        return new NativeTableCell(button);
    }
}
