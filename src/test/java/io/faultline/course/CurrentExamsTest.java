package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.exams.CurrentExams;
import io.faultline.lab.Mode;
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
}
