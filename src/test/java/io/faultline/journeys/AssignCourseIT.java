package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.faultline.journeys.InAppNavigation.go;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// The course form and the release dialog are accessible, and a double click assigns the course once.
@NullMarked
class AssignCourseIT extends Journey {

    @Test
    void aDoubleClickAssignsTheCourseOnce() {
        ProblemGuard.allowNotifications("assignments were created in", "was assigned to");
        String classUrl = Desk.createClass(page, "Whole course");
        go(page, classUrl + "/assignments/new?course");
        page.getByText("Change selection").click();
        assertThat(page.locator(".schedule-table")).isVisible();
        int count = page.locator(".course-selection input:checked").count() + 1; // the final exam
        Assertions.assertThat(Axe.serious(page, "assign-course")).isEmpty();
        for (int width : List.of(390, 1366)) {
            page.setViewportSize(width, 768);
            assertThat(page.locator("html")).hasJSProperty("scrollWidth", width);
        }

        JoinIT.button(page, "Create " + count + " assignments").dblclick();

        page.waitForURL(Pattern.compile("/assignments$"));
        assertThat(page.locator(".given-card")).hasCount(count);
        go(page, classUrl + "/assignments/new?lab=one-host-too-many");
        JoinIT.button(page, "Create assignment").click();
        page.waitForURL(Pattern.compile("/assignments/\\d+$"));
        go(page, classUrl + "/grades");
        JoinIT.button(page, "Release grades…").click();
        var list = page.locator(".release-choice .option-rows");

        list.hover(); // waits for the end of the opening animation
        double top = Objects.requireNonNull(list.boundingBox()).y;
        JoinIT.button(page, "Select all").click();
        // Only the final exam and the added lab have grades to release; the units are practice.
        assertThat(JoinIT.button(page, "Release grades for 2 assignments")).isVisible();
        Assertions.assertThat(Objects.requireNonNull(list.boundingBox()).y).isEqualTo(top);
        assertThat(page.getByText("Learners will see their grades")).isInViewport();
        Assertions.assertThat(Axe.serious(page, "release-several")).isEmpty();
    }
}
