package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.assertions.LocatorAssertions.IsInViewportOptions;
import com.microsoft.playwright.options.BoundingBox;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The lab page on a small laptop.
@NullMarked
class LabLayoutIT extends Journey {
    private static final IsInViewportOptions COMPLETELY = new IsInViewportOptions().setRatio(0.99);

    @BeforeEach
    void useLaptopScreen() {
        page.setViewportSize(1366, 768);
    }

    @Test
    void submenusFitTheScreenAndAFaultIsVisibleWithItsExplanation() {
        JoinIT.joinAndOpen(page, "Sam Submenu", "lab=set-up-hyper-v-replica");
        Locator host = page.locator("fabric-map [data-key='host:HV11']");
        Locator menus = page.locator(".menu:popover-open");
        Locator focused = page.locator(".menu :focus > .menu-words");

        BoundingBox site = page.locator("fabric-map .ground").last().boundingBox();
        BoundingBox volume =
                page.locator("fabric-map [data-key^='volume:']").first().boundingBox();
        assertThat(volume.x).isBetween(site.x, site.x + site.width - volume.width);
        assertThat(volume.y).isBetween(site.y, site.y + site.height - volume.height);

        host.press("Shift+F10");
        assertThat(focused).hasText("Pause");
        page.keyboard().press("ArrowRight");
        assertThat(focused).hasText("Drain Roles");
        page.keyboard().press("Escape");
        assertThat(focused).hasText("Pause");
        assertThat(menus).hasCount(1);

        Menus.item(page, "Inject or Repair Fault").hover();
        assertThat(menus).hasCount(2);
        assertThat(menus.last().getByText("Power loss…")).isVisible();
        assertThat(menus.last().locator("button").last()).isInViewport(COMPLETELY);
        assertThat(Axe.serious(page, "a submenu")).isEmpty();
        page.keyboard().press("ArrowRight");
        page.keyboard().press("Tab");
        assertThat(host).isFocused();

        JoinIT.button(page, "Inject fault").press("Enter");
        Menus.press(page, "HV11", "Power loss");
        JoinIT.button(page, "Cut power to HV11").click();
        assertThat(page.locator(".why-tab").getByText("HV11 lost power").first())
                .isInViewport(COMPLETELY);
        assertThat(host).isInViewport(COMPLETELY);
    }

    @Test
    void commandsInATableAreNotCutOff() {
        JoinIT.joinAndOpen(page, "Tara Table", "lab=on-call");
        Locator table = page.locator(".lab-text table");

        assertThat(table).containsText("Get-ClusterSharedVolumeState");
        assertThat(table.evaluate("table => table.scrollWidth - table.clientWidth"))
                .isEqualTo(0);
    }
}
