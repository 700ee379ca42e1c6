package io.faultline.ui.result;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.workbench.model.AttemptRow;
import io.faultline.workbench.model.Purpose;
import io.faultline.workbench.model.Receipt;
import java.util.Optional;

/// Replaces a result that an exam closes: the owner still sees the proof of submission.
final class ReceiptOnlyResult extends Div {

    ReceiptOnlyResult(AttemptRow attempt, Receipt receipt, String reason) {
        addClassName("trouble");
        var back = new Anchor("/", "Go to labs and assignments");
        back.addClassNames("btn", "primary", "big");
        var actions = new Div(back);
        actions.addClassName("act");
        add(
                new H1("Not available right now"),
                new Paragraph(reason),
                new Paragraph("Lab: " + attempt.title()),
                new ReceiptLine(receipt, Optional.empty(), attempt.given() ? Purpose.WITHHELD : Purpose.PRACTICE),
                actions);
    }
}
