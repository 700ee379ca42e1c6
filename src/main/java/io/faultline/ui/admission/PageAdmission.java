package io.faultline.ui.admission;

import com.vaadin.flow.component.ComponentUtil;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.server.VaadinSession;
import com.vaadin.flow.spring.annotation.SpringComponent;
import io.faultline.account.CurrentPerson;
import io.faultline.account.person.Person;
import io.faultline.account.person.Role;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.coordination.gate.WorkOwner;
import io.faultline.coordination.gate.WorkPriority;
import io.faultline.coordination.gate.WorkRequest;
import io.faultline.course.classes.ClassId;
import io.faultline.course.exams.CurrentExams;
import io.faultline.course.exams.SignInQueue;
import io.faultline.workbench.ServerLoad;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.dao.DataAccessException;

/// Gives the current visitor's pages and sign-ins an owner and a priority, and asks the [WorkGate] for them.
@SpringComponent
public final class PageAdmission implements SignInQueue {
    private final WorkGate gate;
    private final ServerLoad load;
    private final CurrentExams exams;
    private final CurrentPerson current;

    PageAdmission(WorkGate gate, ServerLoad load, CurrentExams exams, CurrentPerson current) {
        this.gate = gate;
        this.load = load;
        this.exams = exams;
        this.current = current;
    }

    /// Refuses a guest or a practice attempt during overload. A button calls this before it creates one, because the
    /// page
    /// that follows is then admitted as an open attempt.
    public static void requireRoomForPractice() {
        UI ui = UI.getCurrent();
        PageAdmission admission = ui == null ? null : ComponentUtil.getData(ui, PageAdmission.class);
        if (admission != null) {
            admission.gate.requireCapacity(admission.requestFor(PageType.PRACTICE));
        }
    }

    WorkRequest requestFor(PageType type) {
        return WorkRequest.of(WorkKind.PAGE, owner()).withPriority(priorityOf(type));
    }

    /// Refuses a request that has just arrived if there is no room for it. It never waits.
    void admit(WorkRequest request) {
        gate.requireCapacity(request);
        WorkKind kind = request.kind();
        if (request.priority() == WorkPriority.NEW_WORK
                && (gate.countUnfinished(kind) >= kind.limits().waiting() || !load.tryLoadPage())) {
            throw gate.refuse(kind);
        }
    }

    @Override
    public <T> T run(ClassId into, boolean newAccount, Supplier<T> signIn) {
        WorkPriority ordinary = newAccount ? WorkPriority.NEW_WORK : WorkPriority.OPEN_ATTEMPT;
        var request = WorkRequest.of(WorkKind.SIGN_IN, owner())
                .withPriority(exams.existIn(into) ? WorkPriority.EXAM : ordinary);
        admit(request);
        try (var _ = gate.enter(request)) {
            return signIn.get();
        }
    }

    private WorkPriority priorityOf(PageType type) {
        try {
            if (type != PageType.PRACTICE
                    && current.get().filter(person -> hasExam(person, type)).isPresent()) {
                return WorkPriority.EXAM;
            }
        } catch (DataAccessException outage) {
            // The page reports the outage itself.
            return WorkPriority.OPEN_ATTEMPT;
        }
        return switch (type) {
            case SIGN_IN, ATTEMPT, TEACHING -> WorkPriority.OPEN_ATTEMPT;
            case START, PRACTICE, OTHER -> WorkPriority.NEW_WORK;
        };
    }

    /// An open-book exam can need any page, and its supervisor only those of the class.
    private boolean hasExam(Person person, PageType type) {
        return person.role() == Role.INSTRUCTOR
                ? type != PageType.OTHER && exams.exist()
                : person.role() == Role.LEARNER && exams.existFor(person.id());
    }

    private WorkOwner owner() {
        return current.get()
                .map(person -> WorkOwner.account(person.id()))
                .or(() -> Optional.ofNullable(VaadinSession.getCurrent())
                        .map(session -> WorkOwner.session(session.getPushId())))
                .orElse(WorkOwner.SERVER);
    }
}
