package io.faultline.ui.flows;

import com.vaadin.browserless.BrowserlessApplicationContext;
import com.vaadin.browserless.SpringBrowserlessApplicationContext;
import com.vaadin.browserless.mocks.MockedUI;
import com.vaadin.flow.router.QueryParameters;
import io.faultline.Application;
import io.faultline.account.Door;
import io.faultline.account.FirstInstructor;
import io.faultline.account.person.Person;
import io.faultline.account.person.Role;
import io.faultline.course.administration.Courses;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.ClassResult;
import io.faultline.course.classes.CourseClass;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.security.core.context.SecurityContextImpl;

/// Runs the whole application without a browser or a server process. Its Spring context and database are shared with
/// the other view tests, so each test gets a class of its own, and starts without the exams of earlier tests.
///
/// A direct subclass runs in `test --full`; a [BrowserlessFlow] also runs in a plain `test`.
@SpringBootTest(
        classes = Application.class,
        properties = {"vaadin.productionMode=true", "spring.datasource.url=jdbc:h2:mem:desk-views;DB_CLOSE_DELAY=-1"})
@Tag("long")
public abstract class AbstractBrowserlessFlow {
    private static final AtomicInteger CLASSES = new AtomicInteger();

    private final ApplicationContext beans;
    private final CourseClass courseClass;
    private final BrowserlessApplicationContext application;
    private final List<SimulatedBrowser> browsers = new ArrayList<>();

    protected AbstractBrowserlessFlow(ApplicationContext beans) {
        this.beans = beans;
        archiveEarlierClasses(beans);
        this.courseClass = createClass(beans);
        this.application = SpringBrowserlessApplicationContext.create(
                beans, builder -> builder.withViewPackages("io.faultline.ui").withUIFactory(BlankWindow::new));
    }

    @AfterEach
    final void closeBrowsers() {
        browsers.forEach(SimulatedBrowser::lockForClosing);
        application.close();
    }

    /// Returns a browser without cookies.
    protected final SimulatedBrowser newBrowser() {
        browsers.add(new SimulatedBrowser(application, beans.getBean(Door.class).rememberedVisitors()));
        return browsers.getLast();
    }

    /// Returns the browser of a new learner in the class of this test, on the start page.
    protected final SimulatedBrowser newLearner(String name) {
        return newBrowser()
                .open("/join?code=" + classCode())
                .fill("Your name", name)
                .press("Join")
                .press("I have written it down");
    }

    /// Returns the code of a class that was created for this test.
    protected final String classCode() {
        return courseClass.code().printed();
    }

    protected final ClassId classId() {
        return courseClass.id();
    }

    /// An exam in any class withholds its lab from all guests and visitors, until that class is archived.
    private static void archiveEarlierClasses(ApplicationContext beans) {
        beans.getBean(JdbcClient.class).sql("""
                        update course_class set archived_at = current_timestamp,
                            closed_at = coalesce(closed_at, current_timestamp)
                        where archived_at is null and id in (select class_id from assignment)""").update();
    }

    private static CourseClass createClass(ApplicationContext beans) {
        return asInstructor(beans, () -> {
            var courses = beans.getBean(Courses.class);
            var result = courses.createClass(courses.courses().getFirst().id(), "Flow " + CLASSES.incrementAndGet());
            return ((ClassResult.Created) result).created();
        });
    }

    /// Calls services as the instructor of all test classes.
    protected static <T> T asInstructor(ApplicationContext beans, Supplier<T> call) {
        var instructor = new Person(beans.getBean(FirstInstructor.class).id(), "instructor", Role.INSTRUCTOR);
        SecurityContextHolderStrategy contexts = beans.getBean(SecurityContextHolderStrategy.class);
        contexts.setContext(new SecurityContextImpl(new TestingAuthenticationToken(instructor, "", "ROLE_INSTRUCTOR")));
        try {
            return call.get();
        } finally {
            contexts.clearContext();
        }
    }

    /// The library opens the start page in each new window, before the visitor can be signed in.
    private static final class BlankWindow extends MockedUI {
        private static final long serialVersionUID = 1L;

        private boolean created;

        @Override
        public void navigate(String location, QueryParameters parameters) {
            if (created) {
                super.navigate(location, parameters);
            }
            created = true;
        }
    }
}
