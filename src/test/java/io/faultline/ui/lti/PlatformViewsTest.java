package io.faultline.ui.lti;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jwt.JWTClaimsSet;
import com.vaadin.browserless.SpringBrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.Application;
import io.faultline.account.FirstInstructor;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.Role;
import io.faultline.course.Assignments;
import io.faultline.course.Awards;
import io.faultline.course.Gradebook;
import io.faultline.course.administration.Courses;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.classes.ClassResult;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.marks.OverrideGiven;
import io.faultline.lti.CourseLinking;
import io.faultline.lti.Launches;
import io.faultline.lti.LtiTestActions;
import io.faultline.lti.PlatformSettings;
import io.faultline.lti.ToolKeys;
import io.faultline.testing.TestLtiPlatform;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.DeskLayout;
import io.faultline.ui.shell.MainLayout;
import java.math.BigDecimal;
import java.net.URI;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.authority.SimpleGrantedAuthority;
import org.springframework.security.core.context.SecurityContextHolder;

/// Registration and the page of a linked class, without a browser.
@SpringBootTest(
        classes = Application.class,
        properties = {"vaadin.productionMode=true", "spring.datasource.url=jdbc:h2:mem:desk-views;DB_CLOSE_DELAY=-1"})
@ViewPackages(classes = {DeskLayout.class, MainLayout.class, PlatformsView.class})
@Tag("long")
class PlatformViewsTest extends SpringBrowserlessTest {

    @Autowired
    private ApplicationContext beans;

    @BeforeEach
    void signIn() {
        SecurityContextHolder.getContext()
                .setAuthentication(new UsernamePasswordAuthenticationToken(
                        administrator(), "", List.of(new SimpleGrantedAuthority("ROLE_INSTRUCTOR"))));
    }

    @AfterEach
    void signOut() {
        SecurityContextHolder.clearContext();
    }

    @Test
    void aPlatformIsRegisteredAndItsRosterSynchronized() {
        try (var platform = new TestLtiPlatform(
                "https://faultline.example", InstantSource.system(), beans.getBean(ToolKeys.class)::publicKeySet)) {
            platform.addUser("2", "Ines", TestLtiPlatform.INSTRUCTOR);
            platform.addUser("3", "Ada", TestLtiPlatform.LEARNER);
            platform.services().setTokenAudience("https://api.example/token");
            register(platform.settings());
            Courses courses = beans.getBean(Courses.class);
            CourseClass created = ((ClassResult.Created)
                            courses.createClass(courses.courses().getFirst().id(), "Platform"))
                    .created();
            link(platform, created);
            UI.getCurrent().navigate(Desk.path(created, ClassPlatformView.PAGE).substring(1));

            platform.setDown(true);
            click("Synchronize roster…");
            assertThat(paragraphs()).anyMatch(text -> text.contains("could not be reached"));
            platform.setDown(false);
            click("Synchronize roster…");
            assertThat(paragraphs()).contains("1 new, 0 unchanged, 0 inactive or missing in the platform.");
            click("Apply");
            assertThat(paragraphs())
                    .anyMatch(text -> text.startsWith("1 learner from the platform. Last synchronized"));

            releaseGrade(created);
            assertThat(platform.services().score("3", "Homework"))
                    .hasValueSatisfying(points -> assertThat(points).isEqualByComparingTo("1"));
            click("Refresh");
            assertThat(find(NativeTableCell.class).all())
                    .extracting(NativeTableCell::getText)
                    .contains("Homework", "Sent");

            assertThat(paragraphs()).anyMatch(text -> text.startsWith("Each grade column has a maximum"));
            JdbcClient sql = beans.getBean(JdbcClient.class);
            sql.sql("update lti_course set weighted = false").update();
            Desk.again();
            click("Switch to the class’s total…");
            assertThat(sql.sql("select weighted from lti_course")
                            .query(Boolean.class)
                            .single())
                    .isFalse();
            click("Switch");
            assertThat(paragraphs()).anyMatch(text -> text.startsWith("Each grade column has a maximum"));

            click("Unlink…");
            click("Unlink");
            assertThat(paragraphs()).anyMatch(text -> text.startsWith("This class is not linked"));
        }
    }

    private void register(PlatformSettings settings) {
        UI.getCurrent().navigate(PlatformsView.ROUTE);
        click("Register platform…");
        field("Name").setValue(settings.name());
        field("Issuer").setValue(settings.issuer());
        field("Client ID").setValue(settings.clientId());
        field("Deployment IDs").setValue("9, " + TestLtiPlatform.DEPLOYMENT_ID);
        field("Key set URL").setValue(settings.keySetUrl());
        field("Authorization URL").setValue(settings.authorizationUrl());
        click("Register");
        assertThat(find(TextField.class).all()).filteredOn(TextField::isInvalid).containsExactly(field("Token URL"));
        field("Token URL").setValue(settings.tokenUrl());
        TextField audience = field("Token audience (optional)");
        audience.setValue("two words");
        click("Register");
        assertThat(find(TextField.class).all()).filteredOn(TextField::isInvalid).containsExactly(audience);
        audience.setValue("https://api.example/token");
        click("Register");
        assertThat(paragraphs()).contains(settings.issuer() + " · Client ID faultline-client · 0 linked classes");
    }

    private void link(TestLtiPlatform platform, CourseClass target) {
        Launches launches = beans.getBean(Launches.class);
        Launches.Login login = launches.login(platform.loginParameters("2", TestLtiPlatform.PLAIN_LAUNCH), "");
        String nonce = TestLtiPlatform.parameters(
                        URI.create(login.authorizationUrl()).getRawQuery())
                .getOrDefault("nonce", "");
        JWTClaimsSet claims =
                platform.claims("2", TestLtiPlatform.PLAIN_LAUNCH, nonce).build();
        String ticket = launches.accept(login.state(), login.secret(), TestLtiPlatform.sign(claims), false)
                .ticket();
        beans.getBean(CourseLinking.class).linkClass(ticket, Optional.of(administrator()), target.id());
    }

    /// Sends it as the background job does, with method security in force and nobody signed in.
    private void releaseGrade(CourseClass courseClass) {
        AssignmentId id = LtiTestActions.assignHomework(beans.getBean(Assignments.class), courseClass.id())
                .id();
        PersonId learner = beans.getBean(Courses.class)
                .roster(courseClass.id())
                .getFirst()
                .person()
                .id();
        beans.getBean(Awards.class).give(id, learner, OverrideGiven.total(BigDecimal.ONE, "Oral exam", 0));
        beans.getBean(Gradebook.class).release(id);
        CompletableFuture.runAsync(() -> LtiTestActions.sendGrades(beans), Thread::startVirtualThread)
                .join();
    }

    private Person administrator() {
        return new Person(beans.getBean(FirstInstructor.class).id(), "instructor", Role.INSTRUCTOR);
    }

    private void click(String text) {
        test(find(NativeButton.class).withText(text).single()).click();
        roundTrip();
    }

    private TextField field(String label) {
        return find(TextField.class)
                .withCondition(field -> label.equals(field.getLabel()))
                .single();
    }

    private List<String> paragraphs() {
        return find(Paragraph.class).all().stream().map(Paragraph::getText).toList();
    }
}
