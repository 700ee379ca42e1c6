package io.faultline.ui.shell;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Nav;
import com.vaadin.flow.router.RouteConfiguration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Where this visitor may go. A screen that this build does not have is not offered.
final class Navigation extends Nav {

    private record Place(String route, String name, Set<String> alsoAt, Anchor link) {

        static Place of(String route, String name, String... alsoAt) {
            return new Place(route, name, Set.of(alsoAt), new Anchor("/" + route, name));
        }

        boolean exists() {
            return RouteConfiguration.forApplicationScope().getRoute(route).isPresent();
        }

        boolean isAt(String segment) {
            return route.equals(segment) || alsoAt.contains(segment);
        }
    }

    private final List<Place> places = new ArrayList<>();

    /// Creates the links of the top bar.
    ///
    /// @param hasCourse the start page shows a course, not only labs
    Navigation(Visitor visitor, boolean hasCourse) {
        setAriaLabel("Main");
        places.add(Place.of("", hasCourse ? "Course" : "Labs", "labs", "bench", "result", "summary"));
        places.add(Place.of("incidents", "Incidents"));
        places.add(Place.of("advisor", "Advisor"));
        if (visitor.teaches()) {
            places.addAll(tools());
            places.add(Place.of("teach", "Teach"));
            places.add(Place.of("authors", "Authors"));
        }
        places.removeIf(place -> !place.exists());
        places.forEach(place -> add(place.link()));
    }

    /// Returns the links that are not in the top bar.
    ///
    /// @param withReferences false while an exam closes the references and the what-if pages
    static List<Component> menuItems(Visitor visitor, boolean withReferences) {
        List<Place> more = new ArrayList<>();
        if (visitor.isIn() && !visitor.teaches() && !visitor.isGuest() && !visitor.isLocalProfile()) {
            more.add(Place.of("grades", "My grades"));
        }
        if (!visitor.teaches()) {
            more.addAll(tools());
        }
        if (withReferences) {
            more.add(Place.of("advisor/cpu", "What-if questions"));
            more.add(Place.of("rules", "Rule catalog"));
            more.add(Place.of("ledger", "Simulation notes"));
            more.add(Place.of("glossary", "Glossary"));
        }
        return more.stream().filter(Place::exists).<Component>map(Place::link).toList();
    }

    private static List<Place> tools() {
        return List.of(Place.of("environments", "Environments"), Place.of("workshops", "Workshops", "invitation"));
    }

    void mark(String segment) {
        for (var place : places) {
            if (place.isAt(segment)) {
                place.link().getElement().setAttribute("aria-current", "page");
            } else {
                place.link().getElement().removeAttribute("aria-current");
            }
        }
    }
}
