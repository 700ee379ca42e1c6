package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page.GetByRoleOptions;
import com.microsoft.playwright.options.AriaRole;
import io.faultline.Sweep;
import io.faultline.rehearsal.Way;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Labs from the first page to their results, and once a wrong way. `./faultline bench journeys` takes any of them.
class LabToTheEndIT extends Journey {

    /// A normal run has one lab with the mouse, in [FirstSessionIT], and one by keys, below.
    static List<Arguments> otherLabs() {
        return Sweep.of(
                List.of(),
                List.of(
                        Arguments.of("one-host-too-many", "Olga Host", false),
                        Arguments.of("patch-a-host-without-downtime", "Kai Keys", true)));
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("otherLabs")
    void anotherLabIsDoneToTheEnd(String lab, String name, boolean byKeys) {
        isWhole(lab, name, byKeys ? Hands.byKeys(page) : Hands.withMouse(page));
    }

    @Test
    void aWrongWayLosesWhatItShouldAndEachRowLeadsToItsSecond() {
        Hands hands = begin("Wanda Wrong", "patch-a-host-without-downtime");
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
        JoinIT.joinAndOpen(page, name, "lab=" + lab);
        return Sweep.of(Hands.byKeys(page), Hands.withMouse(page));
    }
}
