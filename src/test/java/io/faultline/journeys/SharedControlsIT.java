package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.faultline.journeys.JoinIT.button;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.FilePayload;
import io.faultline.course.roster.RosterFile;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// The parts of the upload control that run in the browser.
@NullMarked
class SharedControlsIT extends Journey {

    private static final String DROP = """
            (zone, names) => {
              const dataTransfer = new DataTransfer();
              names.forEach(name => dataTransfer.items.add(new File(['Ada'], name)));
              zone.dispatchEvent(new DragEvent('drop', { dataTransfer }));
            }""";

    @Test
    void theRosterTakesOneFileOfAnAllowedTypeAndSize() {
        page.navigate(Desk.createClass(page, "Uploaded roster") + "/roster/list");
        Locator rejection = page.getByText("a text file of at most 2 MB.");
        choose(new byte[RosterFile.MAX_BYTES + 1]);
        assertThat(rejection).isVisible();

        for (List<String> rejected : List.of(List.of("photo.png"), List.of("a.csv", "b.csv"))) {
            choose("Zoë Adler\nBo Lindqvist".getBytes(StandardCharsets.UTF_8));
            assertThat(page.getByText("2 new")).isVisible();
            assertThat(rejection).isHidden();
            drop(rejected);
            assertThat(rejection).isVisible();
        }

        drop(List.of("LIST.CSV"));
        assertThat(page.getByLabel("Learner list")).hasValue("Ada");
        picture("roster-upload");
    }

    private void choose(byte[] content) {
        page.waitForFileChooser(() -> button(page, "Choose a file…").click())
                .setFiles(new FilePayload("Klasse ä.csv", "text/csv", content));
    }

    private void drop(List<String> names) {
        assertThat(button(page, "Choose a file…")).isEnabled();
        page.locator(".file-drop").evaluate(DROP, names);
    }
}
