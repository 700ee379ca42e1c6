package io.faultline.ui.course;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.NotFoundException;
import com.vaadin.flow.spring.annotation.SpringComponent;
import io.faultline.course.Assignments;
import io.faultline.course.administration.Courses;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.ClassPermissionException;
import io.faultline.course.classes.CourseClass;
import java.util.List;
import java.util.Optional;

/// Reads what an address of the desk names. Whatever is not the instructor's own does not exist.
@SpringComponent
public final class Desk {

    /// How the parameters of the routes are called, and what they look like.
    public static final String CLASS = "class";

    public static final String ASSIGNMENT = "assignment";
    public static final String NUMBER = "([1-9][0-9]{0,17})";
    public static final String TEACH = "teach";
    public static final String OF_CLASS = TEACH + "/:" + CLASS + NUMBER;

    private final Courses courses;
    private final Assignments assignments;

    Desk(Courses courses, Assignments assignments) {
        this.courses = courses;
        this.assignments = assignments;
    }

    /// The class that is named; without a name the youngest that is open, and if none is, the first.
    public Optional<CourseClass> find(BeforeEnterEvent event) {
        var classes = courses.classes();
        var named = number(event, CLASS);
        return named.isPresent()
                ? Optional.of(classes.stream()
                        .filter(one -> one.id().value() == named.get())
                        .findFirst()
                        .orElseThrow(NotFoundException::new))
                : preferred(classes);
    }

    public CourseClass classAt(BeforeEnterEvent event) {
        return find(event).orElseThrow(NotFoundException::new);
    }

    /// Returns whether the caller has a permission in a class. Pages hide the controls that would be refused.
    public boolean allows(CourseClass one, ClassPermission permission) {
        return courses.access(one.id()).allows(permission);
    }

    /// Refuses a page whose [RequiresPermission] the caller does not have in a class.
    void requirePermission(CourseClass one, Class<?> page) {
        var required = page.getAnnotation(RequiresPermission.class);
        var access = courses.access(one.id());
        if (required != null && !access.allows(required.value())) {
            throw new ClassPermissionException(access, required.value());
        }
    }

    /// The assignment with a lab that is named; empty when none is.
    public Optional<Assignment> assignmentAt(BeforeEnterEvent event, CourseClass one) {
        return partOrWholeAt(event, one).filter(given -> !given.isFinalExam());
    }

    /// Returns the assignment that is named, which may be a final exam or one of its parts.
    public Optional<Assignment> partOrWholeAt(BeforeEnterEvent event, CourseClass one) {
        return number(event, ASSIGNMENT)
                .map(wanted -> assignments.withParts(one.id()).stream()
                        .filter(given -> given.id().value() == wanted)
                        .findFirst()
                        .orElseThrow(NotFoundException::new));
    }

    public static Optional<Long> number(BeforeEnterEvent event, String parameter) {
        return event.getRouteParameters().get(parameter).map(Long::valueOf);
    }

    /// `/teach/3/assignments/7`.
    public static String path(CourseClass one, String page, Object... below) {
        var path = new StringBuilder("/" + TEACH + "/" + one.id().value());
        if (!page.isEmpty()) {
            path.append('/').append(page);
        }
        for (var part : below) {
            path.append('/').append(part instanceof AssignmentId id ? String.valueOf(id.value()) : part);
        }
        return path.toString();
    }

    /// Goes there without loading the page anew.
    public static void go(String path) {
        UI.getCurrent().navigate(path.substring(1));
    }

    /// Shows the page that is open once more, with what is true now.
    public static void again() {
        UI.getCurrent().refreshCurrentRoute(true);
    }

    private static Optional<CourseClass> preferred(List<CourseClass> classes) {
        return classes.stream()
                .filter(CourseClass::isOpen)
                .reduce((_, later) -> later)
                .or(() -> classes.stream().findFirst());
    }
}
