package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// A visitor looks up what is simulated.
@NullMarked
class SimulationNotesIT extends Journey {

    @Test
    void whatIsSimulatedCanBeNarrowedToWhatIsAbsent() {
        open("/ledger");
        page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(Pattern.compile("Not simulated")))
                .click();
        assertThat(page.locator(".entry .st").first()).hasText("Not simulated");
        page.getByLabel("Search the simulation notes").fill("preemption");
        assertThat(page.locator(".ledger .count")).hasText(Pattern.compile("[1-9] of \\d+ notes"));
    }
}
