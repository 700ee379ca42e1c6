package io.faultline.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.eventlog.EventLogs;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabLibrary;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class CatalogEventsTest {
    private static final LabLibrary LABS = LabLibrary.shipped();

    @Test
    void everyEventInTheCatalogIsLoggedByTheReferenceSolutionOrNamedInTheLab() {
        assertThat(LABS.entries())
                .filteredOn(entry -> !entry.tags().events().isEmpty())
                .isNotEmpty()
                .allSatisfy(entry -> {
                    List<Long> logged = loggedEvents(LABS.lab(entry.id()));
                    var folder = LABS.folder(entry.id());
                    String text = Stream.concat(
                                    Stream.of("lab.yaml"),
                                    folder.list("text").stream().map(name -> "text/" + name))
                            .flatMap(file -> folder.read(file).stream())
                            .collect(Collectors.joining());
                    assertThat(entry.tags().events()).allMatch(id -> logged.contains(id) || text.contains(" " + id));
                });
    }

    private static List<Long> loggedEvents(Lab lab) {
        LabSolution golden = LabSolution.read(LABS.folder(lab.id()), "golden.yaml", lab);
        Stage stage = LabRun.of(Play.of(lab, 1, Mode.ASSISTED), golden, _ -> {}).stage();
        return EventLogs.of(stage.state(), stage.past()).stream()
                .map(entry -> (long) entry.message().id())
                .toList();
    }
}
