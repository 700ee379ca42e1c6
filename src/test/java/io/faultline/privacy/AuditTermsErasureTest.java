package io.faultline.privacy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.faultline.account.person.PersonId;
import io.faultline.course.CourseRoom;
import io.faultline.course.access.Audit;
import io.faultline.course.audit.AuditCheck;
import io.faultline.course.audit.AuditEntry;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.audit.AuditTerms;
import io.faultline.course.classes.CourseId;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
class AuditTermsErasureTest {
    private final PrivacyFixture fixture = PrivacyFixture.empty();
    private final CourseRoom room = fixture.room;
    private final CourseId course = fixture.courseClass.course();

    @AfterEach
    void signOut() {
        room.accounts.actAsNobody();
    }

    @Test
    void earlierNamesAndIdsAreErasedWhateverTheDisplayTextSays() {
        assertErasedAfter(entry -> entry.withTexts(entry.who(), "reworded", "reworded", ""));
    }

    @Test
    void entriesOfEarlierReleasesAreErasedByTheirText() {
        assertErasedAfter(entry -> entry.withTerms(Optional.empty()));
    }

    @Test
    void anIdIsAlsoErasedFromTheTermsOfTheClassmateWhoHadItBefore() {
        importRow("Bo Tanaka,5550001,qz@example.org");
        importRow("Bo Tanaka,5550001,bo@example.org");
        PersonId learner = importRow("Zephyrine Xanthorpe,7730412,qz@example.org");
        assertThat(firstTerms().stored()).contains("qz@");

        fixture.erase(learner);

        assertThat(DatabaseText.columnsWith(fixture.sql, "qz@", "Xanthorpe")).isEmpty();
        assertThat(firstTerms().list()).extracting(AuditTerms.Term::value).containsExactly("Bo Tanaka", "5550001");
        assertThat(fixture.verify()).isInstanceOf(AuditCheck.Whole.class);
    }

    @Test
    void aValueCannotAddATerm() {
        assertThat(AuditTerms.ofNames("Al\nemail\tbo\0x").list())
                .containsExactly(new AuditTerms.Term("", "Al email bo x"));
    }

    @Test
    void aChangeOfIdentityWithoutTermsIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Audit.Note(AuditKind.LEARNER_CHANGED, AuditSubject.NONE, "Al", "Bo", ""));
    }

    private void assertErasedAfter(UnaryOperator<AuditEntry> rewrite) {
        PersonId learner = importRow("Zephyrine Xanthorpe,7730412,qz-old@example.org");
        importRow("Zephyrine Xanthorpe,7730412,qz-new@example.org");
        assertThat(room.courses.rename(fixture.courseClass.id(), learner, "Zephyrine Quill"))
                .isEmpty();
        room.accounts.database.transactions().executeWithoutResult(_ -> {
            room.audit.redact(course, logged -> rewrite.apply(logged.entry()));
            String reason = "Zephyrine Xanthorpe (qz-old@example.org) asked Bo Tanaka";
            room.audit.append(
                    fixture.courseClass, new Audit.Note(AuditKind.CLASS_CHANGED, AuditSubject.NONE, "", "", reason));
        });

        fixture.erase(learner);

        assertThat(fixture.log()).extracting(AuditEntry::reason).contains("[deleted] ([deleted]) asked Bo Tanaka");
        assertThat(DatabaseText.columnsWith(fixture.sql, "Zephyrine", "7730412", "qz-old@", "qz-new@"))
                .isEmpty();
        assertThat(fixture.verify()).isInstanceOf(AuditCheck.Whole.class);
    }

    private PersonId importRow(String row) {
        fixture.importRoster(fixture.courseClass, "Name,ID number,Email address\n" + row);
        return fixture.log().getLast().about().learner().orElseThrow();
    }

    private AuditTerms firstTerms() {
        return fixture.log().getFirst().terms().orElseThrow();
    }
}
