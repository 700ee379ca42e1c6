package io.faultline.lti;

import io.faultline.course.access.ClassCopier;
import io.faultline.course.administration.ExternalClasses;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.classes.ClassId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Remembers from which assignments one was copied. The activities of a course that the platform copied to the next
/// term still name the old assignments, and so find their copies in the new class.
@Component
final class AssignmentCopies implements ClassCopier {

    private final JdbcClient sql;
    private final ExternalClasses classes;
    private final PlatformRepository platforms;

    AssignmentCopies(JdbcClient sql, ExternalClasses classes, PlatformRepository platforms) {
        this.sql = sql;
        this.classes = classes;
        this.platforms = platforms;
    }

    @Override
    public void copyAssignments(Map<AssignmentId, AssignmentId> copies) {
        if (platforms.findAll().isEmpty()) {
            return;
        }
        // A copy within one class is a further assignment, not a replacement.
        copies.forEach((source, copy) -> idsOf(source)
                .forEach(id -> sql.sql("""
                insert into lti_assignment_copy (copy_id, source_id)
                select c.id, cast(? as bigint) from assignment c join assignment s on s.class_id <> c.class_id
                where c.id = ? and s.id = ?""")
                        .params(id.value(), copy.value(), source.value())
                        .update()));
    }

    /// Returns the assignment of a class that an activity means: the one that it names, or a copy of that.
    Optional<Assignment> resolve(ClassId classId, AssignmentId named) {
        List<Assignment> assignments = classes.assignmentsWithPartsOf(classId);
        return assignments.stream()
                .filter(assignment -> assignment.id().equals(named))
                .findFirst()
                .or(() -> assignments.stream()
                        .filter(assignment -> idsOf(assignment.id()).contains(named))
                        .findFirst());
    }

    /// Returns the IDs by which a platform may know an assignment, its own first.
    List<AssignmentId> idsOf(AssignmentId id) {
        var ids = new ArrayList<>(List.of(id));
        ids.addAll(sql.sql("select source_id from lti_assignment_copy where copy_id = ? order by source_id desc")
                .param(id.value())
                .query((row, _) -> new AssignmentId(row.getLong("source_id")))
                .list());
        return ids;
    }
}
