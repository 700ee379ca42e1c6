package io.faultline.lti;

import io.faultline.course.classes.Member;
import java.util.List;

/// How the roster of a platform's course differs from that of its class. It is shown before anything changes.
public final class RosterChanges {

    private final CourseLink link;
    private final List<PlatformUser> added;
    private final List<Member> returning;
    private final List<Member> leaving;
    private final int unchanged;

    RosterChanges(
            CourseLink link, List<PlatformUser> added, List<Member> returning, List<Member> leaving, int unchanged) {
        this.link = link;
        this.added = added;
        this.returning = returning;
        this.leaving = leaving;
        this.unchanged = unchanged;
    }

    /// Returns the names of the active learners who are not in the class yet.
    public List<String> addedNames() {
        return added.stream().map(PlatformUser::name).toList();
    }

    /// Returns the withdrawn learners who are active in the platform.
    public List<Member> returning() {
        return returning;
    }

    /// Returns the learners who came from the platform and are now inactive or missing there.
    public List<Member> leaving() {
        return leaving;
    }

    public int unchanged() {
        return unchanged;
    }

    CourseLink link() {
        return link;
    }

    List<PlatformUser> added() {
        return added;
    }
}
