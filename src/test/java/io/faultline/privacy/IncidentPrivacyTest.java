package io.faultline.privacy;

import static io.faultline.course.IncidentClass.SERIES;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.Admission;
import io.faultline.course.CourseRoom;
import io.faultline.course.IncidentClass;
import io.faultline.workbench.model.AttemptId;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Incidents are exported and deleted like other attempts.
@NullMarked
@Tag("database")
class IncidentPrivacyTest {
    private final IncidentClass school;
    private final CourseRoom room;
    private final Admission zoe;

    IncidentPrivacyTest(@TempDir Path folder) {
        school = new IncidentClass(folder);
        room = school.room();
        zoe = room.learner("Zoë");
    }

    @AfterEach
    void signOut() {
        room.accounts.actAsNobody();
    }

    @Test
    void incidentsAreExportedWithoutTheirCausesAndDeletedWithTheLearner() throws IOException {
        AttemptId solved = school.incidents().start(SERIES);
        school.solve(solved);
        AttemptId open = school.incidents().start(SERIES);
        room.bench.rest();
        room.atTheDesk();
        var privacy = new PrivacyFixture(room, room.theClass());

        var files = privacy.export(zoe.person().id());
        assertThat(files.get("attempts/attempt-" + solved + ".json")).contains("Start-ClusterGroup");
        assertThat(files.get("attempts/attempt-" + open + ".json"))
                .contains(SERIES)
                .doesNotContain("Secret", "Stop-ClusterGroup", "\"seed\"");

        privacy.erase(zoe.person().id());
        assertThat(privacy.sql
                        .sql("select count(*) from attempt")
                        .query(Integer.class)
                        .single())
                .isZero();
    }
}
