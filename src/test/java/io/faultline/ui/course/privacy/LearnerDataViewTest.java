package io.faultline.ui.course.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.SpringBrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.H4;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.Application;
import io.faultline.account.FirstInstructor;
import io.faultline.account.person.Person;
import io.faultline.account.person.Role;
import io.faultline.course.administration.AuditTrail;
import io.faultline.course.administration.Courses;
import io.faultline.course.administration.Undo;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.enrollment.Rosters;
import io.faultline.course.roster.RosterChoices;
import io.faultline.privacy.ClassDeletion;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.DeskLayout;
import io.faultline.ui.course.UndoNotice;
import io.faultline.ui.shell.MainLayout;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.authority.SimpleGrantedAuthority;
import org.springframework.security.core.context.SecurityContextHolder;

/// Has the annotations of `DeskViewsTest`, so that both share one application context.
@SpringBootTest(
        classes = Application.class,
        properties = {"vaadin.productionMode=true", "spring.datasource.url=jdbc:h2:mem:desk-views;DB_CLOSE_DELAY=-1"})
@ViewPackages(classes = {DeskLayout.class, MainLayout.class})
@Tag("long")
@Tag("essential")
class LearnerDataViewTest extends SpringBrowserlessTest {

    @Autowired
    private FirstInstructor instructor;

    @Autowired
    private Courses courses;

    @Autowired
    private Rosters rosters;

    @Autowired
    private ClassDeletion deletion;

    @Autowired
    private AuditTrail trail;

    @Autowired
    private Undo undo;

    @Autowired
    private JdbcClient sql;

    @BeforeEach
    void signIn() {
        var person = new Person(instructor.id(), "instructor", Role.INSTRUCTOR);
        SecurityContextHolder.getContext()
                .setAuthentication(new UsernamePasswordAuthenticationToken(
                        person, "", List.of(new SimpleGrantedAuthority("ROLE_INSTRUCTOR"))));
    }

    @AfterEach
    void signOut() {
        SecurityContextHolder.clearContext();
    }

    @Test
    void aLearnerIsExportedDeletedRestoredAndDeletedPermanently() {
        CourseClass courseClass = createClass("Learner data");
        rosters.apply(rosters.preview(courseClass.id(), "Ada Byron"), RosterChoices.NONE);
        long learner = courses.roster(courseClass.id()).getFirst().person().id().value();
        Desk.go(Desk.path(courseClass, "learner", learner));

        click("Export data");
        assertThat(find(Anchor.class).all()).anyMatch(link -> link.getText().startsWith("Download learner-" + learner));
        click("Delete learner…");
        assertThat(paragraphs()).anyMatch(text -> text.contains("0 attempts") && text.endsWith(UndoNotice.HINT));
        click("Delete learner");
        assertThat(find(H4.class).all()).extracting(H4::getText).contains("Deletion scheduled");
        click("Undo deletion");
        assertThat(courses.roster(courseClass.id())).hasSize(1);

        List.of("Delete learner…", "Delete learner", "Delete permanently now…", "Delete permanently")
                .forEach(this::click);
        assertThat(UI.getCurrent().getActiveViewLocation().getPath()).endsWith("/roster");
        Desk.go(Desk.path(courseClass, "audit"));
        assertThat(paragraphs())
                .contains("Deleted or merged learner " + learner, "instructor enrolled a learner (details deleted)")
                .anyMatch(text -> text.startsWith("instructor deleted a learner's data: 1 entry redacted."))
                .noneMatch(text -> text.contains("Byron"));
    }

    @Test
    void theButtonDeletesOnlyAnArchivedClass() {
        CourseClass open = createClass("Class deletion");
        var refused = new DeleteClassButton(deletion, trail, undo, open);
        UI.getCurrent().add(refused);
        assertThat(find(NativeButton.class).withText("Delete class…").single().isEnabled())
                .isFalse();
        refused.removeFromParent();
        sql.sql("update course_class set archived_at = created_at where id = ?")
                .param(open.id().value())
                .update();
        UI.getCurrent()
                .add(new DeleteClassButton(
                        deletion, trail, undo, courses.access(open.id()).courseClass()));

        click("Delete class…");
        assertThat(paragraphs()).anyMatch(text -> text.startsWith("This deletes 0 assignments and 0 learners"));
        click("Delete class");
        assertThat(courses.classes()).noneMatch(one -> one.id().equals(open.id()));
        click("Undo");
        assertThat(courses.classes()).extracting(CourseClass::name).contains("Class deletion");
    }

    private CourseClass createClass(String name) {
        courses.createClass(courses.courses().getFirst().id(), name);
        return courses.classes().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private void click(String label) {
        test(find(NativeButton.class).withText(label).single()).click();
        roundTrip();
    }

    private List<String> paragraphs() {
        roundTrip();
        return find(Paragraph.class).all().stream().map(Paragraph::getText).toList();
    }
}
