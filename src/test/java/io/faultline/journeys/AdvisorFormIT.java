package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import io.faultline.advisor.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Enters, opens, saves and edits a scenario in the browser.
class AdvisorFormIT extends Journey {

    private static final String HEADER = "format: faultline/scenario/1\n";
    private static final String XEON = "Intel(R) Xeon(R) Gold 6338 CPU @ 2.00GHz";

    @Test
    void aUsersOwnFiguresReachTheFileAndTheAnswer() throws IOException {
        open("/advisor?edit");
        page.locator("#siteDisaster-wanted").getByLabel("Yes").check();
        input("siteDisaster-rpo").fill("10 min");
        input("siteDisaster-rto").fill("2");
        input("hosts").fill("5");
        input("secondSiteHosts").fill("2");
        input("processors").fill(XEON);
        input("vmCount").fill("140");
        input("betweenSites").fill("500 Mbps");
        assertThat(page.getByText("Recognized: Intel Ice Lake")).isVisible();
        assertEquals("20 Mbit/s", input("betweenSites").evaluate("input => input.list.options[0].value"));
        page.keyboard().press("Control+Enter");
        assertThat(input("siteDisaster-rto")).isFocused();
        assertThat(page.locator("#siteDisaster-rto")).containsText("“2” needs a unit");
        assertEquals(List.of(), Axe.serious(page, "the form with an error"));
        input("siteDisaster-rto").fill("2 hours");

        var download = page.waitForDownload(() -> button("Save scenario file").click());
        assertEquals(
                Scenario.of(
                        "expected",
                        HEADER + "needs: { siteDisaster: { rpo: 10m, rto: 2h } }\n"
                                + "have: { hosts: 5, secondSite: yes, secondSiteHosts: 2, vmCount: 140,"
                                + " decimalDriveSizes: yes,"
                                + " betweenSites: 500Mbit/s, processors: '" + XEON + "' }"),
                Scenario.of("saved", Files.readString(download.path())));
        button("Get recommendation").click();
        assertThat(strip()).containsText("RPO 10 min, RTO 2 h");
        assertThat(strip()).containsText(XEON + " (Ice Lake)");
    }

    @Test
    void theStripTakesTypedFiguresByKeyboard() {
        open("/advisor?case=site-disaster");
        var link = strip().locator("button.fx", new Locator.LocatorOptions().setHasText("WAN link"));
        link.press("Enter");
        assertThat(input("betweenSites")).isFocused();
        input("betweenSites").fill("350");
        page.keyboard().press("Enter");
        assertThat(page.locator("#betweenSites")).containsText("needs a unit");
        button("Done").press("Enter");
        assertThat(input("betweenSites")).isFocused();
        assertThat(link).containsText("1 Gbit/s");
        input("betweenSites").fill("350 Mb/s");
        page.keyboard().press("Enter");
        assertThat(link).containsText("350 Mbit/s");
        assertEquals(List.of(), Axe.serious(page, "the strip with an open field"));
        page.keyboard().press("Escape");
        assertThat(link).isFocused();
    }

    @Test
    void aFileWithErrorsLeavesTheFormAsItWas() {
        open("/advisor?edit");
        input("hosts").fill("7");
        openFile("needs: {}\nhave: { hots: 5 }");
        assertThat(page.locator(".ask > .file-messages")).containsText("site.yaml:3: The key 'hots' is not known.");
        openFile("#".repeat(1 << 20));
        assertThat(page.locator(".ask > .file-messages")).containsText("larger than 1 MB");
        assertThat(input("hosts")).hasValue("7");
        openFile("needs: {}\nhave: { hosts: 5, roundTrip: 3ms }");
        assertThat(input("hosts")).hasValue("5");
        assertThat(input("roundTrip")).isVisible();
    }

    @Test
    void aFileWith200WorkloadsOpensFromTheStartPageAndSurvivesAReload() {
        var random = new Random(200);
        open("/advisor");
        openFile(IntStream.range(0, 200)
                .mapToObj(_ -> "- { name: app-" + Long.toString(random.nextLong(1L << 60), 36) + ", memory: "
                        + random.nextInt(1, 64) + "GB, writes: " + random.nextInt(1, 900) + "KB/s,"
                        + " needs: { siteDisaster: { rpo: " + random.nextInt(5, 240) + "m } } }\n")
                .collect(Collectors.joining("", "needs: { siteDisaster: yes }\nworkloads:\n", "")));
        assertThat(strip()).containsText("and 195 more");
        page.reload();
        assertThat(strip()).containsText("and 195 more");
    }

    private void openFile(String yaml) {
        page.waitForFileChooser(() -> button("Open scenario file").press("Enter"))
                .setFiles(new FilePayload("site.yaml", "text/plain", (HEADER + yaml).getBytes(UTF_16)));
    }

    private Locator strip() {
        return page.locator(".facts");
    }

    private Locator input(String id) {
        return page.locator("#" + id + " input");
    }

    private Locator button(String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name));
    }
}
