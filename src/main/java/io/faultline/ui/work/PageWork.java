package io.faultline.ui.work;

import com.vaadin.flow.component.ComponentUtil;
import com.vaadin.flow.component.UI;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.coordination.gate.WorkOwner;
import io.faultline.coordination.gate.WorkPriority;
import io.faultline.coordination.gate.WorkRequest;

/// Gives the components of the current page the server's gate, and requests in the name of the browser session.
public final class PageWork {

    private PageWork() {}

    public static WorkGate gate() {
        return UI.getCurrent().getSession().getService().getInstantiator().getOrCreate(WorkGate.class);
    }

    public static WorkOwner owner() {
        return WorkOwner.session(UI.getCurrent().getSession().getSession().getId());
    }

    /// Returns a request for new work.
    public static WorkRequest request(WorkKind kind) {
        return WorkRequest.of(kind, owner());
    }

    /// Returns a request for work that the answer to a scenario assignment depends on.
    public static WorkRequest advisorRequest(WorkKind kind) {
        WorkPriority priority = ComponentUtil.getData(UI.getCurrent(), WorkPriority.class);
        return priority == null ? request(kind) : request(kind).withPriority(priority);
    }

    /// Sets the priority of [#advisorRequest] in this browser tab.
    public static void setAdvisorPriority(WorkPriority priority) {
        ComponentUtil.setData(UI.getCurrent(), WorkPriority.class, priority);
    }
}
