package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Page;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The one browser journey of a plain `./faultline test`.
@NullMarked
@Tag("essential")
class FirstSessionIT extends Journey {
    @Test
    void aNewVisitorTriesItCompletesALabAndGetsARecommendation() {
        open("/");
        JoinIT.button(page, "Start").click();
        FirstClickIT.assertTourWithoutWarning(page);
        JoinIT.button(page, "Next").click();
        assertThat(page.locator(".tour-narration")).containsText("Live migration moves a running VM");

        page = anotherVisitor();
        completeALab();

        open("/advisor");
        new DesignFlowPage(page).openExample("Unattended host failure");
        assertThat(page.locator("h1")).containsText(Pattern.compile("^Use .*cluster"));
    }

    private void completeALab() {
        var journey = new LabJourney("pull-the-plug", page, Hands.withMouse(page));
        journey.begin("Paula Plug");
        journey.follow();
        picture("lab-answered");
        journey.handIn();

        assertEquals(List.of(), journey.result().wrong());
        assertThat(page.locator(".result-head")).containsText("Passed");
        assertThat(page.getByText(Pattern.compile("15 points? .*which you assess yourself"))
                        .first())
                .isVisible();
        picture("result");
        assertEquals(List.of(), Axe.serious(page, "a result"));
        open("/");
        page.locator(".units > li", new Page.LocatorOptions().setHasText("Failover clustering"))
                .locator("summary")
                .click();
        assertThat(page.locator(".units details .done")).hasText("Passed with guidance");
        picture("study-progress");
        open("/summary");
        assertThat(page.locator(".course-summary li"))
                .containsText("Measure and shorten an unplanned failover: Passed with guidance, ");
    }
}
