package io.faultline.course.administration;

import io.faultline.account.access.ForInstructors;
import io.faultline.course.access.Audit;
import io.faultline.course.access.Teaching;
import io.faultline.course.audit.AuditCheck;
import io.faultline.course.audit.AuditEntry;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.ClassPermission;
import java.util.List;
import org.springframework.stereotype.Service;

/// Reads the audit log of a class to its instructors. What a learner may read of it:
/// [io.faultline.course.Gradebook#history].
@Service
public class AuditTrail {

    private static final int MOST = 500;

    private final Teaching teaching;
    private final Audit audit;

    AuditTrail(Teaching teaching, Audit audit) {
        this.teaching = teaching;
        this.audit = audit;
    }

    /// The latest come first.
    ///
    /// @param from how many to pass over
    /// @param most how many to read, up to 500
    @ForInstructors
    public List<AuditEntry> entries(ClassId id, int from, int most) {
        return audit.latest(teaching.own(id, ClassPermission.EXPORT), Math.max(0, from), Math.clamp(most, 1, MOST));
    }

    /// Holds every entry against its hash, and names the first that is not what was written.
    @ForInstructors
    public AuditCheck verify(ClassId id) {
        return audit.verify(teaching.own(id, ClassPermission.EXPORT).course());
    }
}
