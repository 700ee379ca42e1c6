package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.Media;
import io.faultline.advisor.Scenario;
import io.faultline.planning.workshop.link.Decision;
import io.faultline.planning.workshop.link.ScenarioLink;
import io.faultline.ui.advisor.AnswerFixture;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Prices a design, and prints the signed part of its record.
class SignedRecordIT extends Journey {

    private static final String CROWDED = """
            needs: { unplannedHostFailure: { rpo: 0s, rto: 2m }, plannedHostMaintenance: yes, noExternalSan: yes,
              siteDisaster: { rpo: 2m, rto: 10m }, storageMoveWithoutDowntime: yes, plannedSiteMove: { rto: 1h } }
            have: { windows: 2016, hosts: 2, processors: [Skylake, Broadwell], datacenterEdition: no, secondSite: no }
            policy: { name: Production standard, spareHosts: 2, headroomPercent: 20, vcpusPerCore: 3, allowCloudServices: no,
              oldestWindows: 2022, requireSupportedWindows: yes, witnessTypes: [fileShare], resiliencyTypes: [threeWayMirror] }
            assessmentDate: 2026-12-01
            prices: { currency: EUR, host: 999999999999, secondSite: 1 }
            off: [{ rule: DCU-001, reason: REASON }]
            """.replace("REASON", "Idle test VMs. ".repeat(20));

    @ParameterizedTest
    @ValueSource(ints = {0, 12})
    @Tag("exhaustive")
    void aLargerDesignTakesMorePagesAndLosesNothing(int tiers) {
        String name = tiers == 0 ? "Contoso" : "W".repeat(90);
        String workloads = IntStream.range(0, tiers)
                .mapToObj(tier ->
                        "{name: " + name + tier + ", kind: other, needs: {siteDisaster: {rto: " + (5 + tier) + "m}}}")
                .collect(Collectors.joining(", ", "workloads: [", "]"));
        Scenario scenario = AnswerFixture.scenario(CROWDED + "name: " + name + "\n" + workloads);
        Decision decision = Decision.NONE.said((name + " ").repeat(10), name, "", Optional.empty());
        open("/advisor/record?s=" + ScenarioLink.of(scenario) + "&n=" + decision.text());

        assertThat(page.locator(".signed-part")).containsText(Pattern.compile("Policy: .*Exception: "), patiently());
        assertThat(page.locator(".signed-part")).containsText(Pattern.compile("Not checked: .*Signature"));
        assertThat(page.locator(".signed-part"))
                .containsText("Idle test VMs. ".repeat(20).strip());
        assertThat(page.locator(".signed-part")).not().containsText(Pattern.compile("…|DCU-001"));
        // The simulation adds to the record, so the pages are counted after it. No requirement is listed per group.
        assertThat(page.locator("body")).containsText("Simulation finished.", patiently());
        assertThat(page.locator(".signed-part")).not().containsText("Host maintenance: " + name);
        assertPages(page, "record-tiers-" + tiers, tiers == 0 ? 3 : 4);
    }

    @Test
    void aRefreshWithANewSecondSitePrintsOnTwoPages() {
        Scenario scenario = AnswerFixture.scenario("""
                name: Alder Foods
                needs: { plannedHostMaintenance: yes, unplannedHostFailure: { rto: 10m }, siteDisaster: { rpo: 15m, rto: 4h } }
                have: { hosts: 5, hostMemory: 256GB, vmCount: 47, vcpus: 257, vmMemory: 1195GB, vmStorage: 34.2TB,
                  writes: 20MB/s, growthPercent: 20, secondSite: no, sharedStorage: yes }
                policy: { spareHosts: 1, vcpusPerCore: 4, allowCloudServices: no }
                target: { strategy: replace }
                prices: { currency: EUR, host: 18500, datacenterCorePack: 770.5, secondSite: 900 }""");
        Decision decision = Decision.NONE.said("Our team can operate it.", "Ines and Marc", "", Optional.empty());
        open("/advisor/record?s=" + ScenarioLink.of(scenario) + "&n=" + decision.text());

        assertThat(page.locator(".signed-part")).containsText("20% growth", patiently());
        assertTwoPages(page, "record-refresh");
        for (int width : List.of(390, 1_440)) {
            page.setViewportSize(width, 900);
            page.evaluate("document.querySelector('.paper').scrollIntoView()");
            assertEquals(width, page.evaluate("document.documentElement.scrollWidth"));
            picture("record-" + width);
        }
    }

    @Test
    void pricesKeepTheSelectedDesignAndReachItsRecord() throws IOException {
        open("/advisor?step=decision&d=best-recovery&s=" + ScenarioLink.of(AnswerFixture.scenario("""
                needs: { unplannedHostFailure: { rpo: 0s }, siteDisaster: { rpo: 15m, rto: 1h } }
                have: { windows: 2025, datacenterEdition: yes, hosts: 2, hostCores: 16, hostMemory: 256GB, vmCount: 8,
                  vmMemory: 200GB, vmStorage: 2TB, writes: 5MB/s, sharedStorage: yes, witness: yes, clusterNetworks: 1,
                  secondSite: no, azure: yes, toAzure: 1Gbit/s, betweenSites: 1Gbit/s, roundTrip: 1ms }""")));
        Locator bill = page.locator(".purchases");
        assertThat(bill).containsText("Not priced", patiently());
        Locator site = page.getByLabel("Unit price: Second site");
        site.fill("-5");
        site.press("Enter");
        assertThat(bill).containsText("is less than 0");
        picture("bill-invalid");
        site.fill("12,500.50");
        page.getByLabel("Currency").fill("EUR");
        page.keyboard().press("Tab");
        page.keyboard().type("7001");
        page.keyboard().press("Tab");
        page.keyboard().type("9");
        assertThat(bill.locator("tbody tr").first().locator("td").last()).not().hasText("–");
        assertThat(bill.locator("td input").nth(1)).isFocused();
        assertThat(bill.locator("td input").nth(1)).hasValue("9");
        assertThat(bill).containsText("No total yet");
        for (Locator price : bill.locator("td input").all()) {
            if (price.inputValue().isEmpty()) {
                price.fill("0");
                price.press("Enter");
            }
        }
        assertThat(bill).containsText("12,500.50 EUR");
        assertThat(page).hasURL(Pattern.compile("d=best-recovery"));
        for (int width : List.of(390, 1_440)) {
            page.setViewportSize(width, 900);
            bill.scrollIntoViewIfNeeded();
            picture("bill-" + width);
        }
        assertEquals(List.of(), Axe.serious(page, "bill of materials"));

        JoinIT.button(page, "Preview PDF").click();
        assertThat(page.locator(".signed-part")).containsText("12,500.50 EUR per month", patiently());
        picture("record-preview");
        assertTwoPages(page, "record-preview");
        page.getByText("Record the decision").click();
        page.getByLabel("Rationale").fill("Nobody is there at night.");
        assertThat(page.locator(".signed-part")).containsText("Nobody is there at night.");
        page.evaluate("() => { window.print = () => document.body.dataset.printed = 'yes'; }");
        JoinIT.button(page, "Print or save as PDF").click();
        assertThat(page.locator("body")).hasAttribute("data-printed", "yes");
        JoinIT.button(page, "Print without appendix").click();
        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
        assertThat(page.locator(".signed-part + div")).isHidden();
        assertThat(page.locator(".approval")).isVisible();
        page.evaluate("dispatchEvent(new Event('afterprint'))");
        assertThat(page.locator(".signed-part + div")).isVisible();
        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(null));
        JoinIT.button(page, "Share").click();
        page.navigate(page.getByLabel("Link to this record").inputValue());
        assertThat(page.locator(".since")).containsText("the decision is unchanged.", patiently());
        assertThat(page.getByLabel("Rationale")).hasValue("Nobody is there at night.");
        assertThat(page.locator(".signed-part")).containsText("charges: 12,500.50 EUR per month");
        Path saved = page.waitForDownload(
                        () -> page.getByText("Save bill of materials").click())
                .path();
        try (var workbook = new ReadableWorkbook(saved.toFile())) {
            assertTrue(workbook.getFirstSheet().read().stream()
                    .anyMatch(row -> row.getCellText(0).matches("(?i).*recurring (total|charges).*")));
        }
        assertTwoPages(page, "record-priced");
    }

    private static LocatorAssertions.ContainsTextOptions patiently() {
        return new LocatorAssertions.ContainsTextOptions().setTimeout(90_000);
    }

    static void assertTwoPages(Page page, String name) {
        assertPages(page, name, 2);
    }

    /// Counts the pages of the signed part in PDFs on A4 and Letter, and checks that the total is on the first.
    private static void assertPages(Page page, String name, int most) {
        // The printable width of A4 and height of Letter, in CSS pixels.
        page.setViewportSize(680, 926);
        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
        String folder = System.getProperty("faultline.screens");
        if (folder != null) {
            for (String paper : List.of("A4", "Letter")) {
                page.pdf(new Page.PdfOptions().setFormat(paper).setPath(Path.of(folder, name + "-" + paper + ".pdf")));
            }
        }
        assertEquals(
                true,
                page.evaluate(
                        "document.querySelector('.paper-notice').getBoundingClientRect().bottom + scrollY < 926"));
        // A style outlasts the redrawing of the record when its simulation ends.
        var withoutAppendix =
                page.addStyleTag(new Page.AddStyleTagOptions().setContent(".signed-part + div { display: none }"));
        for (String paper : List.of("A4", "Letter")) {
            String pdf = new String(page.pdf(new Page.PdfOptions().setFormat(paper)), StandardCharsets.ISO_8859_1);
            long pages =
                    Pattern.compile("/Type /Page\\b").matcher(pdf).results().count();
            assertTrue(pages >= 1 && pages <= most, name + " has " + pages + " pages on " + paper);
        }
        withoutAppendix.evaluate("style => style.remove()");
        assertEquals(680, page.evaluate("document.documentElement.scrollWidth"));
        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.SCREEN));
        page.setViewportSize(1_440, 900);
    }
}
