package io.faultline.ui.lti;

import io.faultline.account.Admission;
import io.faultline.account.CurrentPerson;
import io.faultline.account.Door;
import io.faultline.account.person.Person;
import io.faultline.account.person.Role;
import io.faultline.course.classes.ClassId;
import io.faultline.lti.CourseLinking;
import io.faultline.lti.LaunchAdmission;
import io.faultline.lti.LaunchState;
import io.faultline.lti.LtiException;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.mine.MyAssignmentView;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.jsoup.nodes.Element;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;

/// Completes a verified launch in the browser that started it: links the course if necessary, and signs the user
/// in.
@Controller
class EntryController {

    /// Outside `/lti`, so that it leads through the sign-in page and back.
    private static final String AFTER_SIGN_IN = "/" + Desk.TEACH + "/link-course/";

    private static final int MAX_CLASS_NAME_LENGTH = 60;

    private final LaunchAdmission admissions;
    private final CourseLinking linking;
    private final Door door;
    private final CurrentPerson current;

    EntryController(LaunchAdmission admissions, CourseLinking linking, Door door, CurrentPerson current) {
        this.admissions = admissions;
        this.linking = linking;
        this.door = door;
        this.current = current;
    }

    @GetMapping(LtiRequests.CONTINUE)
    void enter(HttpServletRequest request, HttpServletResponse response) throws IOException {
        LaunchState state = LtiRequests.state(request);
        Optional<LaunchAdmission.Entry> admitted = admissions.enter(ticket(request));
        if (admitted.isEmpty()) {
            setUpPage(request, "").send(response);
            return;
        }
        LaunchAdmission.Entry entry = admitted.get();
        LtiRequests.clearSecret(response, state);
        signIn(entry.admission(), request, response);
        boolean staff = entry.admission().person().isInstructor();
        if (entry.notice().isPresent()) {
            var page = new PlainPage("This activity is not available")
                    .paragraph(entry.notice().get());
            page.link(staff ? "Go to your classes" : "Go to your assignments", staff ? "/" + Desk.TEACH : "/");
            page.send(response);
        } else if (staff) {
            LtiRequests.redirect(
                    response,
                    entry.assignment()
                            .map(id -> Desk.path(entry.courseClass(), "assignments", id))
                            .orElse(Desk.path(entry.courseClass(), ClassPlatformView.PAGE)));
        } else {
            LtiRequests.redirect(
                    response, entry.assignment().map(MyAssignmentView::path).orElse("/"));
        }
    }

    @PostMapping(LtiRequests.CREATE_CLASS)
    void createClass(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String ticket = ticket(request);
        signIn(linking.admitCreator(ticket), request, response);
        link(request, response, () -> linking.createClass(ticket, LtiRequests.parameter(request, "name")));
    }

    @PostMapping(LtiRequests.LINK_CLASS)
    void linkClass(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String ticket = ticket(request);
        link(request, response, () -> {
            long id = LtiRequests.ids(request, "class").stream()
                    .findFirst()
                    .orElseThrow(() -> new LtiException("Select a class."));
            linking.linkClass(ticket, instructor(request), new ClassId(id));
        });
    }

    @PostMapping(LtiRequests.SIGN_IN)
    void signInLocally(HttpServletRequest request, HttpServletResponse response) {
        ticket(request);
        if (current.get().isPresent()) {
            door.forgetComputer(request, response);
            endSession(request);
        }
        LtiRequests.redirect(
                response, AFTER_SIGN_IN + LtiRequests.state(request).value());
    }

    @GetMapping(AFTER_SIGN_IN + "{state}")
    void afterSignIn(@PathVariable("state") String state, HttpServletResponse response) {
        LtiRequests.continueLaunch(response, new LaunchState(state));
    }

    private void link(HttpServletRequest request, HttpServletResponse response, Runnable link) throws IOException {
        try {
            link.run();
            LtiRequests.continueLaunch(response, LtiRequests.state(request));
        } catch (LtiException refused) {
            response.setStatus(HttpServletResponse.SC_BAD_REQUEST);
            setUpPage(request, refused.getMessage()).send(response);
        }
    }

    /// Keeps the session if it is this person's already, so that their open labs stay connected.
    private void signIn(Admission admission, HttpServletRequest request, HttpServletResponse response) {
        if (!current.get().equals(Optional.of(admission.person()))) {
            endSession(request);
            door.enter(admission, request, response);
        }
    }

    private static void endSession(HttpServletRequest request) {
        Optional.ofNullable(request.getSession(false)).ifPresent(HttpSession::invalidate);
    }

    /// The state in a form also guards against forgery, because no other site knows it.
    private static String ticket(HttpServletRequest request) {
        String secret = LtiRequests.secret(request, LtiRequests.state(request));
        if (secret.isEmpty()) {
            throw new LtiException(
                    "This launch has expired, has already been used, or was started in another browser.");
        }
        return secret;
    }

    private Optional<Person> instructor(HttpServletRequest request) {
        return current.get().filter(_ -> request.isUserInRole(Role.INSTRUCTORS));
    }

    private PlainPage setUpPage(HttpServletRequest request, String error) {
        String state = LtiRequests.state(request).value();
        Optional<Person> signedIn = instructor(request);
        CourseLinking.Choices choices = linking.choices(ticket(request), signedIn);
        var page = new PlainPage("Link this course to a class")
                .paragraph("You opened Faultline from the course “" + choices.courseTitle() + "” in "
                        + choices.platformName()
                        + (choices.userName().isEmpty() ? "" : " as " + choices.userName())
                        + ". Its learners and instructors will join the class that you choose,"
                        + " and the released grades of"
                        + " the class will be sent to the course.");
        if (!error.isEmpty()) {
            page.error(error);
        }
        Element create = page.heading("New class").form(LtiRequests.CREATE_CLASS, "state", state);
        String name = Objects.requireNonNullElse(request.getParameter("name"), choices.courseTitle());
        create.appendElement("label")
                .addClass("lti-field")
                .text("Class name")
                .appendElement("input")
                .attr("name", "name")
                .attr("required", true)
                .attr("maxlength", Integer.toString(MAX_CLASS_NAME_LENGTH))
                .attr("value", name.substring(0, Math.min(name.length(), MAX_CLASS_NAME_LENGTH)));
        PlainPage.button(create, "Create class").addClass("primary");
        addExistingClasses(page.heading("Existing class"), choices, signedIn, state);
        return page;
    }

    private static void addExistingClasses(
            PlainPage page, CourseLinking.Choices choices, Optional<Person> signedIn, String state) {
        page.paragraph(signedIn.map(person -> "You are signed in to Faultline as " + person.name() + ".")
                .orElse("To link a class of another Faultline account, sign in as its owner."));
        if (!choices.linkable().isEmpty()) {
            Element form = page.form(LtiRequests.LINK_CLASS, "state", state);
            Element options = form.appendElement("fieldset");
            options.appendElement("legend").text("Classes that you own");
            choices.linkable()
                    .forEach(owned -> PlainPage.option(
                            options, "radio", "class", owned.id().value(), owned.name()));
            if (!choices.hasAccount()) {
                form.appendElement("p")
                        .text("After linking, your account in " + choices.platformName()
                                + " signs you in to this Faultline account without a password.");
            }
            PlainPage.button(form, "Link class");
        } else if (signedIn.isPresent()) {
            page.paragraph("This account owns no class that can be linked.");
        }
        PlainPage.button(
                page.form(LtiRequests.SIGN_IN, "state", state),
                signedIn.isPresent() ? "Use another account" : "Sign in to Faultline");
    }
}
