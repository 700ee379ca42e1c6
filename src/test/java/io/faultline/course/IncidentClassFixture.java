package io.faultline.course;

import io.faultline.account.Admission;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;

/// The base of tests that begin with an [IncidentClass] and one learner, who is signed in.
@NullMarked
public abstract class IncidentClassFixture {
    protected final IncidentClass school;
    protected final CourseRoom room;
    protected final Admission zoe;

    protected IncidentClassFixture(IncidentClass school) {
        this.school = school;
        room = school.room();
        zoe = room.learner("Zoë");
    }

    @AfterEach
    protected void signOut() {
        room.accounts.actAsNobody();
    }
}
