package io.faultline.ui.advisor;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.BrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.html.NativeButton;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.Proposal;
import io.faultline.testing.Screens;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@ViewPackages(classes = WholesTest.class)
class WholesTest extends BrowserlessTest {

    private final List<Proposal> chosen = new ArrayList<>();

    @ParameterizedTest
    @EnumSource(Founding.class)
    void eachDesignSaysHowMuchItMeetsWhatItCostsAndWhatItIsNoHelpAgainst(Founding founding) {
        assertThat(Screens.all(wholes(founding), Whole.class))
                .isNotEmpty()
                .extracting(Screens::text)
                .allSatisfy(text -> assertThat(text).contains("Meets ", "Cost", "Buy", "Not against", "keep backups"));
    }

    @Test
    void whatIsLostIsLostInAllDesigns() {
        var wholes = wholes(Founding.SITE_DISASTER);
        press(wholes, "the site");
        var designs = Screens.all(wholes, Whole.class);
        assertThat(Screens.text(designs.getFirst()))
                .contains(
                        "All VMs stop. They run again after 15 min 45 s or more, without the writes of the last 36 s");
        assertThat(Screens.text(designs.getLast()))
                .contains("The VMs of one site stop. They run again after 1 min 5 s", "and nothing is lost.");
        press(wholes, "nothing");
        assertThat(Screens.text(designs.getFirst())).doesNotContain("All VMs stop.");
    }

    @Test
    void aPartOfTheDrawingLosesItAndBringsItBack() {
        var wholes = wholes(Founding.HOST_FAILURE);
        var plan = Screens.all(wholes, Plan.class).getFirst();
        var hosts = Screens.all(plan, NativeButton.class).stream()
                .filter(part -> part.hasClassName("hosts"))
                .findFirst()
                .orElseThrow();
        Screens.click(hosts);
        assertThat(plan.getElement().getAttribute("data-lost")).isEqualTo("host");
        Screens.click(hosts);
        assertThat(plan.getElement().getAttribute("data-lost")).isNull();
    }

    @Test
    void aDesignIsChosen() {
        var wholes = wholes(Founding.SITE_DISASTER);
        Screens.all(wholes, NativeButton.class).stream()
                .filter(button -> button.getText().equals("Choose this design"))
                .skip(1)
                .findFirst()
                .ifPresent(Screens::click);
        assertThat(chosen)
                .singleElement()
                .satisfies(one -> assertThat(one.aims()).containsExactly(Proposal.Aim.BEST_RECOVERY));
    }

    private static void press(Wholes wholes, String words) {
        Screens.click(Screens.all(wholes, NativeButton.class).stream()
                .filter(button -> button.getText().equals(words))
                .findFirst()
                .orElseThrow());
    }

    private Wholes wholes(Founding founding) {
        var advisor = Advisor.shipped();
        return new Wholes(
                advisor.proposals(founding.scenario()),
                advisor.review(founding.scenario()),
                new Explained(advisor.library(), Optional.empty()),
                chosen::add);
    }
}
