package io.faultline.ui.course;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.SpringBrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.HasElement;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.RouteBaseData;
import com.vaadin.flow.router.RouteConfiguration;
import com.vaadin.flow.router.RouteData;
import io.faultline.Application;
import io.faultline.account.FirstInstructor;
import io.faultline.account.GuestAccounts;
import io.faultline.account.person.ExternalIdentity;
import io.faultline.account.person.Person;
import io.faultline.account.person.Role;
import io.faultline.authoring.LabDrafts;
import io.faultline.authoring.SolutionRecordings;
import io.faultline.blueprint.edit.EnvironmentDocument;
import io.faultline.course.Assignments;
import io.faultline.course.access.ExternalEnrollment;
import io.faultline.course.administration.Courses;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.AssignmentResult;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.SeedKind;
import io.faultline.course.assignments.StartResult;
import io.faultline.course.classes.ClassResult;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.JoinResult;
import io.faultline.course.classes.StaffRole;
import io.faultline.course.enrollment.Joining;
import io.faultline.course.staff.InvitationResult;
import io.faultline.course.staff.StaffInvitations;
import io.faultline.lab.Mode;
import io.faultline.planning.workshop.Facilitation;
import io.faultline.workbench.SavedEnvironments;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.Task;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;

/// Opens every route as every kind of visitor, and compares who gets the page with `routes.txt`.
@SpringBootTest(
        classes = Application.class,
        properties = {"vaadin.productionMode=true", "spring.datasource.url=jdbc:h2:mem:desk-views;DB_CLOSE_DELAY=-1"})
@ViewPackages(packages = "io.faultline.ui")
@Tag("long")
class RouteRolesTest extends SpringBrowserlessTest {

    private static final Pattern PARAMETER = Pattern.compile(":(\\w+)\\??(\\(.*?\\))?(?=/|$)");

    private static final Map<String, String> QUERIES =
            Map.of("sign-in", "way=password", "advisor/record", "case=no-san");

    /// The headings of the pages that refuse a visitor themselves.
    private static final Pattern REFUSAL = Pattern.compile(
            "Attempt not found|Environment not found|You do not have access to this workshop|Only the administrator of|Only instructors can write labs");

    @Autowired
    private ApplicationContext beans;

    private final Map<Character, Optional<Person>> visitors = new LinkedHashMap<>();
    private final Map<String, String> parameters = new HashMap<>();

    @AfterEach
    void signOut() {
        SecurityContextHolder.clearContext();
    }

    @Test
    void everyRouteOpensForExactlyTheVisitorsInTheTable() throws IOException {
        createClass();
        var actual = new TreeMap<String, String>();
        var routes = new ArrayList<RouteBaseData<?>>();
        for (RouteData route : RouteConfiguration.forApplicationScope().getAvailableRoutes()) {
            routes.add(route);
            routes.addAll(route.getRouteAliases());
        }
        for (RouteBaseData<?> route : routes) {
            String template = PARAMETER.matcher(route.getTemplate()).replaceAll(":$1");
            var marks = new StringBuilder();
            visitors.forEach((letter, visitor) -> marks.append(opens(route, visitor) ? letter : '-'));
            actual.put("/" + template, marks.toString());
        }

        assertThat(actual.entrySet().stream().map(row -> row.getValue() + " " + row.getKey()))
                .containsExactlyElementsOf(Files.readAllLines(Path.of("src/test/resources/routes.txt")).stream()
                        .filter(line -> !line.startsWith("#"))
                        .toList());
    }

    private boolean opens(RouteBaseData<?> route, Optional<Person> visitor) {
        actAs(visitor);
        String path = PARAMETER
                .matcher(route.getTemplate())
                .replaceAll(found -> parameters.getOrDefault(found.group(1), ""))
                .replaceAll("/+$", "");
        UI ui = UI.getCurrent();
        ui.navigate("no-such-page");
        ui.navigate(path, QueryParameters.fromString(QUERIES.getOrDefault(path, "")));
        HasElement shown = ui.getInternals().getActiveRouterTargetsChain().getFirst();
        assertThat(shown.getClass().getSimpleName())
                .as("%s for %s", path, visitor)
                .isNotEqualTo("FaultView");
        return route.getNavigationTarget().isInstance(shown)
                && !REFUSAL.matcher(shown.getElement().getTextRecursively()).find();
    }

    /// Creates a class with its staff, an exam that a learner has submitted, and a workshop of that learner.
    private void createClass() {
        var administrator = new Person(beans.getBean(FirstInstructor.class).id(), "instructor", Role.INSTRUCTOR);
        var external = beans.getBean(ExternalEnrollment.class);
        Function<String, Person> instructor = name -> external.admitInstructor(
                        new ExternalIdentity("https://routes.example", name), name, !name.equals("Route assistant"))
                .person();
        Person owner = instructor.apply("Route owner");
        actAs(Optional.of(owner));
        var courses = beans.getBean(Courses.class);
        var courseClass = ((ClassResult.Created)
                        courses.createClass(courses.courses().getFirst().id(), "Routes"))
                .created();
        Person coInstructor = instructor.apply("Route instructor");
        Person assistant = instructor.apply("Route assistant");
        external.addStaff(courseClass, coInstructor, StaffRole.INSTRUCTOR);
        external.addStaff(courseClass, assistant, StaffRole.ASSISTANT);
        var assignments = beans.getBean(Assignments.class);
        var plan = new AssignmentPlan(
                "one-host-too-many",
                "",
                Mode.EXAM,
                Dates.from(Instant.EPOCH),
                new AttemptRule(1, List.of(1.0)),
                new LateRule.NotAccepted(),
                SeedKind.PER_LEARNER,
                BigDecimal.ONE);
        var assignment = ((AssignmentResult.Done) assignments.create(courseClass.id(), plan)).assignment();
        var invitation = (InvitationResult.Created)
                beans.getBean(StaffInvitations.class).invite(courseClass.id(), StaffRole.ASSISTANT, "Cy");
        parameters.put("lab", beans.getBean(LabDrafts.class).copy("one-host-too-many", "Routes"));
        var sandbox = beans.getBean(Workbench.class).open(new Task.FreeBench("two-nodes-san"));
        var recording = beans.getBean(SolutionRecordings.class).start(sandbox).join();
        parameters.put("recording", String.valueOf(recording.id()));
        Person learner = join(courseClass, "Ada");
        Person classmate = join(courseClass, "Bo");
        actAs(Optional.of(learner));
        var attempt = ((StartResult.At) assignments.start(assignment.id())).attempt();
        beans.getBean(Workbench.class).enter(attempt).handIn().join();

        parameters.put("class", String.valueOf(courseClass.id().value()));
        parameters.put("assignment", String.valueOf(assignment.id().value()));
        parameters.put("attempt", String.valueOf(attempt.value()));
        parameters.put("person", String.valueOf(learner.id().value()));
        parameters.put("secret", invitation.secret());
        parameters.put(
                "workshop",
                String.valueOf(
                        beans.getBean(Facilitation.class).create("Routes").value()));
        parameters.put(
                "environment",
                String.valueOf(beans.getBean(SavedEnvironments.class).create(EnvironmentDocument.empty())));
        parameters.put("version", "1");
        parameters.put("id", "one-host-too-many");
        parameters.put("check", "defend");
        visitors.put('N', Optional.empty());
        visitors.put(
                'G', Optional.of(beans.getBean(GuestAccounts.class).create().person()));
        visitors.put('C', Optional.of(classmate));
        visitors.put('L', Optional.of(learner));
        visitors.put('A', Optional.of(assistant));
        visitors.put('I', Optional.of(coInstructor));
        visitors.put('O', Optional.of(owner));
        visitors.put('S', Optional.of(administrator));
    }

    private Person join(CourseClass courseClass, String name) {
        var result = beans.getBean(Joining.class).join(courseClass.code().printed(), name, "10.0.0.1");
        return ((JoinResult.Joined) result).admission().person();
    }

    private static void actAs(Optional<Person> visitor) {
        SecurityContextHolder.getContext()
                .setAuthentication(visitor.<Authentication>map(person -> new UsernamePasswordAuthenticationToken(
                                person,
                                "",
                                AuthorityUtils.createAuthorityList(
                                        person.isInstructor() ? "ROLE_INSTRUCTOR" : "ROLE_LEARNER")))
                        .orElseGet(() -> new AnonymousAuthenticationToken(
                                "key", "anonymous", AuthorityUtils.createAuthorityList("ROLE_ANONYMOUS"))));
    }
}
