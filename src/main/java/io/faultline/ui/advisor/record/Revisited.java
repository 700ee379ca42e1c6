package io.faultline.ui.advisor.record;

import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.planning.report.DecisionReport;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.workshop.link.Decision;
import io.faultline.planning.workshop.link.DecisionChanges;
import io.faultline.ui.workshop.Controls;
import java.util.List;
import java.util.Optional;

/// What has changed since a decision was recorded. A record that is new has nothing to say here.
public final class Revisited extends Section {

    private final H2 title = new H2();
    private final UnorderedList changes = new UnorderedList();
    private final NativeButton anew;

    /// @param again records what is true today
    public Revisited(Runnable again) {
        addClassName("since");
        getElement().setAttribute("role", "status");
        anew = Controls.button("Update the record", "small", again);
        add(title, changes, anew);
        setVisible(false);
    }

    /// Says that the recorded design is no longer proposed, and what an update would record.
    void showEarlierDesign(Decision then, DesignResult recommended) {
        changes.removeAll();
        say("“" + then.design() + "” was selected but is no longer proposed. The record keeps that choice.");
        say("Updating the record replaces it with the design that is recommended now: “" + recommended.title() + "”.");
        conclude(then, false);
    }

    /// Compares the recorded results with those that the same design has now.
    ///
    /// @param measured the record as it would be written now; empty until the simulation has finished
    public void show(Decision then, DesignResult design, List<String> ruleChanges, Optional<Decision> measured) {
        changes.removeAll();

        var differences = new DecisionChanges(then, measured);
        differences.verdicts(design).forEach(this::say);
        ruleChanges.forEach(this::say);
        boolean same = changes.getComponentCount() == 0;
        differences.figures().forEach(this::say);

        conclude(then, same);
    }

    private void conclude(Decision then, boolean same) {
        title.setText("Recorded on " + then.on().map(DecisionReport::day).orElse("an unknown date")
                + " and reassessed now: " + (same ? "the decision is unchanged." : "the result has changed."));
        changes.setVisible(changes.getComponentCount() > 0);
        anew.setVisible(changes.isVisible());
        setVisible(true);
    }

    private void say(String change) {
        changes.add(new ListItem(change));
    }
}
