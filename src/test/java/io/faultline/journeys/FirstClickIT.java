package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.BrowserContext.ClearCookiesOptions;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import io.faultline.Sweep;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The warning about a lost connection appears after an outage, and never after the application's own navigation.
@NullMarked
class FirstClickIT extends Journey {
    private static final String START = "Start";
    private static final String WARNING = "The connection was lost and the page was reloaded.";

    /// [FirstSessionIT], [FirstPageIT] and [TourIT] check three fresh profiles in every run.
    static IntStream profiles() {
        return IntStream.rangeClosed(1, Sweep.of(0, 17));
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("profiles")
    void aFreshProfileReachesTheTourWithoutAWarning() {
        open("/");
        JoinIT.button(page, START).click();

        assertTourWithoutWarning(page);
    }

    /// Leaving closes the push connection, so the old page checks the server. The new page arrives during that check.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aConnectionCheckWhileLeavingCausesNoWarning(boolean firstCheckIsCanceled) {
        openConnected();
        List<Route> checks = hold("v-r=heartbeat");
        List<Route> navigations = hold("/\\?intro");

        JoinIT.button(page, START).dispatchEvent("click");
        page.waitForCondition(() -> !checks.isEmpty() && !navigations.isEmpty());
        if (firstCheckIsCanceled) {
            checks.getFirst().abort("aborted");
            page.waitForCondition(() -> checks.size() > 1);
        }
        navigations.getFirst().resume();

        assertTourWithoutWarning(page);
    }

    @Test
    void aClickDuringAnOutageIsFollowedByTheWarning() {
        openConnected();
        ProblemGuard.allowOutage(server().url());
        ProblemGuard.allowNotifications(WARNING);

        page.context().setOffline(true);
        JoinIT.button(page, START).click();
        assertThat(page.getByText("The server is not responding")).isVisible();
        page.context().clearCookies(new ClearCookiesOptions().setName("JSESSIONID")); // as after a restart
        page.context().setOffline(false);

        assertThat(page.locator(".reconnected")).containsText(WARNING);
    }

    private void openConnected() {
        List<String> frames = new ArrayList<>();
        page.onWebSocket(socket -> socket.onFrameReceived(frame -> frames.add(frame.text())));
        open("/");
        page.waitForCondition(() -> !frames.isEmpty());
        JoinIT.button(page, START).waitFor();
    }

    private List<Route> hold(String urlRegex) {
        List<Route> held = new ArrayList<>();
        page.route(Pattern.compile(urlRegex), held::add);
        return held;
    }

    static void assertTourWithoutWarning(Page page) {
        assertThat(page.getByText("Chapter 1 of 5")).isVisible();
        assertThat(page.locator(".reconnected")).hasCount(0);
    }
}
