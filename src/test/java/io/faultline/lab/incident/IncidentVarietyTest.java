package io.faultline.lab.incident;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.lab.reader.LabLibrary;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// The shipped catalog has enough variety for a class, and for repeated practice.
@NullMarked
class IncidentVarietyTest {
    private final LabLibrary library = LabLibrary.shipped();

    @Test
    void everySeriesHasThirtyDistinctDraws() {
        assertThat(IncidentSeries.all()).allSatisfy(series -> {
            Incident incident = library.lab(series.id()).incident().orElseThrow();
            assertThat(LongStream.range(0, 1_000)
                            .mapToObj(incident::keyOf)
                            .distinct()
                            .count())
                    .isGreaterThanOrEqualTo(30);
        });
    }

    @Test
    void everySymptomHasThreeWordings() {
        for (IncidentCause cause : library.incidents().requireCatalog().causes()) {
            var details = cause.symptom().details(cause.targets().getFirst().values(), 1);
            assertThat(details.tickets())
                    .as(cause.symptom().id())
                    .extracting(Ticket::text)
                    .doesNotHaveDuplicates()
                    .hasSizeGreaterThanOrEqualTo(3);
        }
    }
}
