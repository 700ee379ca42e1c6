package io.faultline.ui.advisor;

import com.vaadin.flow.component.button.Button;
import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.Finding;
import io.faultline.advisor.Finding.Weight;
import io.faultline.advisor.Scenario;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.planning.workshop.link.Asking;
import io.faultline.ui.advisor.answer.Explained;
import io.faultline.ui.advisor.answer.FindingList;
import io.faultline.ui.advisor.simulation.Breaking;
import io.faultline.units.Plural;
import java.util.List;
import java.util.Optional;

/// What the rules say of a running fabric as it is at one instant, over the bench; and the way to the advisor with what
/// that fabric tells of itself.
public final class FabricReview extends Dialog {

    /// @param name of what is reviewed, for people
    /// @param time of the review, as the bench shows it
    /// @param breaking what would break it now
    public FabricReview(Advisor advisor, FabricState state, SimTime now, String name, String time, Breaking breaking) {
        super("Configuration check at " + time);
        addClassNames("explained", "fabric-review");
        setWidth("680px");
        setMaxWidth("calc(100vw - 32px)");
        var findings = advisor.findings(state, now);
        add(new Paragraph(summary(findings)));
        add(new FindingList(findings, new Explained(advisor.library(), Optional.empty())));
        add(breaking);
        getFooter().add(new Button("Close", _ -> close()));
        var scenarios = Scenario.allOf(state, name);
        for (Scenario scenario : scenarios) {
            getFooter().add(ask(scenario, scenarios.size() == 1 ? "this environment" : scenario.name()));
        }
    }

    private static Anchor ask(Scenario scenario, String about) {
        var ask = new Anchor(AdvisorView.ROUTE + "?" + Asking.address(scenario), "Open " + about + " in the advisor");
        ask.addClassNames("btn", "primary");
        ask.setTarget("_blank");
        return ask;
    }

    private static String summary(List<Finding> findings) {
        if (findings.isEmpty()) {
            return "No rules apply to this environment.";
        }
        long bad = count(findings, Weight.BAD);
        long cost = count(findings, Weight.COST);
        if (bad + cost == 0) {
            return "No problems found.";
        }
        return (bad == 0 ? "No problems" : Plural.of(bad, "problem"))
                + (cost == 0 ? " found." : " found, " + cost + (cost == 1 ? " trade-off." : " trade-offs."));
    }

    private static long count(List<Finding> findings, Weight weight) {
        return findings.stream().filter(one -> one.weight() == weight).count();
    }
}
