package io.faultline.ui.admission;

import com.vaadin.flow.component.ComponentUtil;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.router.QueryParameters;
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
import io.faultline.course.exams.ExamJoinLinks;
import io.faultline.course.exams.SignInQueue;
import io.faultline.workbench.ServerLoad;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.springframework.dao.DataAccessException;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/// Gives the current visitor's pages and sign-ins an owner and a priority, and asks the [WorkGate] for them.
@SpringComponent
public final class PageAdmission implements SignInQueue {
    private static final String STEPS_LEFT = PageAdmission.class.getName() + ".stepsLeft";
    /// Enough to get from the start page through joining to a lab.
    private static final int STEPS_PER_VISITOR = 5;

    private final ExamJoinLinks links;
    private final WorkGate gate;
    private final ServerLoad load;
    private final CurrentExams exams;
    private final CurrentPerson current;

    PageAdmission(WorkGate gate, ServerLoad load, CurrentExams exams, CurrentPerson current, ExamJoinLinks links) {
        this.links = links;
        this.gate = gate;
        this.load = load;
        this.exams = exams;
        this.current = current;
    }

    /// Refuses a guest or a practice attempt during overload. A button calls this before it creates one, because the
    /// page that follows is then admitted as an open attempt.
    public static void requireCapacityForPractice() {
        UI ui = UI.getCurrent();
        PageAdmission admission = ui == null ? null : ComponentUtil.getData(ui, PageAdmission.class);
        if (admission != null) {
            admission.gate.requireCapacity(admission.requestFor(PageType.PRACTICE));
        }
    }

    PageType typeOf(String path, QueryParameters query) {
        Set<String> names = query.getParameters().keySet();
        Optional<String> code = query.getSingleParameter("code");
        if (!path.equals("join") || code.isEmpty() || names.contains("way")) {
            return PageType.of(path, names);
        }
        try {
            return links.leadsToExam(code.get()) ? PageType.EXAM_JOIN_LINK : PageType.JOIN_LINK;
        } catch (DataAccessException outage) {
            return PageType.SIGN_IN;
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
                && (gate.countUnfinished(kind) >= kind.limits().waiting() || !keepsPace())) {
            throw gate.refuse(kind);
        }
    }

    /// An admitted visitor gets several steps. Otherwise a crowd would use up all admissions on its first page.
    private boolean keepsPace() {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        if (request == null || !load.isExamRunning()) {
            return true;
        }
        if (request.getAttribute(STEPS_LEFT, RequestAttributes.SCOPE_SESSION) instanceof AtomicInteger steps
                && steps.getAndDecrement() > 0) {
            return true;
        }
        boolean admitted = load.tryAdmitVisitor();
        if (admitted) {
            request.setAttribute(STEPS_LEFT, new AtomicInteger(STEPS_PER_VISITOR), RequestAttributes.SCOPE_SESSION);
        }
        return admitted;
    }

    @Override
    public <T> T run(ClassId into, boolean newAccount, Supplier<T> signIn) {
        WorkPriority ordinary = newAccount ? WorkPriority.NEW_WORK : WorkPriority.OPEN_ATTEMPT;
        var request = WorkRequest.of(WorkKind.SIGN_IN, owner())
                .withPriority(exams.existIn(into) ? WorkPriority.EXAM : ordinary);
        admit(request);
        try (var _ = PageWait.forSlot(listener -> gate.enterThrottled(request, listener))) {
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
            case EXAM_JOIN_LINK -> WorkPriority.EXAM;
            case JOIN_LINK, START, PRACTICE, OTHER -> WorkPriority.NEW_WORK;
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
