package io.faultline.ui.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.lab.reader.LabLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class LabCatalogPageTest {
    @Test
    void listsEveryOfferedLabWithItsLevelAndDuration() throws IOException {
        LabLibrary labs = LabLibrary.shipped();

        assertThat(Files.readAllLines(Path.of("src/docs/lab-catalog.md")))
                .filteredOn(line -> line.matches("\\|.*\\d \\|"))
                .containsExactlyInAnyOrderElementsOf(labs.offered().stream()
                        .map(labs::lab)
                        .map(lab -> "| " + lab.title() + " | " + lab.level() + " | " + lab.minutes() + " |")
                        .toList());
    }
}
