package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.BrowserContext.ClearCookiesOptions;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;

/// After a restart, a late response to the old page can replace the session cookie of the page that is loading.
class LostSessionIT extends Journey {

    @Test
    void aPageThatLosesItsSessionWhileLoadingKeepsItsAddress() {
        JoinIT.joinAndOpen(page, "Ada Reload", "free");
        String attempt = page.url();
        ProblemGuard.allowEndedSession();
        page.route(Pattern.compile("v-r=init&location=bench"), request -> {
            page.context().clearCookies(new ClearCookiesOptions().setName("JSESSIONID"));
            request.resume();
        });

        page.reload();

        LabByConsoleIT.type(page, "Get-ClusterNode");
        assertThat(page.locator("command-line [role=log]")).containsText("HV01");
        assertThat(page).hasURL(attempt);
    }

    @Test
    void thePushConnectionOfAnOldPageStartsNoSession() {
        APIResponse response = page.request()
                .get(server().url() + "/VAADIN/push?v-r=push&v-uiId=0&v-pushId=old&X-Atmosphere-Transport=long-polling"
                        + "&X-Atmosphere-tracking-id=0&X-Atmosphere-Framework=3.0.0&X-atmo-protocol=true");

        Assertions.assertThat(response.status()).isEqualTo(200);
        Assertions.assertThat(response.headers()).doesNotContainKey("set-cookie");
    }
}
