package io.faultline.ui.shell.start;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Svg;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Article;
import com.vaadin.flow.component.html.H4;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.RouteConfiguration;
import io.faultline.ui.shell.signin.JoinView;
import java.util.List;
import java.util.stream.Stream;

/// Somewhere to go without a task: beside the labs, and drawn as less than one.
final class PlaceCard extends Article {

    private PlaceCard(Component link, String text, String picture) {
        addClassNames("lab", "place");
        var drawn = new Svg(Pictures.of(picture));
        drawn.addClassName("picture");
        drawn.getElement().setAttribute("aria-hidden", "true");
        add(new H4(link), new Paragraph(text), drawn);
    }

    static List<PlaceCard> all(CatalogVisitor visitor) {
        var bench = new PlaceCard(
                visitor.opener("Sandbox", "/?free", "/" + JoinView.ROUTE),
                visitor.restrictions()
                        .sandbox()
                        .orElse("Four hosts, one SAN and ten VMs, with no tasks or grading. Inject any fault and "
                                + "watch the result."),
                "bench");
        return Stream.of(
                        Stream.of(bench),
                        place(
                                "environments",
                                "Environment editor",
                                visitor.restrictions()
                                        .sandbox()
                                        .orElse(
                                                "Start from a template, such as Storage Spaces Direct or two sites, or build your own environment."),
                                "bench"),
                        place(
                                "advisor",
                                "Advisor",
                                visitor.restrictions()
                                        .advisor()
                                        .orElse("Enter your requirements and environment to get a recommended "
                                                + "technology, with reasons."),
                                "advice"),
                        place(
                                        "ledger",
                                        "Simulation notes",
                                        "What is simulated, simplified or not simulated, with sources.",
                                        "ledger")
                                .filter(_ -> visitor.restrictions().references().isEmpty()))
                .flatMap(found -> found)
                .toList();
    }

    private static Stream<PlaceCard> place(String route, String title, String text, String picture) {
        boolean exists =
                RouteConfiguration.forApplicationScope().getRoute(route).isPresent();
        return exists ? Stream.of(new PlaceCard(new Anchor("/" + route, title), text, picture)) : Stream.empty();
    }
}
