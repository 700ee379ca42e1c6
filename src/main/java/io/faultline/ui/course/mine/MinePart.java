package io.faultline.ui.course.mine;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.spring.annotation.SpringComponent;
import io.faultline.course.assignments.MyAssignment;
import io.faultline.course.assignments.MyAttempt;
import io.faultline.lab.Mode;
import io.faultline.ui.shell.AssignedLabs;
import io.faultline.ui.shell.FirstPagePart;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Task;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Puts a learner's assignments on the first page.
@SpringComponent
class MinePart implements FirstPagePart, AssignedLabs {

    private final MineServices services;
    private final InstantSource clock;

    MinePart(MineServices services, InstantSource clock) {
        this.services = services;
        this.clock = clock;
    }

    @Override
    public Optional<Component> forVisitor(boolean primary) {
        var mine = services.assignments().mine();
        return mine.isEmpty()
                ? Optional.empty()
                : Optional.of(new YourAssignments(mine, services, LocalTimes.ofBrowser(), clock.instant(), primary));
    }

    @Override
    public Set<String> open() {
        var times = LocalTimes.ofBrowser();
        return services.assignments().mine().stream()
                .flatMap(given -> given.withLabs().stream())
                .filter(given ->
                        MineState.of(given, times, clock.instant()).act().isPresent())
                .map(MyAssignment::lab)
                .collect(Collectors.toSet());
    }

    @Override
    public List<Pending> pending() {
        return AssignmentAgenda.of(
                        services.assignments().mine(), services.labs().course(), clock.instant())
                .toDo()
                .stream()
                .flatMap(given -> given.withLabs().stream())
                .map(given -> new Pending(new Task.OfLab(given.lab()), given.mode() == Mode.EXAM))
                .toList();
    }

    @Override
    public Set<AttemptId> released() {
        return services.assignments().mine().stream()
                .filter(MyAssignment::released)
                .flatMap(given -> given.tried().stream())
                .map(MyAttempt::id)
                .collect(Collectors.toSet());
    }

    @Override
    public Component assignmentsOf(String labId) {
        var mine = services.assignments().mine().stream()
                .filter(given ->
                        given.withLabs().stream().anyMatch(part -> part.lab().equals(labId)))
                .toList();
        return new YourAssignments(mine, services, LocalTimes.ofBrowser(), clock.instant(), true);
    }
}
