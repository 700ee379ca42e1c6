package io.faultline.course;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.Member;
import io.faultline.course.grades.AttemptGrade;
import io.faultline.course.grades.GradeRow;
import io.faultline.course.grades.LearnerOrder;
import io.faultline.course.marks.GradeOverride;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Makes lines of attempts: one for each learner.
final class GradeRows {

    private GradeRows() {}

    static List<GradeRow> of(
            Assignment assignment,
            List<Member> members,
            List<Grades.Basis> attempts,
            Map<PersonId, GradeOverride> awards) {
        var byLearner = byLearner(attempts);
        return members.stream()
                .filter(member -> member.isIn()
                        || byLearner.containsKey(member.person().id())
                        || awards.containsKey(member.person().id()))
                .sorted(LearnerOrder.SURNAME.comparing(Member::sortName))
                .map(member -> row(
                        assignment,
                        member,
                        byLearner.getOrDefault(member.person().id(), List.of()),
                        Optional.ofNullable(awards.get(member.person().id()))))
                .toList();
    }

    static Map<PersonId, List<AttemptGrade>> byLearner(List<Grades.Basis> attempts) {
        var byLearner = new LinkedHashMap<PersonId, List<AttemptGrade>>();
        attempts.forEach(basis -> byLearner
                .computeIfAbsent(basis.attempt().learner(), _ -> new ArrayList<>())
                .add(basis.grade()));
        return byLearner;
    }

    static GradeRow row(
            Assignment assignment, Member member, List<AttemptGrade> grades, Optional<GradeOverride> award) {
        return GradeRow.of(assignment, member, grades, grades, award);
    }
}
