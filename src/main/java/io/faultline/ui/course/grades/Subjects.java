package io.faultline.ui.course.grades;

import io.faultline.account.person.PersonId;
import io.faultline.course.Assignments;
import io.faultline.course.administration.Courses;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.ClassId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the numbers in an audit are called today.
record Subjects(Map<AssignmentId, String> titles, Map<PersonId, String> names) {

    static Subjects of(ClassId id, Courses courses, Assignments assignments) {
        var titles = new LinkedHashMap<AssignmentId, String>();
        var names = new LinkedHashMap<PersonId, String>();
        assignments.withParts(id).forEach(given -> titles.put(given.id(), given.title()));
        courses.roster(id)
                .forEach(member ->
                        names.put(member.person().id(), member.person().name()));
        return new Subjects(titles, names);
    }

    /// `Pull the plug · Zoë`. A learner who was deleted or merged into another is known only by a number.
    String words(AuditSubject about) {
        var learner = about.learner().map(id -> names.getOrDefault(id, "Deleted or merged learner " + id.value()));
        return Stream.of(about.assignment().map(titles::get), learner)
                .flatMap(Optional::stream)
                .collect(Collectors.joining(" · "));
    }
}
