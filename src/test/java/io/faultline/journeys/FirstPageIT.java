package io.faultline.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ReducedMotion;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// The packaged application answers a browser.
class FirstPageIT extends Journey {

    @Test
    void aVisitorMigratesAVmWithTwoClicksAndNoTyping() {
        page.emulateMedia(new Page.EmulateMediaOptions().setReducedMotion(ReducedMotion.NO_PREFERENCE));
        open("/");
        JoinIT.button(page, "Start").click();
        FirstClickIT.assertTourWithoutWarning(page);
        JoinIT.button(page, "Next").click();

        page.locator("fabric-map [data-key='held:WEB01']").waitFor();
        page.locator("fabric-map [data-key='host:HV02'] [data-key='vm:WEB01']").waitFor();
        picture("tour");
        assertThat(JoinIT.openMenu(page).locator(".identity").textContent()).contains("Guest");
    }

    /// 382 kB for the start page, and 620 kB with all that comes until the first lab is open.
    @Test
    void aFirstVisitIsLightAndSoIsTheWayIntoALab() {
        var traffic = Traffic.of(page);
        assertThat(page.navigate(server().url() + "/").status()).isEqualTo(200);
        page.getByLabel("Join a class").waitFor();
        long start = traffic.settled();
        page.navigate(server().url() + "/join?lab=pull-the-plug&code=" + JoinIT.classCode());
        page.getByLabel("Your name").fill("Lena Light");
        JoinIT.button(page, "Join").click();
        JoinIT.button(page, "I have written it down").click();
        page.waitForURL(Pattern.compile("/bench/\\d+$"));
        long lab = traffic.settled();
        System.out.printf(Locale.ROOT, "First visit %d kB, with the first lab %d kB%n", start / 1000, lab / 1000);
        assertThat(start).isBetween(100_000L, 382_000L);
        assertThat(lab).isBetween(start, 620_000L);
    }
}
