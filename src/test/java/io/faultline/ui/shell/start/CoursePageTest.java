package io.faultline.ui.shell.start;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.ComponentUtil;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.NativeDetails;
import io.faultline.lab.course.CourseUnit;
import io.faultline.lab.course.WhatIfLink;
import io.faultline.testing.Screens;
import io.faultline.ui.shell.progress.Activity;
import io.faultline.ui.shell.progress.Activity.Kind;
import io.faultline.ui.shell.progress.Activity.State;
import io.faultline.ui.shell.progress.CourseProgress;
import io.faultline.ui.shell.progress.LabProgress;
import io.faultline.ui.shell.progress.UnitProgress;
import io.faultline.workbench.model.Restrictions;
import io.faultline.workbench.model.Task;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// The parts of the start page with other courses than the shipped one.
class CoursePageTest {
    @Test
    void aFinishedCourseOffersItsSummaryInsteadOfContinue() {
        assertThat(links(new CourseHeader(course(State.SOLVED), visitor(true), false)))
                .containsExactly("View summary /summary");
        assertThat(links(new CourseHeader(course(State.FAILED), visitor(true), false)))
                .containsExactly("View summary /summary", "Continue /?lab=no-san");
    }

    @Test
    void withoutUnitsTheTourIsOfferedAndWithoutGuestsItNeedsAClass() {
        var none = new CourseProgress("", List.of(), List.of(), List.of());

        assertThat(links(new CourseHeader(none, visitor(true), false))).containsExactly("Take the tour /?intro");
        assertThat(links(new CourseHeader(none, visitor(false), false))).containsExactly("Take the tour /join");
    }

    @Test
    void onlyLabsInNoUnitAreListedBelowTheCourse() {
        var shelf = new LabShelf(
                LabShelfTest.PATH, course(State.NOT_STARTED), visitor(true), (_, _) -> {}, Optional.empty());

        assertThat(Screens.all(shelf, Anchor.class))
                .extracting(Anchor::getHref)
                .hasSize(LabShelfTest.PATH.items().size() - 2)
                .doesNotContain("/labs/no-san", "/labs/the-slow-drive");
    }

    @Test
    void furtherPracticeIsCreatedOnRequest() {
        var list = new UnitList(course(State.NOT_STARTED), visitor(true));

        assertThat(Screens.all(list, Anchor.class)).extracting(Anchor::getHref).containsExactly("/labs/no-san");
        assertThat(Screens.all(list, NativeDetails.class))
                .extracting(NativeDetails::getSummaryText)
                .containsExactly("1 more lab");
    }

    @Test
    void aUnitListsItsWhatIfPageUnlessItsLabIsGradedOrTheAdvisorIsClosed() {
        var closed = new Restrictions(Map.of(), Set.of(), List.of(), Optional.of("Closed."), Optional.empty());

        assertThat(furtherLinks(false, false, Restrictions.NONE)).containsExactly("What if: Quorum /advisor/quorum");
        assertThat(furtherLinks(true, false, Restrictions.NONE)).isEmpty();
        assertThat(furtherLinks(false, true, Restrictions.NONE)).isEmpty();
        assertThat(furtherLinks(false, false, closed)).isEmpty();
    }

    private static List<String> furtherLinks(boolean assigned, boolean withheld, Restrictions restrictions) {
        var link = new WhatIfLink("quorum", Map.of("nodes", List.of("2")), 1);
        var unit = new CourseUnit(
                1, "votes", "Votes", "", "", Optional.of("votes"), List.of(), "", List.of(), Optional.of(link), 1);
        var lab = new Activity(
                Kind.LAB,
                new Task.OfLab("votes"),
                "Votes",
                20,
                State.NOT_STARTED,
                Optional.empty(),
                "/?lab=votes",
                assigned,
                withheld,
                OptionalInt.empty());
        var list = new UnitList(
                new CourseProgress(
                        "Quorum", List.of(new UnitProgress(unit, List.of(lab), List.of())), List.of(), List.of()),
                new CatalogVisitor(true, visitor(true).progress(), Set.of(), Optional.empty(), restrictions));
        List<NativeDetails> lists = Screens.all(list, NativeDetails.class);
        lists.forEach(details -> ComponentUtil.fireEvent(details, new NativeDetails.ToggleEvent(details, true)));
        return lists.stream().flatMap(details -> links(details).stream()).toList();
    }

    private static List<String> links(Component part) {
        return Screens.all(part, Anchor.class).stream()
                .map(link -> link.getText() + " " + link.getHref())
                .toList();
    }

    private static CourseProgress course(State state) {
        var unit = new CourseUnit(
                1,
                "s2d",
                "S2D",
                "",
                "",
                Optional.of("no-san"),
                List.of(),
                "",
                List.of("the-slow-drive"),
                Optional.empty(),
                1);
        var progress = new UnitProgress(
                unit, List.of(lab("no-san", state)), List.of(lab("the-slow-drive", State.NOT_STARTED)));
        return new CourseProgress("Storage", List.of(progress), List.of(), List.of());
    }

    private static Activity lab(String id, State state) {
        return new Activity(
                Kind.LAB,
                new Task.OfLab(id),
                id,
                20,
                state,
                Optional.empty(),
                "/?lab=" + id,
                false,
                false,
                OptionalInt.empty());
    }

    private static CatalogVisitor visitor(boolean signedIn) {
        return new CatalogVisitor(
                signedIn,
                lab -> LabProgress.of(lab, List.of(), List.of(), List.of(), Set.of(), Set.of()),
                Set.of(),
                Optional.empty(),
                Restrictions.NONE);
    }
}
