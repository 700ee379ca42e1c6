package io.faultline.ui.course.assignments;

import io.faultline.course.Assignments;
import io.faultline.course.classes.ClassId;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.course.CoursePlan;
import io.faultline.lab.course.CourseUnit;
import io.faultline.workbench.library.Labs;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Everything that can be assigned in a class: the units of the course, then the other labs by section, then the
/// other incidents.
///
/// @param finalExam the parts of the final exam, if the course has one
record CourseOutline(List<Group> groups, List<Lab> finalExam) {

    private static final List<Mode> MOST_HELP_FIRST = List.of(Mode.GUIDED, Mode.ASSISTED, Mode.CHALLENGE);

    record Group(String title, List<Item> items) {}

    /// A lab or an incident series.
    ///
    /// @param label its name within its group
    /// @param title the title of its assignment
    /// @param unit the unit whose lab or incident it is; empty for everything outside the core course
    record Item(Lab lab, String label, String title, Optional<CourseUnit> unit) {

        /// Returns the wanted mode, or else the nearest with less help, or else with more. Never returns Exam.
        Optional<Mode> modeFor(Mode wanted) {
            return Stream.concat(
                            MOST_HELP_FIRST.stream().dropWhile(mode -> mode != wanted),
                            MOST_HELP_FIRST.reversed().stream())
                    .filter(lab.modes()::contains)
                    .findFirst();
        }

        boolean sharesDateWith(Item other) {
            return unit.isPresent() && unit.equals(other.unit);
        }
    }

    static CourseOutline of(Labs labs, ClassId classId) {
        CourseOutline outline = of(
                labs.course(),
                Stream.concat(labs.offeredToClass(classId.value()).stream(), labs.incidentSeries().stream())
                        .toList(),
                labs::sectionOf);
        return new CourseOutline(outline.groups(), labs.finalExam());
    }

    /// Groups labs and incident series.
    ///
    /// @param sectionOf returns the catalog section for the ID of a lab, or an empty text
    static CourseOutline of(CoursePlan course, List<Lab> offered, Function<String, String> sectionOf) {
        Map<String, Lab> remaining = new LinkedHashMap<>();
        offered.forEach(lab -> remaining.put(lab.id(), lab));
        Function<String, Optional<Lab>> take = id -> Optional.ofNullable(remaining.remove(id));
        List<Group> groups = new ArrayList<>();
        for (CourseUnit unit : course.units()) {
            List<Item> items = new ArrayList<>();
            unit.lab().flatMap(take).ifPresent(lab -> items.add(core(unit, lab, titleOf(lab), "lab: " + titleOf(lab))));
            unit.incidentId()
                    .flatMap(take)
                    .ifPresent(lab -> items.add(
                            core(unit, lab, "Incident: " + unit.incidentTitle(), "incident: " + unit.incidentTitle())));
            unit.practice().forEach(id -> take.apply(id).ifPresent(lab -> items.add(other(lab))));
            if (!items.isEmpty()) {
                groups.add(new Group("Unit " + unit.number() + ": " + unit.title(), List.copyOf(items)));
            }
        }
        Map<String, List<Item>> sections = new LinkedHashMap<>();
        for (Lab lab : remaining.values()) {
            String section = lab.isIncident() ? "Incidents by topic" : sectionOf.apply(lab.id());
            sections.computeIfAbsent(section.isEmpty() ? "Other labs" : section, _ -> new ArrayList<>())
                    .add(other(lab));
        }
        sections.forEach((title, items) -> groups.add(new Group(title, List.copyOf(items))));
        return new CourseOutline(List.copyOf(groups), List.of());
    }

    private static Item core(CourseUnit unit, Lab lab, String label, String name) {
        String title = "Unit " + unit.number() + " " + name;
        return new Item(lab, label, title.length() > Assignments.LONGEST_TITLE ? label : title, Optional.of(unit));
    }

    private static Item other(Lab lab) {
        return new Item(lab, titleOf(lab), titleOf(lab), Optional.empty());
    }

    private static String titleOf(Lab lab) {
        return lab.isIncident() ? lab.title() : lab.variant(1).text(lab.title());
    }

    List<Item> items() {
        return groups.stream().flatMap(group -> group.items().stream()).toList();
    }

    boolean hasCoreCourse() {
        return items().stream().anyMatch(item -> item.unit().isPresent());
    }
}
