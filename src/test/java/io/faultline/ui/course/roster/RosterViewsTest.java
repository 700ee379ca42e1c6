package io.faultline.ui.course.roster;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.SpringBrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.checkbox.Checkbox;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.textfield.TextArea;
import com.vaadin.flow.router.Location;
import io.faultline.Application;
import io.faultline.account.FirstInstructor;
import io.faultline.account.person.Person;
import io.faultline.account.person.Role;
import io.faultline.course.administration.Courses;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.enrollment.RosterMembers;
import io.faultline.course.enrollment.Rosters;
import io.faultline.course.membership.LearnerStatus;
import io.faultline.course.roster.RosterResult;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.DeskLayout;
import io.faultline.ui.course.Told;
import io.faultline.ui.shell.MainLayout;
import io.faultline.ui.shell.signin.JoinView;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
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

/// The roster pages without a browser.
@SpringBootTest(
        classes = Application.class,
        properties = {"vaadin.productionMode=true", "spring.datasource.url=jdbc:h2:mem:desk-views;DB_CLOSE_DELAY=-1"})
@ViewPackages(classes = {DeskLayout.class, MainLayout.class})
@Tag("long")
@Tag("essential")
class RosterViewsTest extends SpringBrowserlessTest {

    @Autowired
    private FirstInstructor instructor;

    @Autowired
    private Courses courses;

    @Autowired
    private Rosters rosters;

    @Autowired
    private RosterMembers members;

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
    void aRefusedFileClearsThePreviewAndAGoodListClearsTheError() {
        go(Desk.path(newClass("Roster files"), "roster", "list"));
        ListForm form = find(ListForm.class).single();
        form.load("Ada\nBo".getBytes(StandardCharsets.UTF_8));
        assertThat(find(PreviewPane.class).all()).hasSize(1);

        form.load(HexFormat.of().parseHex("504b030400"));
        assertThat(find(PreviewPane.class).all()).isEmpty();
        assertThat(find(Told.class).all()).hasSize(1);

        find(TextArea.class).single().setValue("Cy");
        assertThat(find(PreviewPane.class).all()).hasSize(1);
        assertThat(find(Told.class).all()).isEmpty();
    }

    @Test
    void anAssistantAndAnArchivedClassGetNoControls() {
        CourseClass one = newClass("Roster roles");
        rosters.add(one.id(), "Ada", "", "");
        go(Desk.path(one, "roster"));
        assertThat(controls())
                .containsExactly("Export xlsx", "Import roster…", "Add learner…", "Issue new codes…", "actions");

        update("update course_class set archived_at = created_at, closed_at = created_at where id = ?", one);
        assertThat(controls()).containsExactly("Export xlsx");

        update("update course_class set archived_at = null, closed_at = null where id = ?", one);
        update("update class_staff set role = 'ASSISTANT' where class_id = ?", one);
        assertThat(controls()).isEmpty();
        assertThat(find(Checkbox.class).single().isReadOnly()).isTrue();
    }

    @Test
    void neitherTheLinkNorThePhrasePageUsesUpTheCode() {
        CourseClass one = newClass("Roster links");
        var added = (RosterResult.Applied) rosters.add(one.id(), "Ada", "", "");
        SecurityContextHolder.clearContext();
        go(JoinView.firstSignInPath(added.enrolled().getFirst().code()));
        assertThat(status(one)).isEqualTo(LearnerStatus.NOT_SIGNED_IN);

        test(find(NativeButton.class).withText("Continue").single()).click();

        assertThat(find(Paragraph.class).all())
                .anyMatch(text ->
                        text.getText().contains(one.code().printed() + " and these four words to sign in as Ada"));
        assertThat(status(one)).isEqualTo(LearnerStatus.NOT_SIGNED_IN);
    }

    private LearnerStatus status(CourseClass one) {
        signIn();
        LearnerStatus status = members.list(one.id()).getFirst().status();
        signOut();
        return status;
    }

    private List<String> controls() {
        RosterView view = find(RosterView.class).single();
        var controls = new ArrayList<String>();
        find(Anchor.class).from(view).all().forEach(link -> controls.add(link.getText()));
        find(NativeButton.class).from(view).all().forEach(button -> controls.add(button.getText()));
        if (find(RosterGrid.class).single().getColumnByKey("actions") != null) {
            controls.add("actions");
        }
        return controls;
    }

    private void update(String statement, CourseClass one) {
        sql.sql(statement).param(one.id().value()).update();
        Desk.again();
        roundTrip();
    }

    private CourseClass newClass(String name) {
        courses.createClass(courses.courses().getFirst().id(), name);
        return courses.classes().getLast();
    }

    private void go(String path) {
        var location = new Location(path.substring(1));
        UI.getCurrent().navigate(location.getPath(), location.getQueryParameters());
        roundTrip();
    }
}
