package io.faultline.ui.flows;

import io.faultline.account.InstructorFixture;
import io.faultline.course.classes.StaffRole;
import io.faultline.course.store.StaffTable;
import org.jspecify.annotations.NullMarked;
import org.springframework.context.ApplicationContext;

/// A flow in which an instructor teaches the class of the test.
@NullMarked
abstract class InstructorFlow extends AbstractBrowserlessFlow {
    final ApplicationContext beans;

    InstructorFlow(ApplicationContext beans) {
        super(beans);
        this.beans = beans;
    }

    final SimulatedBrowser newInstructor() {
        String name = "Instructor of class " + classId().value();
        beans.getBean(StaffTable.class)
                .setRole(classId(), InstructorFixture.add(beans, name).id(), StaffRole.INSTRUCTOR);
        return newBrowser()
                .open("/sign-in?way=password")
                .fill("Name", name)
                .fill("Password", InstructorFixture.PASSWORD)
                .press("Sign in");
    }

    final String classPath() {
        return "/teach/" + classId().value();
    }
}
