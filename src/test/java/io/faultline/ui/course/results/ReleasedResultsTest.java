package io.faultline.ui.course.results;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.AccountRoom;
import io.faultline.account.Database;
import io.faultline.course.ClassResults;
import io.faultline.course.CourseRoom;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.results.DamageKind;
import io.faultline.database.DataFolder;
import io.faultline.database.RecoveringDataSource;
import io.faultline.lab.health.HealthFact;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.testing.Screens;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The results of the class that release 06b16967 graded under scoring rules 5.
@Tag("database")
class ReleasedResultsTest {
    private static final Path TERM = Path.of("src/test/resources/released/06b16967/data/term.mv.db");

    @Test
    void everyKindOfDamageHasItsOwnName() {
        assertThat(HealthFact.ids())
                .map(id -> DamageList.name(new DamageKind.Finding(id, false)))
                .doesNotHaveDuplicates()
                .doesNotContain(DamageList.OTHER);
    }

    @Test
    void storedAttemptsAreReportedWithoutIds(@TempDir Path folder) throws IOException {
        Files.copy(TERM, folder.resolve("faultline.mv.db"));
        try (var source = RecoveringDataSource.open(new DataFolder(folder))) {
            var accounts = new AccountRoom(new Database(source));
            try {
                var room = new CourseRoom(LabLibrary.shipped(), accounts);
                room.atTheDesk();
                ClassResults results = room.get(ClassResults.class);
                CourseClass courseClass = room.theClass();
                List<String> pages = room.assignments.of(courseClass.id()).stream()
                        .map(one -> Screens.text(
                                new AssignmentResultsPane(results.ofAssignment(one.id()), check -> "/project")))
                        .toList();
                String overview =
                        Screens.text(new TechnologyPane(courseClass, results.byTechnology(courseClass.id()), true));
                assertThat(pages.getFirst())
                        .contains("Wrong first answer: “They are live migrated” (1 learner)")
                        .containsPattern("Cut power to the node whose DynamicWeight is 1\\.Step 2\\D*110")
                        .containsPattern("Which node has the vote\\?Step 2\\D*101")
                        .containsPattern("Simulate a power loss on each node, one at a time\\.Step 5\\D*002");
                assertThat(pages).anyMatch(page -> page.contains("The firewall blocks TCP 6600"));
                assertThat(pages).anyMatch(page -> page.contains("VM not highly available1 submission"));
                assertThat(overview)
                        .startsWith("Most mistakes: Quorum")
                        .containsSubsequence("Labs that teach it", "Live migration", "Own labs");
                assertThat(String.join("\n", pages) + overview).doesNotContain("{{", "(stood)", "vm-", "own-");
            } finally {
                accounts.actAsNobody();
            }
        }
    }
}
