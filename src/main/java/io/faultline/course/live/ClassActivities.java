package io.faultline.course.live;

import io.faultline.account.access.ForInstructors;
import io.faultline.account.person.PersonId;
import io.faultline.course.access.Teaching;
import io.faultline.course.assignments.AssignedAttempt;
import io.faultline.course.assignments.Presence;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.exams.ExamSchedules;
import io.faultline.course.incidents.IncidentResults;
import io.faultline.course.store.AssignedAttempts;
import io.faultline.course.store.Chunks;
import io.faultline.workbench.Standings;
import io.faultline.workbench.model.AttemptId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

/// Finds who is online in a class, and what their attempts are for.
@Service
public class ClassActivities {

    private final Teaching teaching;
    private final LearnerPages pages;
    private final ExamSchedules schedules;
    private final Standings standings;
    private final IncidentResults incidents;
    private final JdbcClient sql;

    ClassActivities(
            Teaching teaching,
            LearnerPages pages,
            ExamSchedules schedules,
            Standings standings,
            IncidentResults incidents,
            JdbcClient sql) {
        this.teaching = teaching;
        this.pages = pages;
        this.schedules = schedules;
        this.standings = standings;
        this.incidents = incidents;
        this.sql = sql;
    }

    /// Returns the activity of a class, with the assignment titles of the given attempts and of all open exams.
    @ForInstructors
    public ClassActivity find(ClassId id, Set<AttemptId> attempts) {
        teaching.own(id, ClassPermission.VIEW);
        Map<AttemptId, String> titles = findTitles(id, attempts);
        Map<AttemptId, String> otherLabs = new HashMap<>();
        List<AssignedAttempt> exams = new ArrayList<>();
        sql.sql("select t.*, a.title, a.lab_id " + ExamEmbargo.OPEN_ATTEMPTS + " and a.class_id = ?")
                .param(id.value())
                .query(row -> {
                    AssignedAttempt exam = AssignedAttempts.attempt(row, 0);
                    exams.add(exam);
                    titles.put(exam.id(), row.getString("title"));
                    if (!attempts.contains(exam.id())) {
                        otherLabs.put(exam.id(), row.getString("lab_id"));
                    }
                });
        List<Presence> others = standings.of(otherLabs.keySet()).stream()
                .map(one -> Presence.of(one, otherLabs.getOrDefault(one.attempt(), ""), Optional.empty()))
                .toList();
        Set<PersonId> enrolled = new HashSet<>(sql.sql("select person_id from enrolment where class_id = ?")
                .param(id.value())
                .query((row, _) -> new PersonId(row.getLong(1)))
                .list());
        Set<AttemptId> shown = new HashSet<>(attempts);
        shown.addAll(otherLabs.keySet());
        Set<PersonId> online = new HashSet<>(enrolled);
        online.retainAll(pages.findOnline());
        return new ClassActivity(
                online, titles, schedules.accessTo(exams), others, incidents.findForStaff(shown, enrolled::contains));
    }

    private Map<AttemptId, String> findTitles(ClassId id, Set<AttemptId> attempts) {
        Map<AttemptId, String> titles = new HashMap<>();
        for (List<AttemptId> chunk : Chunks.of(attempts)) {
            sql.sql("""
                            select t.attempt_id, a.title from assigned_attempt t
                            join assignment a on a.id = t.assignment_id
                            where t.attempt_id = any(:ids) and a.class_id = :class and a.taken_back_at is null""")
                    .param("ids", chunk.stream().map(AttemptId::value).toArray(Long[]::new))
                    .param("class", id.value())
                    .query(row -> {
                        titles.put(new AttemptId(row.getLong(1)), row.getString(2));
                    });
        }
        return titles;
    }
}
