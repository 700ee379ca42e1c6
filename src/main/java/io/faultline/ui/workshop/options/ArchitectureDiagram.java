package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.diagram.DesignDiagram;
import io.faultline.planning.result.diagram.DesignDiagram.Hosts;
import io.faultline.planning.result.diagram.DesignDiagram.Role;
import io.faultline.planning.result.diagram.DesignDiagram.Site;
import io.faultline.planning.result.diagram.DiagramState;
import io.faultline.planning.result.diagram.FailedPart;
import io.faultline.ui.advisor.element.Pieces;
import java.util.ArrayList;
import java.util.List;

/// A compact picture of a design: its sites, hosts, storage and replication, optionally after a failure.
@StyleSheet("architecture-diagram.css")
public final class ArchitectureDiagram extends Div {

    private final DesignDiagram diagram;
    private final DiagramState state;
    private final Div names = Pieces.div("diagram-names");
    private final Div picture = Pieces.div("diagram-picture");
    private final List<String> description = new ArrayList<>();

    public ArchitectureDiagram(DesignResult design) {
        this(DesignDiagram.of(design), DiagramState.of(design, FailedPart.NONE));
    }

    /// Draws a design as a failure leaves it. Until the result is known, only the failed part is marked.
    ArchitectureDiagram(DesignDiagram diagram, DiagramState state) {
        this.diagram = diagram;
        this.state = state;
        addPrimarySite(diagram.sites().getFirst());
        if (state.failed() == FailedPart.WAN_LINK) {
            names.add(Pieces.span("down", "Link down"));
        } else if (diagram.stretched() && state.failed() == FailedPart.NONE) {
            names.add(Pieces.span("faint", "One cluster"));
        }
        diagram.sites().stream().skip(1).forEach(this::addRecoverySite);
        if (state.failed() != FailedPart.NONE) {
            describeFailure();
        }
        addClassName("architecture-diagram");
        picture.setClassName("is-stretched", diagram.stretched());
        getElement().setAttribute("role", "img").setAttribute("aria-label", String.join(". ", description) + ".");
        add(names, picture);
    }

    private void addPrimarySite(Site site) {
        Hosts hosts = site.hosts().orElseThrow();
        List<String> facts = new ArrayList<>(List.of(hosts.text(), hosts.storageTitle()));
        if (diagram.localReplicas()) {
            facts.add("Replicas at this site");
        }
        if (!diagram.witness().isEmpty()) {
            facts.add("Witness");
        }
        description.add(site.name() + ": " + String.join(", ", facts));
        names.add(caption(site));
        picture.add(drawing(hostsDrawing(site)));
        if (diagram.sites().size() == 1) {
            picture.add(Pieces.div("diagram-facts", facts.stream().map(Div::new).toArray(Div[]::new)));
        }
    }

    /// A backup site is left out beside another recovery site, for lack of space.
    private void addRecoverySite(Site site) {
        if (site.role() == Role.SECOND) {
            if (diagram.stretched()) {
                description.add("One cluster across both sites");
            }
            addSite(site, hostsDrawing(site));
            description.add(site.name() + ": " + site.hosts().orElseThrow().text());
        } else if (site.role() == Role.AZURE) {
            addSite(site, SiteDrawing.cloud(state.at(Role.AZURE)));
            description.add("Replicas in Azure");
        } else if (picture.getComponentCount() == 1) {
            addSite(site, SiteDrawing.backup());
            description.add("Off-site backup");
        }
    }

    private void addSite(Site site, String svg) {
        // A second arrow would suggest that one recovery site replicates to the other.
        Span link = picture.getComponentCount() == 1 ? Pieces.span("diagram-arrow", site.transport()) : new Span("+");
        link.setClassName("is-failed", state.failed() == FailedPart.WAN_LINK);
        names.add(caption(site));
        picture.add(link, drawing(svg));
    }

    private void describeFailure() {
        description.add(failure());
        for (Site site : diagram.sites()) {
            switch (state.at(site.role())) {
                case RUNNING -> description.add("VMs run at " + site.name());
                case STOPPED -> description.add("No VM runs at " + site.name());
                case IDLE -> {}
            }
            if (diagram.stretched() && state.keepsQuorum(site.role())) {
                description.add(site.name() + " keeps quorum");
            }
        }
        if (state.isQuorumLost()) {
            description.add("Quorum is lost");
        }
    }

    private String failure() {
        Site primary = diagram.sites().getFirst();
        boolean drive = state.failed() == FailedPart.STORAGE
                && primary.hosts().orElseThrow().hasPool();
        String part = state.failed() == FailedPart.SITE
                ? primary.name()
                : drive ? "Drive" : state.failed().title();
        return part + " down";
    }

    /// Returns what has failed at a site. The link belongs to none.
    private FailedPart failedAt(Site site) {
        return site.role() == state.failedSite() && state.failed() != FailedPart.WAN_LINK
                ? state.failed()
                : FailedPart.NONE;
    }

    private Span caption(Site site) {
        int hosts = site.hosts().map(Hosts::count).orElse(0);
        Span name = failedAt(site) == FailedPart.NONE
                ? new Span(hosts > SiteDrawing.MOST_HOSTS ? site.name() + ", " + hosts + " hosts" : site.name())
                : Pieces.span("down", failure());
        return new Span(name, Pieces.span("faint", suffix(site)));
    }

    private String suffix(Site site) {
        boolean primary = site.role() == Role.PRIMARY;
        if (diagram.stretched() && state.keepsQuorum(site.role())) {
            return " · quorum";
        }
        if (primary && state.isQuorumLost() && (diagram.stretched() || state.failed() != FailedPart.SITE)) {
            return " · no quorum";
        }
        return primary && diagram.sites().size() > 1
                ? " · " + site.hosts().orElseThrow().storageCaption()
                : "";
    }

    private String hostsDrawing(Site site) {
        return SiteDrawing.site(site.hosts().orElseThrow(), failedAt(site), state.at(site.role()));
    }

    private static Div drawing(String svg) {
        Div drawing = Pieces.div("diagram-drawing");
        drawing.getElement().setProperty("innerHTML", svg);
        return drawing;
    }
}
