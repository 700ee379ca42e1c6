package io.faultline.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.SpringBrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.server.VaadinServletRequest;
import io.faultline.account.Accounts;
import io.faultline.account.EnrolResult;
import io.faultline.account.ExternalAccounts;
import io.faultline.account.FirstInstructor;
import io.faultline.account.person.NameScope;
import io.faultline.account.person.Person;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.store.CourseTables;
import io.faultline.ui.shell.MainLayout;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;

/// The sign-in, class choice and Account pages, without a browser.
@OidcServerTest
@ViewPackages(classes = MainLayout.class)
class OrganizationViewsTest extends SpringBrowserlessTest {

    @Autowired
    private OidcSettings settings;

    @Autowired
    private SkippingClock clock;

    @Autowired
    private ExternalAccounts external;

    @Autowired
    private Accounts accounts;

    @Autowired
    private OrganizationAccounts organization;

    @Autowired
    private CourseTables classes;

    @Autowired
    private FirstInstructor administrator;

    @AfterEach
    void signOut() {
        SecurityContextHolder.clearContext();
    }

    @Test
    void theSignInPageHasTheConfiguredButton() {
        UI.getCurrent().navigate("sign-in", QueryParameters.of("way", "password"));
        Anchor button = find(Anchor.class).withText("Sign in with Contoso").single();
        assertThat(button.getHref()).isEqualTo("/oidc/start");
        assertThat(button.isRouterIgnore()).isTrue();
    }

    @Test
    void aFailureIsExplained() {
        UI.getCurrent().navigate(OidcPaths.PAGE, QueryParameters.of(OidcPaths.FAILURE, "unavailable"));
        assertThat(heading()).isEqualTo("Organization sign-in is unavailable");
    }

    @Test
    void aPageThatWasLeftOpenEnrollsNobody() {
        VerifiedUser user = user("left-open");
        openAs(user);
        assertThat(heading()).isEqualTo("Join a class");
        join("ZZZ-ZZZ");
        assertThat(find(TextField.class).single().getErrorMessage()).startsWith("No class has this code.");
        clock.skip(SignInSession.TIME_TO_CHOOSE);
        join(firstClass().code().printed());
        assertThat(heading()).isEqualTo("The sign-in has expired");
        assertThat(external.findAll(user.identity())).isEmpty();
    }

    @Test
    void aUserWithSeveralAccountsChoosesOne() {
        VerifiedUser user = VerifiedUser.of(settings, Map.of("sub", "both", "name", "Bo", "roles", "Instructor"));
        organization.join(user, firstClass().code().printed(), "10.0.0.1");
        openAs(user);
        assertThat(heading()).isEqualTo("Choose a class");
        assertThat(sections())
                .containsExactly("Instructor account", firstClass().name());
    }

    @Test
    void anAccountWithoutAPasswordCanNeitherChangeOneNorUnlink() {
        actAs(external.create(user("no-password").identity(), NameScope.STAFF, "Noor")
                .person());
        UI.getCurrent().navigate("change-password");
        assertThat(heading()).isEqualTo("Account");
        assertThat(find(Anchor.class).withText("Change password").all()).isEmpty();
        assertThat(find(NativeButton.class).all())
                .extracting(NativeButton::getText)
                .contains("Switch or join")
                .doesNotContain("Unlink account", "Link account", "Remember me");
    }

    @Test
    void aLocalAccountCanBeUnlinked() {
        var enrolled = (EnrolResult.Enrolled) accounts.enrol(firstClass().scope(), "Local learner");
        Person learner = enrolled.admission().person();
        external.link(user("local").identity(), learner.id());
        actAs(learner);
        UI.getCurrent().navigate("account");
        test(find(NativeButton.class).withText("Unlink account").single()).click();
        assertThat(external.identitiesOf(learner.id())).isEmpty();
        assertThat(find(NativeButton.class).withText("Link account").all()).hasSize(1);
    }

    private VerifiedUser user(String subject) {
        return VerifiedUser.of(settings, Map.of("sub", subject, "name", "Ada"));
    }

    private void openAs(VerifiedUser user) {
        var intent = new SignInIntent.SignIn(Optional.empty(), Optional.empty());
        SignInSession.of(VaadinServletRequest.getCurrent())
                .hold(new SignInSession.Pending(user, intent, clock.instant()));
        UI.getCurrent().navigate(OidcPaths.PAGE);
    }

    private static void actAs(Person person) {
        SecurityContextHolder.getContext()
                .setAuthentication(new TestingAuthenticationToken(person, "", "ROLE_" + person.role()));
    }

    private void join(String code) {
        find(TextField.class).single().setValue(code);
        test(find(NativeButton.class).withText("Join").single()).click();
    }

    private String heading() {
        return find(H1.class).single().getText();
    }

    private List<String> sections() {
        return find(H2.class).all().stream().map(H2::getText).toList();
    }

    private CourseClass firstClass() {
        return classes.classesTaughtBy(administrator.id()).getFirst();
    }
}
