package io.faultline.ui.lab.text;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.AnchorTarget;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.lab.Lab;
import io.faultline.lab.Situation;
import io.faultline.lab.Step;
import io.faultline.lab.reader.DecisionLab;
import io.faultline.planning.workshop.link.Asking;
import io.faultline.planning.workshop.link.ScenarioLink;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.ui.situation.Heading;
import io.faultline.ui.situation.RulesSay;
import io.faultline.ui.situation.SituationCard;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.view.LearnerView;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The middle of a bench without a fabric: what the step is about, and once the choice was judged, what the rules say
/// to it, as far as the mode tells.
public final class SituationPane extends Div implements Pane {
    private final Attempt attempt;
    private final Div said = new Div();
    private Optional<Step> step = Optional.empty();
    private Optional<Situation> situation = Optional.empty();
    private @Nullable Shown shown;

    /// What is on the screen; the same again needs no work.
    private record Shown(String step, SituationChoice choice) {}

    public SituationPane(Attempt attempt) {
        this.attempt = attempt;
        addClassName("situation-pane");
        getElement().setAttribute("tabindex", "0");
        getElement().setAttribute("role", "group");
        getElement().setAttribute("aria-label", "Scenario, facts and recommendation");
        said.getElement().setAttribute("aria-live", "polite");
    }

    public void turn(Step turnedTo) {
        step = Optional.of(turnedTo);
        situation = attempt.variant().of(turnedTo);
        shown = null;
        removeAll();
        said.removeAll();
        situation.ifPresent(about -> {
            SituationCard card = new SituationCard(about, Heading.SECOND);
            if (isToBeDecided()) {
                card.add(advisor(about));
            }
            add(card, said);
        });
        if (situation.isEmpty() && !turnedTo.hidden()) {
            add(new Paragraph("This step has no scenario."));
        }
        getElement().executeJs("this.scrollTop = 0");
    }

    private Lab lab() {
        return attempt.lab().orElseThrow();
    }

    private boolean isToBeDecided() {
        return DecisionLab.is(lab().id());
    }

    private static Anchor advisor(Situation about) {
        var ask = new Anchor(
                "/advisor?s=" + ScenarioLink.of(about.scenario()) + Asking.labParameter(true),
                "Open in the advisor",
                AnchorTarget.BLANK);
        ask.addClassNames("btn", "primary", "ask-advisor");
        return ask;
    }

    @Override
    public void show(Glance glance) {
        step.ifPresent(of -> situation.ifPresent(about -> say(of, about, attempt.view())));
    }

    private void say(Step of, Situation about, LearnerView view) {
        SituationChoice choice = SituationChoice.of(view, of);
        Shown now = new Shown(of.id(), choice);
        if (now.equals(shown)) {
            return;
        }
        shown = now;
        said.removeAll();
        if (choice.told()) {
            said.add(new RulesSay(about, choice.chosen(), view.isSubmitted(), Heading.SECOND));
        } else if (!choice.later().isEmpty() && !isToBeDecided()) {
            Paragraph wait = new Paragraph(choice.later());
            wait.addClassName("situation-wait");
            said.add(wait);
        }
    }
}
