package io.faultline.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.SignInResult;
import io.faultline.account.person.PersonId;
import io.faultline.course.CourseRoom;
import io.faultline.course.administration.AdministrationFixture;
import io.faultline.course.audit.AuditCheck;
import io.faultline.course.audit.AuditEntry;
import io.faultline.course.audit.AuditRedaction;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.JoinResult;
import io.faultline.course.roster.RosterChoices;
import io.faultline.course.roster.RosterResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipInputStream;
import org.springframework.jdbc.core.simple.JdbcClient;

/// A class with its owner signed in, and the privacy services.
final class PrivacyFixture {

    final CourseRoom room;
    final JdbcClient sql;
    final LearnerData data;
    final CourseClass courseClass;

    PrivacyFixture(CourseRoom room, CourseClass courseClass) {
        this.room = room;
        this.courseClass = courseClass;
        sql = room.accounts.database.sql();
        data = room.get(LearnerData.class);
    }

    static PrivacyFixture empty() {
        var room = new CourseRoom().started();
        return new PrivacyFixture(room, room.theClass());
    }

    void importRoster(CourseClass into, String list) {
        assertThat(room.rosters.apply(room.rosters.preview(into.id(), list), RosterChoices.NONE))
                .isInstanceOf(RosterResult.Applied.class);
    }

    JoinResult.Joined join(String name) {
        return (JoinResult.Joined) room.joining.join(courseClass.code().printed(), name, "10.0.0.1");
    }

    boolean canSignIn(JoinResult.Joined learner) {
        String name = learner.admission().person().name();
        return room.joining.comeBack(
                        courseClass.code().printed(), name, learner.key().printed(), "10.0.0.1")
                instanceof SignInResult.SignedIn;
    }

    long schedule(PersonId learner) {
        return ((DeletionResult.Scheduled) data.delete(courseClass.id(), learner)).actionId();
    }

    AuditRedaction erase(PersonId learner) {
        schedule(learner);
        return ((DeletionResult.Erased) data.deleteNow(courseClass.id(), learner)).redaction();
    }

    /// Lets time pass, and runs the job that makes expired actions final with nobody signed in.
    void pass(Duration time) throws ClassNotFoundException {
        room.accounts.clock.pass(time);
        room.accounts.actAsNobody();
        room.get(AdministrationFixture.UNDO_EXPIRY).runPeriodically();
        room.atTheDesk();
    }

    List<AuditEntry> log() {
        return room.auditTables.entries(courseClass.course());
    }

    AuditCheck verify() {
        return room.audit.verify(courseClass.course());
    }

    /// Returns the files of an export by name.
    Map<String, String> export(PersonId learner) throws IOException {
        var files = new LinkedHashMap<String, String>();
        try (var zip = new ZipInputStream(data.export(courseClass.id(), learner).open())) {
            for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return files;
    }
}
