package io.faultline.ui.course.assignments;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H4;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import io.faultline.lab.Situation;
import io.faultline.ui.situation.Heading;
import io.faultline.ui.situation.SituationCard;

/// The story of an assigned scenario, and its inputs as learners see them.
final class ScenarioPane extends Section {

    ScenarioPane(Situation situation) {
        addClassNames("terms-pane", "scenario-pane");
        var head = new Div(new H4("Scenario"));
        head.addClassName("group-head");
        var inputs = new NativeDetails("Requirements and environment", new SituationCard(situation, Heading.THIRD));
        inputs.addClassName("situation-details");
        add(head, new Paragraph(situation.story()), inputs);
    }
}
