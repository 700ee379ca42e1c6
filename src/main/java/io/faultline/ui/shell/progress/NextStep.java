package io.faultline.ui.shell.progress;

import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.course.CoursePlan;
import io.faultline.lab.course.CourseUnit;
import io.faultline.ui.shell.Wish;
import io.faultline.workbench.TourProgress;
import io.faultline.workbench.library.Labs;
import io.faultline.workbench.library.LearningPath;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The link that leads on from a result.
public record NextStep(String label, String path) {

    /// Follows a part of a final exam that is not the last.
    public static final NextStep NEXT_PART = new NextStep("Continue the final exam", "/");

    /// Returns the link to another lab of the catalog.
    public static NextStep toLab(LearningPath.Item item) {
        return new NextStep("Next lab: " + item.title(), "/?lab=" + item.lab().id());
    }

    /// Returns what follows a unit's lab or incident in the course; empty for any other lab.
    public static Optional<NextStep> inCourse(Labs labs, String labId) {
        CoursePlan plan = labs.course();
        return plan.unitOf(labId).map(unit -> {
            List<Lab> offered = Stream.concat(labs.offered().stream(), labs.incidentSeries().stream())
                    .toList();
            return find(offered, unit.incidentId().filter(id -> !id.equals(labId)))
                    .map(series -> new NextStep("Next: solve an incident", startPath(series)))
                    .or(() -> plan.units().stream()
                            .skip(unit.number())
                            .flatMap(later -> toUnit(later, offered).stream())
                            .findFirst())
                    .orElse(new NextStep("View course summary", CourseSummaryView.PATH));
        });
    }

    /// Returns the path that starts a lab, in Guided mode if it has one.
    static String startPath(Lab lab) {
        boolean guided = !lab.isIncident() && lab.modes().contains(Mode.GUIDED);
        return (guided ? Wish.of(lab, Mode.GUIDED) : new Wish(lab.id(), Optional.empty())).path();
    }

    private static Optional<NextStep> toUnit(CourseUnit unit, List<Lab> offered) {
        Optional<String> path = unit.isTour()
                ? Optional.of(TourProgress.PATH)
                : find(offered, unit.lab()).map(NextStep::startPath);
        return path.map(start -> new NextStep("Next unit: " + unit.title(), start));
    }

    private static Optional<Lab> find(List<Lab> offered, Optional<String> id) {
        return id.flatMap(wanted ->
                offered.stream().filter(lab -> lab.id().equals(wanted)).findFirst());
    }
}
