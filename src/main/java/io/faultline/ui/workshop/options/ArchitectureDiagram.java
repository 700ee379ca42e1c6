package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import io.faultline.advisor.Need;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.design.InfrastructureDesign;
import io.faultline.design.ReplicaTarget;
import io.faultline.design.StorageLayout;
import io.faultline.design.Topology;
import io.faultline.report.impact.FailedPart;
import io.faultline.report.text.ArchitectureText;
import io.faultline.result.DesignResult;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// A compact picture of a design: its sites, hosts, storage and replication, optionally with one failed part.
@StyleSheet("architecture-diagram.css")
public final class ArchitectureDiagram extends Div {

    private final InfrastructureDesign design;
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
    ArchitectureDiagram(DesignResult assessed, FailedPart part, boolean failedOver) {
        design = assessed.design();
        failed = part.existsIn(design) ? part : FailedPart.NONE;
        Topology topology = design.topology();
        String site = design.layout().primary().name();
        List<String> facts = new ArrayList<>(List.of(
                hosts(topology.primaryHosts(), ScenarioField.HOSTS),
                topology.storage().title()));
        if (design.replicatesTo(ReplicaTarget.LOCAL_HOST)) {
            facts.add("Replicas at this site");
        }
        design.witness().ifPresent(_ -> facts.add("Witness"));
        description.add(site + ": " + String.join(", ", facts));
        picture.add(drawing(SiteDrawing.site(topology.primaryHosts(), topology.storage(), failed, true)));
        addRecoverySites(transport(assessed), failedOver);
        boolean oneSite = picture.getComponentCount() == 1;
        if (oneSite) {
            picture.add(Pieces.div("diagram-facts", facts.stream().map(Div::new).toArray(Div[]::new)));
        }
        boolean drive = failed == FailedPart.STORAGE && topology.storage() == StorageLayout.Kind.POOL;
        String down = (failed == FailedPart.SITE ? site : drive ? "Drive" : failed.title()) + " down";
        Span storage = Pieces.span("faint", oneSite ? "" : " · " + ArchitectureText.storage(topology.storage()));
        if (failed == FailedPart.NONE) {
            names.addComponentAsFirst(new Span(new Span(caption(site, topology.primaryHosts())), storage));
        } else {
            names.addComponentAsFirst(new Span(Pieces.span("down", down), storage));
            description.add(down + (failedOver ? ", VMs failed over" : ""));
        }
        addClassName("architecture-diagram");
        picture.setClassName("is-stretched", topology.stretched());
        getElement().setAttribute("role", "img").setAttribute("aria-label", String.join(". ", description) + ".");
        add(names, picture);
    }

    /// Names the replication to the second site. That of volumes is synchronous if it is expected to lose nothing.
    private static String transport(DesignResult assessed) {
        Set<Technology> volumes =
                Set.of(Technology.STRETCHED_CLUSTER, Technology.CAMPUS_CLUSTER, Technology.STORAGE_REPLICA);
        return assessed.requirements().stream()
                .filter(verdict -> verdict.need() == Need.SITE_DISASTER
                        && verdict.technology().filter(volumes::contains).isPresent())
                .flatMap(verdict -> verdict.expected().stream())
                .map(expected -> expected.rpo().isZero() ? "Sync" : "Async")
                .findFirst()
                .orElse(assessed.design().replicatesTo(ReplicaTarget.SECONDARY_SITE) ? "Async" : "WAN");
    }

    private void addRecoverySites(String transport, boolean failedOver) {
        Topology topology = design.topology();
        int hosts = topology.secondaryHosts();
        if (hosts > 0) {
            boolean stretched = topology.stretched();
            String site = design.layout().second().name();
            if (stretched) {
                names.add(Pieces.span("faint", "One cluster"));
                description.add("One cluster across both sites");
            }
            addSite(
                    caption(site, hosts),
                    transport,
                    SiteDrawing.site(
                            hosts,
                            stretched || design.technologies().contains(Technology.STORAGE_REPLICA)
                                    ? topology.storage()
                                    : StorageLayout.Kind.LOCAL_DISKS,
                            FailedPart.NONE,
                            stretched
                                    ? failed != FailedPart.WAN_LINK && (failedOver || failed != FailedPart.SITE)
                                    : failedOver));
            description.add(site + ": " + hosts(hosts, ScenarioField.SECOND_SITE_HOSTS));
        }
        if (design.replicatesTo(ReplicaTarget.AZURE_REGION)) {
            addSite("Azure", "Async", SiteDrawing.cloud(failedOver));
            description.add("Replicas in Azure");
        }
        if (picture.getComponentCount() == 1 && design.technologies().contains(Technology.BACKUP)) {
            addSite("Off-site", "Backup", SiteDrawing.backup());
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

    private String hosts(int count, ScenarioField<Integer> field) {
        return Plural.of(count, "host") + (design.values().isStated(field) ? "" : " (assumed)");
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
