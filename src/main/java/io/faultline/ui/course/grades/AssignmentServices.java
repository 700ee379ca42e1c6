package io.faultline.ui.course.grades;

import com.vaadin.flow.spring.annotation.SpringComponent;
import io.faultline.course.AssignmentRevisions;
import io.faultline.course.Assignments;
import io.faultline.course.Attendance;
import io.faultline.course.Extensions;
import io.faultline.course.FinalExamResults;
import io.faultline.course.Gradebook;
import io.faultline.course.exams.Exams;
import io.faultline.course.exams.MakeUpExams;
import io.faultline.course.exams.RunningAttempts;
import io.faultline.ui.course.Desk;
import java.time.InstantSource;
import org.jspecify.annotations.NullMarked;

/// The services behind the Learners tab of an assignment.
@NullMarked
@SpringComponent
public record AssignmentServices(
        Desk desk,
        Assignments assignments,
        Gradebook gradebook,
        FinalExamResults finalExams,
        Exams exams,
        Attendance attendance,
        RunningAttempts running,
        Extensions extensions,
        MakeUpExams makeUps,
        Sheets sheets,
        AttemptLabs labs,
        AssignmentRevisions revisions,
        InstantSource clock) {}
