package io.faultline.ui.workshop.summary;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.AnchorTarget;
import com.vaadin.flow.component.html.DescriptionList;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Image;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.advisor.Line;
import io.faultline.advisor.Technology;
import io.faultline.lab.course.CoursePlan;
import io.faultline.planning.result.answer.TechnologyAnswer;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.shell.Wish;
import io.faultline.ui.shell.signin.TourLink;
import io.faultline.ui.workshop.Controls;
import java.util.Map;
import java.util.Optional;

/// Shows the technology for one requirement: in full, or as a line that opens.
record TechnologyAnswerPane(TechnologyAnswer answer, CoursePlan course) {

    /// The name that a technology's picture, tour chapter and course unit share.
    private static final Map<Technology, String> TOPICS = Map.of(
            Technology.LIVE_MIGRATION, "live-migration",
            Technology.FAILOVER_CLUSTERING, "failover-clustering",
            Technology.STORAGE_SPACES_DIRECT, "storage-spaces-direct",
            Technology.HYPER_V_REPLICA, "hyper-v-replica",
            Technology.STORAGE_LIVE_MIGRATION, "storage-migration");

    Component inFull() {
        return Pieces.div(
                "technology-answer",
                top(subject(), new H2(Pieces.unbroken(answer.headline())), reason()),
                details(),
                links());
    }

    Component asLine() {
        var line = new NativeDetails();
        line.getSummary().add(subject(), new H2(Pieces.unbroken(answer.headline())));
        line.setContent(new Div(top(reason()), details(), links()));
        line.addClassName("technology-answer");
        return line;
    }

    private Component subject() {
        return Pieces.span("technology-subject", answer.subject());
    }

    private Component reason() {
        return new Paragraph(answer.reason().map(Line::text).orElse(""));
    }

    private Component top(Component... text) {
        Div top = Pieces.div("technology-top", new Div(text));
        topic().ifPresent(topic -> top.add(new Image("pictures/" + topic + ".svg", "")));
        return top;
    }

    private Component details() {
        var list = new DescriptionList();
        answer.details()
                .forEach((label, texts) -> list.add(new Div(
                        new DescriptionList.Term(label),
                        new DescriptionList.Description(
                                texts.size() == 1 ? new Text(texts.getFirst()) : Controls.list(texts)))));
        return list;
    }

    /// They open a new tab, so that the scenario stays.
    private Component links() {
        Div links = Pieces.div("flow-row technology-links");
        topic().ifPresent(topic -> {
            links.add(link("Watch it", new TourLink(topic).path()));
            course.units().stream()
                    .filter(unit -> unit.id().equals(topic))
                    .flatMap(unit -> unit.lab().stream())
                    .forEach(lab -> links.add(link("Practice it", new Wish(lab, Optional.empty()).path())));
        });
        return links;
    }

    private Anchor link(String text, String path) {
        Anchor link = Pieces.in(new Anchor(path, text, AnchorTarget.BLANK), "btn");
        link.setAriaLabel(text + " in a new tab: " + answer.technology().displayName());
        return link;
    }

    private Optional<String> topic() {
        return Optional.ofNullable(TOPICS.get(answer.technology()));
    }
}
