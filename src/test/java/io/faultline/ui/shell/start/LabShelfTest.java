package io.faultline.ui.shell.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.vaadin.flow.component.Html;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.CatalogEntry;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.testing.Screens;
import io.faultline.ui.shell.progress.CourseProgress;
import io.faultline.ui.shell.progress.LabProgress;
import io.faultline.workbench.library.LearningPath;
import io.faultline.workbench.model.Restrictions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LabShelfTest {

    private static final LabLibrary LIBRARY = LabLibrary.shipped();
    static final LearningPath PATH = new LearningPath(LIBRARY.entries().stream()
            .map(entry -> new LearningPath.Item(LIBRARY.lab(entry.id()), entry))
            .toList());

    /// Returns the card of a lab from a catalog without the optional keys, for a learner.
    static LabCard card(Lab lab, LabProgress progress, LabWays.Begin begin) {
        var entry = new CatalogEntry(
                lab.id(), CatalogEntry.Status.ACTIVE, 1, "", "", List.of(), List.of(), CatalogEntry.SearchTags.NONE);
        return new LabCard(
                new LearningPath.Item(lab, entry),
                List.of(),
                new CatalogVisitor(true, _ -> progress, Set.of(), Optional.empty(), Restrictions.NONE),
                begin);
    }

    @Test
    void everyShippedLabHasASectionAFeatureAndObjectives() {
        assertThat(LIBRARY.entries())
                .filteredOn(entry -> LIBRARY.offered().contains(entry.id()))
                .noneMatch(entry -> entry.section().isEmpty()
                        || entry.feature().isEmpty()
                        || entry.objectives().isEmpty());
        LabShelf shelf = shelf(true, Set.of());
        assertThat(Screens.text(shelf)).contains("0 of " + PATH.items().size() + " labs passed");
        assertThat(Screens.all(shelf, Html.class))
                .anyMatch(outline -> outline.getInnerHtml().contains("Prerequisite: Deploy Storage Spaces Direct"));
    }

    @Test
    void aPrerequisiteMustBeListedEarlier(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("catalog.yaml"), "labs:\n  - { id: a, status: active, prerequisites: [b] }\n");

        assertThatThrownBy(() -> LabLibrary.in(folder)).hasMessageContaining("The prerequisite 'b' is not listed");
    }

    @Test
    void searchFindsTheLabsWithEveryWordInAnyCase() {
        LabShelf shelf = shelf(true, Set.of());
        TextField search = Screens.all(shelf, TextField.class).getFirst();

        assertThat(expanded(shelf)).containsExactly("Failover Clustering");
        search.setValue(" KERBEROS credssp ");
        assertThat(expanded(shelf)).containsExactly("Live migration");
        assertThat(Screens.text(shelf)).contains("1 lab found", "0 of 1 lab passed");
        assertThat(visibleCards(shelf)).singleElement().asString().contains("CredSSP");
        search.setValue("event 1255");
        assertThat(visibleCards(shelf)).singleElement().asString().contains("Matches: Event 1255");

        search.setValue("mainframe");
        assertThat(visibleCards(shelf)).isEmpty();
        search.clear();
        assertThat(expanded(shelf)).containsExactly("Failover Clustering");
        assertThat(visibleCards(shelf)).hasSameSizeAs(PATH.items()).noneMatch(card -> card.contains("Matches"));
    }

    private static List<String> expanded(LabShelf shelf) {
        return Screens.all(shelf, NativeDetails.class).stream()
                .filter(section -> section.isVisible() && section.isOpen())
                .map(section -> Screens.all(section, H3.class).getFirst().getText())
                .toList();
    }

    private static List<String> visibleCards(LabShelf shelf) {
        return Screens.all(shelf, LabCard.class).stream()
                .filter(card -> card.getParent().orElseThrow().isVisible())
                .map(Screens::text)
                .toList();
    }

    @Test
    void aCardLeadsToTheSummaryAndHasNoModeLinks() {
        for (boolean signedIn : List.of(true, false)) {
            assertThat(Screens.all(shelf(signedIn, Set.of()), Anchor.class))
                    .extracting(Anchor::getHref)
                    .containsExactlyElementsOf(PATH.items().stream()
                            .map(item -> "/labs/" + item.lab().id())
                            .toList());
        }
    }

    @Test
    void selfStudyOffersGuidedAndUnaidedUnlessALabHasNeither() {
        assertThat(ModeChoice.offered(List.of(Mode.values()))).containsExactly(Mode.GUIDED, Mode.CHALLENGE);
        assertThat(ModeChoice.offered(List.of(Mode.CHALLENGE, Mode.EXAM))).containsExactly(Mode.CHALLENGE);
        assertThat(ModeChoice.offered(List.of(Mode.ASSISTED, Mode.EXAM))).containsExactly(Mode.ASSISTED, Mode.EXAM);
    }

    @Test
    void anAssignedLabIsMarked() {
        assertThat(Screens.text(shelf(true, Set.of("no-san")))).containsOnlyOnce("Assigned to you");
    }

    @Test
    void theNextLabSkipsCompletedOnesAndWrapsAround() {
        List<String> ids = PATH.items().stream().map(item -> item.lab().id()).toList();

        assertThat(PATH.next(ids.get(0), Set.of(ids.get(1))))
                .contains(PATH.items().get(2));
        assertThat(PATH.next(ids.getLast(), Set.of())).contains(PATH.items().getFirst());
        assertThat(PATH.next(ids.getFirst(), Set.copyOf(ids))).isEmpty();
    }

    private LabShelf shelf(boolean signedIn, Set<String> assigned) {
        Optional<Consumer<String>> asGuest = signedIn ? Optional.empty() : Optional.of(_ -> {});
        return new LabShelf(
                PATH,
                new CourseProgress("", List.of(), List.of(), List.of()),
                new CatalogVisitor(
                        signedIn,
                        lab -> LabProgress.of(lab, List.of(), List.of(), List.of(), Set.of(), Set.of()),
                        assigned,
                        asGuest,
                        Restrictions.NONE),
                (_, _) -> {},
                Optional.empty());
    }
}
