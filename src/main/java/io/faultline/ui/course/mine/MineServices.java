package io.faultline.ui.course.mine;

import com.vaadin.flow.spring.annotation.SpringComponent;
import io.faultline.course.Assignments;
import io.faultline.course.FinalExamResults;
import io.faultline.course.ReportCards;
import io.faultline.workbench.TourProgress;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.library.Labs;
import java.time.InstantSource;

/// What the learner's cards ask.
@SpringComponent
record MineServices(
        Assignments assignments,
        ReportCards reportCards,
        FinalExamResults finalExams,
        Workbench workbench,
        Labs labs,
        TourProgress tour,
        InstantSource clock) {}
