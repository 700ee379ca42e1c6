package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.classes.JoinCode;
import io.faultline.course.exams.CurrentExams;
import io.faultline.course.exams.ExamJoinLinks;
import io.faultline.lab.Mode;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class CurrentExamsTest {
    private final ExamClass group = new ExamClass();
    private final CurrentExams exams = group.room.get(CurrentExams.class);

    @Test
    void onlyTheClassOfAnExamHasPriorityAndOnlyAroundItsDates() {
        group.assign(Mode.GUIDED, new LateRule.NotAccepted());
        assertThat(exams.exist()).isFalse();
        var exam = group.exam(ExamClass.HOUR);
        assertThat(exams.existIn(exam.classId())).isTrue();
        assertThat(exams.existFor(group.zoe.person().id())).isTrue();
        assertThat(exams.existFor(new PersonId(9_999))).isFalse();
        group.pass(8 * 60);
        assertThat(exams.exist()).isFalse();
    }

    @Test
    void anOpenAttemptKeepsItsPriority() {
        group.start(group.exam(ExamClass.HOUR), group.zoe);
        group.pass(8 * 60);
        assertThat(exams.existFor(group.zoe.person().id())).isTrue();
    }

    @Test
    void joinLinksCannotBeUsedToGuessClassCodes() {
        group.exam(ExamClass.HOUR);
        var links = group.room.get(ExamJoinLinks.class);
        String code = group.room
                .accounts
                .database
                .sql()
                .sql("select join_code from course_class")
                .query(String.class)
                .single();
        assertThat(links.leadsToExam(code)).isTrue();
        var random = new Random(73);
        for (int guess = 0; guess < 70; guess++) {
            assertThat(links.leadsToExam(JoinCode.draw(random).printed())).isFalse();
        }
        assertThat(links.leadsToExam(code)).isFalse();
        group.pass(11);
        assertThat(links.leadsToExam(code)).isTrue();
    }
}
