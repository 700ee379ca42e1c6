package io.faultline.ui.course.marking;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.AnchorTarget;
import com.vaadin.flow.router.QueryParameters;
import io.faultline.advisor.RuleExemption;
import io.faultline.advisor.Scenario;
import io.faultline.planning.workshop.link.Asking;
import io.faultline.planning.workshop.link.ScenarioLink;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// The record of a decision that an answer names, on this server whatever the answer says.
final class RecordLink {

    private static final Pattern ADDRESS = Pattern.compile("/advisor/record\\?[\\w=&%~.-]+");

    /// As a record in Markdown names itself. Stored answers may have the earlier wording.
    private static final Pattern LINE =
            Pattern.compile("\\[Open this record]\\(\\S+\\): (it is judged anew, and says what has changed"
                    + "|the link reassesses the scenario and reports any changes)\\.");

    private RecordLink() {}

    /// Whether a line says nothing but where the record is.
    static boolean isLine(String line) {
        return LINE.matcher(line.strip()).matches();
    }

    /// @param blind whether grading is anonymous; the link then has only the scenario's facts and the chosen design
    static Optional<Anchor> in(String answer, boolean blind) {
        Optional<Anchor> link = blind
                ? scenario(answer).map(scenario -> anonymous(scenario, query(answer)))
                : address(answer).map(address -> new Anchor(address, "Open decision record", AnchorTarget.BLANK));
        link.ifPresent(anchor -> anchor.addClassNames("btn", "small"));
        return link;
    }

    /// Returns the scenario in the link; empty if there is no link or it is damaged.
    static Optional<Scenario> scenario(String answer) {
        return Asking.of(query(answer).getParameters()) instanceof Asking.Answered asked
                ? Optional.of(asked.scenario())
                : Optional.empty();
    }

    private static Anchor anonymous(Scenario scenario, QueryParameters query) {
        // Free text could identify the learner.
        var unnamed = scenario.withName("")
                .withPolicy(scenario.policy().withName(""))
                .withExemptions(scenario.forCluster("").exemptions().stream()
                        .map(entry -> new RuleExemption(entry.rule(), "", entry.expires()))
                        .toList());
        String design = query.including(Asking.AIM, Asking.KEY).getQueryString();
        return new Anchor(
                "/advisor?s=" + ScenarioLink.of(unnamed) + (design.isEmpty() ? "" : "&" + design)
                        + Asking.labParameter(true),
                "Open in the advisor",
                AnchorTarget.BLANK);
    }

    private static QueryParameters query(String answer) {
        try {
            return QueryParameters.fromString(address(answer)
                    .map(address -> address.substring(address.indexOf('?') + 1))
                    .orElse(""));
        } catch (IllegalArgumentException damagedEscape) {
            return QueryParameters.empty();
        }
    }

    private static Optional<String> address(String answer) {
        return ADDRESS.matcher(answer).results().map(MatchResult::group).findFirst();
    }
}
