package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.diagram.DesignDiagram;
import io.faultline.planning.result.diagram.DesignDiagram.Hosts;
import io.faultline.planning.result.diagram.DesignDiagram.Role;
import io.faultline.planning.result.diagram.DesignDiagram.Site;
import io.faultline.planning.result.diagram.FailedPart;
import io.faultline.ui.advisor.element.Pieces;
import java.util.ArrayList;
import java.util.List;

/// A compact picture of a design: its sites, hosts, storage and replication, optionally with one failed part.
@StyleSheet("architecture-diagram.css")
public final class ArchitectureDiagram extends Div {

    private final FailedPart failed;
    private final Div names = Pieces.div("diagram-names");
    private final Div picture = Pieces.div("diagram-picture");
    private final List<String> description = new ArrayList<>();

    public ArchitectureDiagram(DesignResult design) {
        this(design, FailedPart.NONE, false);
    }

    /// Draws the design after a failure.
    ///
    /// @param failedOver whether VMs run at the second site or in Azure afterwards
    ArchitectureDiagram(DesignResult design, FailedPart part, boolean failedOver) {
        DesignDiagram diagram = DesignDiagram.of(design);
        failed = part.existsIn(design) ? part : FailedPart.NONE;
        String site = diagram.sites().getFirst().name();
        Hosts hosts = diagram.sites().getFirst().hosts().orElseThrow();
        List<String> facts = new ArrayList<>(List.of(hosts.text(), hosts.storageTitle()));
        if (diagram.localReplicas()) {
            facts.add("Replicas at this site");
        }
        if (!diagram.witness().isEmpty()) {
            facts.add("Witness");
        }
        description.add(site + ": " + String.join(", ", facts));
        picture.add(drawing(SiteDrawing.site(hosts, failed, true)));
        diagram.sites().stream().skip(1).forEach(other -> addRecoverySite(other, diagram.stretched(), failedOver));
        boolean oneSite = diagram.sites().size() == 1;
        if (oneSite) {
            picture.add(Pieces.div("diagram-facts", facts.stream().map(Div::new).toArray(Div[]::new)));
        }
        boolean drive = failed == FailedPart.STORAGE && hosts.hasPool();
        String down = (failed == FailedPart.SITE ? site : drive ? "Drive" : failed.title()) + " down";
        Span storage = Pieces.span("faint", oneSite ? "" : " · " + hosts.storageCaption());
        if (failed == FailedPart.NONE) {
            names.addComponentAsFirst(new Span(new Span(caption(site, hosts.count())), storage));
        } else {
            names.addComponentAsFirst(new Span(Pieces.span("down", down), storage));
            description.add(down + (failedOver ? ", VMs failed over" : ""));
        }
        addClassName("architecture-diagram");
        picture.setClassName("is-stretched", diagram.stretched());
        getElement().setAttribute("role", "img").setAttribute("aria-label", String.join(". ", description) + ".");
        add(names, picture);
    }

    /// A backup site is left out beside another recovery site, for lack of space.
    private void addRecoverySite(Site site, boolean stretched, boolean failedOver) {
        if (site.role() == Role.SECOND) {
            Hosts hosts = site.hosts().orElseThrow();
            if (stretched) {
                names.add(Pieces.span("faint", "One cluster"));
                description.add("One cluster across both sites");
            }
            boolean running =
                    stretched ? failed != FailedPart.WAN_LINK && (failedOver || failed != FailedPart.SITE) : failedOver;
            addSite(
                    caption(site.name(), hosts.count()),
                    site.transport(),
                    SiteDrawing.site(hosts, FailedPart.NONE, running));
            description.add(site.name() + ": " + hosts.text());
        } else if (site.role() == Role.AZURE) {
            addSite(site.name(), site.transport(), SiteDrawing.cloud(failedOver));
            description.add("Replicas in Azure");
        } else if (picture.getComponentCount() == 1) {
            addSite(site.name(), site.transport(), SiteDrawing.backup());
            description.add("Off-site backup");
        }
    }

    private void addSite(String name, String transport, String svg) {
        // A second arrow would suggest that one recovery site replicates to the other.
        Span link = picture.getComponentCount() == 1 ? Pieces.span("diagram-arrow", transport) : new Span("+");
        link.setClassName("is-failed", failed == FailedPart.WAN_LINK);
        names.add(new Span(name));
        picture.add(link, drawing(svg));
    }

    private static String caption(String site, int hosts) {
        return hosts > SiteDrawing.MOST_HOSTS ? site + ", " + hosts + " hosts" : site;
    }

    private static Div drawing(String svg) {
        Div drawing = Pieces.div("diagram-drawing");
        drawing.getElement().setProperty("innerHTML", svg);
        return drawing;
    }
}
