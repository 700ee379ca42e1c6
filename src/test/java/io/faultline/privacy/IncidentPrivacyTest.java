package io.faultline.privacy;

import static io.faultline.course.IncidentClass.SERIES;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.course.IncidentClass;
import io.faultline.course.IncidentClassFixture;
import io.faultline.workbench.model.AttemptId;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Incidents are exported and deleted like other attempts.
@NullMarked
@Tag("database")
class IncidentPrivacyTest extends IncidentClassFixture {
    IncidentPrivacyTest(@TempDir Path folder) {
        super(new IncidentClass(folder, "down-a, unreachable-a"));
    }

    @ParameterizedTest
    @ValueSource(strings = {SERIES, IncidentClass.UNIT})
    void incidentsAreExportedWithoutTheirCausesAndDeletedWithTheLearner(String series) throws IOException {
        AttemptId solved = school.incidents().start(series);
        school.solve(solved);
        AttemptId open = school.incidents().start(series);
        room.bench.rest();
        room.atTheDesk();
        var privacy = new PrivacyFixture(room, room.theClass());

        var files = privacy.export(zoe.person().id());
        assertThat(files.get("attempts/attempt-" + solved + ".json")).contains(series, "Start-ClusterGroup");
        assertThat(files.get("attempts/attempt-" + open + ".json"))
                .contains(series)
                .doesNotContain("Secret", "Stop-ClusterGroup", "\"seed\"");

        privacy.erase(zoe.person().id());
        assertThat(privacy.sql
                        .sql("select count(*) from attempt")
                        .query(Integer.class)
                        .single())
                .isZero();
    }
}
