package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Page.GetByRoleOptions;
import com.microsoft.playwright.options.AriaRole;
import io.faultline.rehearsal.Way;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Labs from the first page to their results, and once a wrong way. `./faultline bench journeys` takes any of them.
class LabToTheEndIT extends Journey {

    @Test
    void pullThePlugIsDoneWithTheMouseAndEarnsEverythingThatNoPersonHasToRead() {
        LabJourney journey = new LabJourney("pull-the-plug", page, Hands.withMouse(page));
        journey.begin("Paula Plug");
        journey.follow();
        picture("lab-answered");
        journey.handIn();
        isWhole(journey);
        assertThat(page.locator(".result-head")).containsText("Passed");
        assertThat(page.getByText(Pattern.compile("15 points? .*which you assess yourself"))
                        .first())
                .isVisible();
        picture("result");
        org.assertj.core.api.Assertions.assertThat(Axe.serious(page, "a result"))
                .isEmpty();
    }

    @Test
    void oneHostTooManyIsDoneAndItsAccidentComesByItself() {
        isWhole("one-host-too-many", "Olga Host", Hands.withMouse(page));
    }

    @Test
    void patchAHostIsDoneByKeysAlone() {
        isWhole("patch-a-host-without-downtime", "Kai Keys", Hands.byKeys(page));
    }

    @Test
    void aWrongWayLosesWhatItShouldAndEachRowLeadsToItsSecond() {
        Hands hands = begin("Wanda Wrong", "Patch a host using live migration and drain");
        hands.follow(Way.of("patch-a-host-without-downtime", "wrong-quick-migration"));
        hands.handIn();
        assertThat(page.getByText("Failed").first()).isVisible();
        picture("result-wrong");
        page.getByRole(AriaRole.LINK, new GetByRoleOptions().setName(Pattern.compile("\\d\\d:\\d\\d:\\d\\d")))
                .first()
                .click();
        page.waitForURL(Pattern.compile("/bench/\\d+\\?at="));
        assertThat(page.getByText(Pattern.compile("^Viewing \\d\\d:\\d\\d:\\d\\d")))
                .isVisible();
        picture("bench-past");
        org.assertj.core.api.Assertions.assertThat(Axe.serious(page, "a bench in the past"))
                .isEmpty();
    }

    @Test
    void anExamGivesNoHelpAndTellsItsPointsAfterHandingIn() {
        JoinIT.join(page, "Ella Exam");
        open("/?lab=pull-the-plug&mode=exam");
        JoinIT.button(page, "Start exam").click();
        page.waitForURL(Pattern.compile("/bench/\\d+$"));
        assertThat(page.locator("fabric-map")).containsText("HV01");
        assertThat(page.getByText("Exam", new Page.GetByTextOptions().setExact(true))
                        .first())
                .isVisible();
        assertThat(page.getByRole(AriaRole.BUTTON, new GetByRoleOptions().setName(Pattern.compile("^Run "))))
                .hasCount(0);
        assertThat(page.getByText(Pattern.compile("\\d+ of 100 points"))).hasCount(0);
        LabByConsoleIT.type(page, "Invoke-Fault -PowerLoss HV02");
        assertThat(page.locator("command-line")).containsText("HV02");
        Hands.withMouse(page).handIn();
        assertThat(page.locator(".result-head")).containsText("of 100 points");
        assertThat(page.locator(".result-head")).containsText("Not passed");
        org.assertj.core.api.Assertions.assertThat(Axe.serious(page, "the result of an exam"))
                .isEmpty();
    }

    private void isWhole(String lab, String name, Hands hands) {
        LabJourney journey = new LabJourney(lab, page, hands);
        journey.begin(name);
        journey.follow();
        journey.handIn();
        isWhole(journey);
    }

    /// Everything is earned, and nothing had to be looked for.
    private static void isWhole(LabJourney journey) {
        org.assertj.core.api.Assertions.assertThat(journey.result().wrong()).isEmpty();
    }

    private Hands begin(String name, String lab) {
        JoinIT.join(page, name);
        page.getByRole(AriaRole.LINK, new GetByRoleOptions().setName(lab))
                .first()
                .click();
        page.waitForURL(Pattern.compile("/bench/\\d+$"));
        return Hands.withMouse(page);
    }
}
