package io.faultline.ui.flows;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.Component;
import io.faultline.account.InstructorFixture;
import io.faultline.course.Gradebook;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.StaffRole;
import io.faultline.course.store.AssignmentTables;
import io.faultline.course.store.StaffTable;
import io.faultline.lab.course.CourseUnit;
import io.faultline.testing.Screens;
import io.faultline.ui.field.MomentField;
import io.faultline.workbench.library.Labs;
import java.time.LocalDateTime;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;

/// An instructor assigns the course, a learner finds it, and the instructor releases it.
@NullMarked
class AssignCourseFlowTest extends AbstractBrowserlessFlow {

    private static final AtomicInteger INSTRUCTORS = new AtomicInteger();

    private final ApplicationContext beans;
    private final List<String> course;
    private final List<String> withExam;
    private int clicks;

    @Autowired
    AssignCourseFlowTest(ApplicationContext beans) {
        super(beans);
        this.beans = beans;
        course = beans.getBean(Labs.class).course().units().stream()
                .flatMap(unit -> Stream.concat(unit.lab().stream(), unit.incidentId().stream()))
                .toList();
        withExam = Stream.concat(course.stream(), Stream.of("")).toList(); // The final exam has no lab of its own.
    }

    @Test
    void anInstructorAssignsTheCourseInFourClicksFromTheStartPage() {
        SimulatedBrowser instructor = newInstructor().open("/");

        followLink(instructor, "Teach");
        followLink(instructor, "Assignments");
        followLink(instructor, "Assign the course…");
        assertThat(instructor.texts(".schedule-table tbody tr").getFirst()).contains("Unit 2 lab", "Unit 2 incident");
        assertThat(stored()).isEmpty();
        instructor.press(createButton());
        clicks++;

        assertThat(clicks).isEqualTo(4);
        assertThat(stored()).extracting(one -> one.lab().id()).isEqualTo(withExam);
        assertThat(instructor.texts(".given-card h4").getFirst()).startsWith("Unit 2 lab");
        assertThat(instructor.texts(".given-card .tag"))
                .filteredOn(tag -> !tag.startsWith("weight"))
                .containsOnly("Guided", "Unaided", "practice", "Exam");
        assertThat(instructor.texts(".given-card h4")).contains("Unit 3 incident: Differences between hosts");
    }

    @Test
    void anErrorDisappearsWhenTheInputChanges() {
        SimulatedBrowser instructor = newInstructor().open(teach("assignments/new?course"));

        instructor.fill("Interval", "9999").press(createButton());
        assertThat(instructor.text()).contains("No assignment was created.");
        assertThat(instructor.fill("Interval", "7").text()).doesNotContain("No assignment was created.");

        instructor.open(teach("assignments/new")).fill("Title", "x".repeat(300)).press("Create assignment");
        assertThat(instructor.text()).contains("The assignment was not created.");
        assertThat(instructor.fill("Title", "Week 1").text()).doesNotContain("The assignment was not created.");
    }

    @Test
    void anIncidentSubmittedBeforeItsLabIsNotDoneAndTheLabComesNext() {
        SimulatedBrowser instructor = assignCourse();
        SimulatedBrowser learner = newLearner("Pat");
        assertThat(learner.attributes(".start .primary", "href")).containsExactly("/?intro");
        assertThat(learner.texts(".start .primary")).hasSize(1);

        learner.press("Start: Unit 2 incident: Live migration");
        learner.await(() -> assertThat(learner.texts("command-line")).isNotEmpty());
        learner.press("Show solution").press("Give up and show solution");
        learner.await(
                () -> assertThat(learner.text()).contains("Released grade: 0 of 100 points.", "Grade calculation"));

        assertThat(learner.open("/").texts(".course-header span")).contains("Unit 2: Live migration");
        assertThat(learner.attributes(".start .primary", "aria-label"))
                .singleElement()
                .asString()
                .startsWith("Start: Unit 2 lab");
        assertThat(learner.texts(".your-assignments ul").getFirst()).contains("Not done");
        assertThat(instructor.open(teach("results")).texts(".outcome-name")).containsExactly("Live migration");
    }

    @Test
    void movingTheFinalExamBeforeTheDueDateOfPracticeIncidentsGivesAWarning() {
        SimulatedBrowser instructor = assignCourse();
        Assignment exam = stored().getLast();
        instructor.open(teach("assignments/" + exam.id().value()));
        followLink(instructor, "Assignment settings");
        assertThat(instructor.text()).doesNotContain("before the due date of", "can still work on it there");

        instructor.onView(Component.class, view -> {
            Screens.all(view, MomentField.class).getFirst().setValue(LocalDateTime.of(2020, 1, 1, 0, 0));
            return view;
        });

        assertThat(instructor.text()).contains("before the due date of 7 assignments");
    }

    @Test
    void aSecondTabCreatesNothingTwice() {
        SimulatedBrowser second = newInstructor().open(teach("assignments/new?course"));
        assignCourse();

        assertThat(second.press(createButton()).text()).contains("No assignment was created.", "already assigned");
        assertThat(stored()).hasSameSizeAs(withExam);
        assertThat(second.open(teach("assignments/new?course")).text())
                .contains("The core course is already assigned.");
    }

    @Test
    void aLearnerSeesTheNextUnitAndTheTourAndCanStillPractice() {
        assignCourse();
        SimulatedBrowser learner = newLearner("Ann");

        assertThat(learner.texts(".your-assignments ul").getFirst())
                .containsSubsequence("Unit 2 lab", "Unit 2 incident")
                .doesNotContain("Unit 3");
        assertThat(learner.texts(".your-assignments summary").getFirst())
                .contains(course.size() - 2 + " to do", "1 upcoming");
        assertThat(learner.attributes(".tour-link a", "href")).containsExactly("/?intro");

        learner.press(
                learner.attributes(".your-assignments button", "aria-label").get(1));
        assertThat(learner.path()).startsWith("/bench/");
        // With the assigned incident still open:
        assertThat(learner.open("/?lab=incidents-all-standard").path()).startsWith("/bench/");
        String laterIncident = course.stream()
                .filter(id -> id.startsWith(CourseUnit.INCIDENT_PREFIX))
                .toList()
                .getLast();
        assertThat(learner.open("/?lab=" + laterIncident)
                        .press("Practice without a grade")
                        .path())
                .startsWith("/bench/");
    }

    @Test
    void severalAssignmentsAreReleasedTogetherFromTheGradebookOrFromOneOfThem() {
        SimulatedBrowser instructor = assignCourse();
        // Practice is released from the start.
        asInstructor(
                beans,
                () -> stored().stream()
                        .filter(Assignment::isPractice)
                        .map(one -> beans.getBean(Gradebook.class).takeBackRelease(one.id(), "To release them again."))
                        .toList());
        List<Assignment> all = stored();

        instructor.open(teach("assignments/" + all.getFirst().id().value())).press("Release grades…");
        instructor.selectOption(all.get(1).title()).press("Release grades for 2 assignments");
        assertThat(stored().stream().filter(Assignment::isReleased).map(Assignment::id))
                .containsExactly(all.get(0).id(), all.get(1).id());

        instructor.open(teach("grades")).press("Release grades…").press("Release grades");
        assertThat(instructor.text()).contains("Select at least one assignment.");
        instructor.press("Select all").press("Release grades for " + (all.size() - 2) + " assignments");
        assertThat(stored()).allMatch(Assignment::isReleased);
        assertThat(instructor.texts("button")).doesNotContain("Release grades…");
    }

    private SimulatedBrowser newInstructor() {
        String name = "Instructor " + INSTRUCTORS.incrementAndGet();
        beans.getBean(StaffTable.class)
                .setRole(classId(), InstructorFixture.add(beans, name).id(), StaffRole.INSTRUCTOR);
        return newBrowser()
                .open("/sign-in?way=password")
                .fill("Name", name)
                .fill("Password", InstructorFixture.PASSWORD)
                .press("Sign in");
    }

    private SimulatedBrowser assignCourse() {
        return newInstructor().open(teach("assignments/new?course")).press(createButton());
    }

    private String createButton() {
        return "Create " + withExam.size() + " assignments";
    }

    private void followLink(SimulatedBrowser browser, String text) {
        List<String> links = browser.texts("a");
        assertThat(links).contains(text);
        browser.follow(browser.attributes("a", "href").get(links.indexOf(text)));
        clicks++;
    }

    private String teach(String page) {
        return "/teach/" + classId().value() + "/" + page;
    }

    private List<Assignment> stored() {
        return beans.getBean(AssignmentTables.class).of(classId());
    }
}
