/// Courses and their classes, what they are given to do, and what it is worth. Start at
/// [io.faultline.course.administration.Courses] for the instructor's side and at
/// [io.faultline.course.enrollment.Joining] for the learner's; then [io.faultline.course.enrollment.Rosters],
/// [Assignments], [Marking], [Gradebook] and [Regrades]; who changed what is read by
/// [io.faultline.course.administration.AuditTrail].
///
/// This package holds the services for assignments and grading. Other services are in `administration`,
/// `enrollment`, `exams`, `guests` and `staff`. Their arguments and results are grouped by subject:
///
/// ```
///   regrades        roster   export   audit
///    grades
///     marks   assignments
///               classes
/// ```
///
/// This room knows who may look at whose work. It does not know how a cluster works.
@NullMarked
@ApplicationModule(
        allowedDependencies = {
            "coordination",
            "workbench",
            "workbench :: *",
            "account",
            "account :: access",
            "account :: credentials",
            "account :: person",
            "rehearsal",
            "grading",
            "lab",
            "lab :: command",
            "lab :: course",
            "lab :: incident",
            "lab :: reader",
            "source",
            "source :: table",
            "ledger",
            "fabric",
            "kernel"
        })
package io.faultline.course;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
