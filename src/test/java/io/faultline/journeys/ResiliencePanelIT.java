package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The layout of the panel beside a sandbox, and its use by keyboard.
@NullMarked
class ResiliencePanelIT extends Journey {
    @Test
    void allRowsFitBesideTheMapAndThePanelCollapses() {
        page.setViewportSize(1366, 768);
        JoinIT.join(page, "Pia Panel");
        open("/?free");
        page.locator(".resilience[aria-busy=false] [data-topic=policy]").waitFor();

        assertThat(page.locator("[data-topic=policy]")).isInViewport();
        assertThat(page.locator(".sandbox-tools")).isInViewport();
        assertThat(JoinIT.button(page, "Open in the advisor")).isInViewport();
        picture("resilience");

        Locator toggle = page.locator(".resilience-toggle");
        toggle.press("Enter");
        assertThat(page.locator(".bench-text")).hasCSS("width", "47px");
        toggle.press("Enter");

        Locator row = page.locator("[data-topic=hostFailure]");
        assertThat(row).isVisible();
        row.locator("summary").press("Enter");
        assertThat(row.getByText("Show me")).isVisible();
        row.getByText("Show me").press("Enter");
        assertThat(page.locator(".show-me tbody tr")).hasCount(3);
        assertThat(page.locator(".show-me")).not().containsText("differs");
        picture("resilience-shown");

        page.setViewportSize(390, 768);
        picture("resilience-phone");
    }

    @Test
    void sixHostsWithFiftyTwoVmsAreWholeAndFailedVmsAreNamed(@TempDir Path folder) throws IOException {
        String vms = IntStream.range(0, 52)
                .mapToObj(vm -> "  - { name: APP%02d, on: HV0%d, memory: 4GB, volume: CSV%d }\n"
                        .formatted(vm, vm < 14 ? 1 : 2 + vm % 5, 1 + vm % 2))
                .collect(Collectors.joining());
        Path file = Files.writeString(folder.resolve("six.yaml"), """
                networks: [{ name: Management }, { name: Cluster }, { name: Migration }]
                defaults: { host: { memory: 128GB } }
                cluster: { name: PROD, nodes: [HV01, HV02, HV03, HV04, HV05, HV06], witness: { kind: cloud, name: w1 } }
                storage: [{ name: SAN1, volumes: [{ name: CSV1, size: 8TB }, { name: CSV2, size: 8TB }] }]
                vms:
                """ + vms);
        page.setViewportSize(1366, 768);
        JoinIT.join(page, "Mia Map");
        open("/?free");
        page.waitForFileChooser(() -> page.getByText("Open blueprint file…").click())
                .setFiles(file);
        Locator map = page.locator("fabric-map");
        assertThat(map).containsText("HV06");
        assertMapIsWhole();
        picture("six-hosts");

        page.locator(".bench-console textarea, .bench-console input").first().fill("Invoke-Fault -PowerLoss HV01");
        page.keyboard().press("Enter");
        assertThat(page.locator("[data-topic=hostFailure]")).containsText("offline");

        IntStream.range(0, 14).forEach(vm -> assertThat(map).containsText("APP%02d".formatted(vm)));
        assertMapIsWhole();
        picture("six-hosts-failed");

        JoinIT.button(page, "Present").click();
        assertThat(page.locator(".sandbox-tools")).isHidden();
        picture("six-hosts-presented");
        JoinIT.button(page, "Undo").click();
        assertThat(page.locator("[data-topic=hostFailure]")).containsText("Covered");
        assertThat(page.locator("html")).hasAttribute("data-scale", "projector");

        JoinIT.button(page, "Share").click();
        JoinIT.button(page, "Create link anyway").click();
        picture("share");
        page.navigate(page.locator(".share-links input").inputValue());
        JoinIT.button(page, "Open a copy").click();
        assertThat(map).containsText("HV06");
    }

    private void assertMapIsWhole() {
        page.waitForCondition(() -> {
            var picture = page.locator("fabric-map svg").first().boundingBox();
            var dock = page.locator("bench-dock").boundingBox();
            return picture != null && dock != null && picture.y + picture.height <= dock.y + 2;
        });
    }
}
