package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import io.faultline.Sweep;
import io.faultline.lab.reader.LabLibrary;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// What a learner sees first in each shipped lab, on a small laptop.
@NullMarked
class FirstScreenIT extends Journey {
    private static final int MAX_CONTROLS = 25;

    /// This lab opens in the List view with a sixth tab, for its data drives. Its only other step needs the map.
    private static final Map<String, Integer> HIGHER_LIMITS = Map.of("design-for-two-sites", 26);

    /// Lists the controls on the screen, also in shadow roots, except the lab's own text and the cluster's objects,
    /// on the map or in the rows of the List view.
    private static final String CONTROLS = """
            () => {
              const control = 'a[href], button, input, select, textarea, summary, [role=separator][tabindex]';
              const content = 'fabric-map, .list-page vaadin-grid, storage-pool, replica-grounds, table, .prose, .run, .question-form';
              const found = [];
              const visit = root => [...root.children].filter(at => !at.matches(content)).forEach(at => {
                const box = at.getBoundingClientRect();
                if (at.matches(control) && at.checkVisibility({visibilityProperty: true})
                    && box.width > 1 && box.bottom > 0 && box.top < innerHeight) {
                  found.push((at.getAttribute('aria-label') ?? at.textContent).trim().slice(0, 30));
                }
                visit(at);
                if (at.shadowRoot) visit(at.shadowRoot);
              });
              visit(document.body);
              return found;
            }""";

    @Test
    @SuppressWarnings("unchecked")
    void aLabBeginsWithFewControlsNoOpenTabAndItsTaskInView() {
        page.setViewportSize(1366, 768);
        JoinIT.signUp(page, "Fiona First");
        var softly = new SoftAssertions();
        List<String> labs = LabLibrary.shipped().offered();
        for (String lab : Sweep.every(8, labs)) {
            open("/?lab=" + lab + "&mode=guided");
            assertThat(page.locator(".task .task-words").first()).isInViewport();
            picture("first-" + lab);

            var controls = (List<String>) page.evaluate(CONTROLS);
            softly.assertThat(controls)
                    .as(lab)
                    .contains("Submit")
                    .hasSizeLessThanOrEqualTo(HIGHER_LIMITS.getOrDefault(lab, MAX_CONTROLS));
            softly.assertThat(
                            page.locator(".lab-panels [role=tabpanel]:visible").count())
                    .as("open tabs of " + lab)
                    .isZero();
            softly.assertThat(Sight.missing(page)).as(lab).isEmpty();
        }
        softly.assertAll();
    }
}
