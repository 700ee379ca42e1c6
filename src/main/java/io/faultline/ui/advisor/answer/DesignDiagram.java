package io.faultline.ui.advisor.answer;

import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import io.faultline.advisor.ScenarioField;
import io.faultline.design.InfrastructureDesign;
import io.faultline.design.ReplicaTarget;
import io.faultline.design.StorageLayout;
import io.faultline.design.Topology;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.units.Plural;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Draws a design: sites, hosts, storage, the witness and the link between the sites. Each part is a button that fails
/// it; the effect is drawn through attributes, so that the focus stays.
final class DesignDiagram extends Div {

    private static final int MOST_HOSTS = 6;
    private static final int DRIVES_DRAWN = 4;

    private final InfrastructureDesign design;
    private final Consumer<FailureImpact.Part> fail;

    DesignDiagram(InfrastructureDesign design, Consumer<FailureImpact.Part> fail) {
        this.design = design;
        this.fail = fail;
        Topology topology = design.topology();
        boolean secondSite = topology.secondaryHosts() > 0;
        boolean two = secondSite || design.replicatesTo(ReplicaTarget.AZURE_REGION);
        addClassName("plan");
        setClassName("alone", !two);
        setClassName("even", topology.stretched());
        Div names = Pieces.div(
                "names", part("site", FailureImpact.Part.SITE, siteName("Primary site", ScenarioField.HOSTS)));
        if (design.witness().isPresent()) {
            names.add(part("witness", FailureImpact.Part.WITNESS, "Witness"));
        }
        add(names, plates(two), site(true, topology.primaryHosts(), topology.clustered()));
        if (two) {
            names.add(Pieces.span(
                    "other", secondSite ? siteName("Second site", ScenarioField.SECOND_SITE_HOSTS) : "Azure"));
            add(
                    part("line", FailureImpact.Part.LINE, topology.stretched() ? "One cluster" : "Replication"),
                    secondSite
                            ? site(false, topology.secondaryHosts(), topology.stretched())
                            : Pieces.div("side there cloud", new Span("Replicated disks")));
        }
    }

    /// Draws what stops; nothing for a design that is intact.
    void show(Optional<FailureImpact> impact) {
        getElement()
                .setAttribute("data-lost", impact.map(one -> word(one.part())).orElse(""))
                .setAttribute("data-stops", impact.map(one -> word(one.reach())).orElse(""))
                .setAttribute(
                        "data-back",
                        impact.filter(FailureImpact::recoversElsewhere).isPresent() ? "elsewhere" : "");
    }

    private Div plates(boolean two) {
        String path = !two
                ? "<path class='a' d='M0 0H100V100H0z'/>"
                : design.topology().stretched()
                        ? "<path class='a' d='M0 0H50L40 100H0z'/><path class='b' d='M60 0H100V100H50z'/>"
                        : "<path class='a' d='M0 0H64L54 100H0z'/><path class='b' d='M74 0H100V100H64z'/>";
        Div plates = Pieces.div("plates");
        plates.getElement()
                .setAttribute("aria-hidden", "true")
                .setProperty("innerHTML", "<svg viewBox='0 0 100 100' preserveAspectRatio='none'>" + path + "</svg>");
        return plates;
    }

    private Div site(boolean primary, int hostCount, boolean clustered) {
        StorageLayout.Kind kind = primary || clustered ? design.storage().kind() : StorageLayout.Kind.LOCAL_DISKS;
        boolean array = kind == StorageLayout.Kind.SAN || kind == StorageLayout.Kind.FILE_SHARE;
        HtmlContainer hosts = primary ? part("hosts", FailureImpact.Part.HOST, "") : Pieces.div("hosts");
        HtmlContainer drives = primary ? part("drives", FailureImpact.Part.STORAGE, "") : Pieces.div("drives");
        int drawn = Math.min(hostCount, primary || clustered ? MOST_HOSTS : MOST_HOSTS / 2);
        for (int i = 0; i < drawn; i++) {
            hosts.add(Pieces.span("host", ""));
            if (!array) {
                Span box = Pieces.span("box", "");
                IntStream.range(0, DRIVES_DRAWN).forEach(_ -> box.add(Pieces.span("brick", "")));
                drives.add(box);
            }
        }
        if (array) {
            drives.add(Pieces.span("array", kind.title()));
        }
        if (hostCount > drawn) {
            hosts.add(Pieces.span("more", "+ " + (hostCount - drawn)));
        }
        Div side = Pieces.div(primary ? "side here" : "side there", hosts, drives);
        side.setClassName("joined", clustered);
        return side;
    }

    private NativeButton part(String look, FailureImpact.Part part, String text) {
        NativeButton button = new NativeButton(text, _ -> fail.accept(part));
        button.addClassNames("part", look);
        button.setAriaLabel((text.isEmpty() ? "" : text + ". ") + "Show failure impact: " + part.title());
        return button;
    }

    private String siteName(String site, ScenarioField<Integer> hosts) {
        int count = design.get(hosts);
        return site + ", " + Plural.of(count, "host") + (design.values().isStated(hosts) ? "" : " (assumed)");
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
