package io.faultline.ui.admission;

import com.vaadin.flow.component.ComponentUtil;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.HasErrorParameter;
import com.vaadin.flow.router.Location;
import com.vaadin.flow.server.ServiceInitEvent;
import com.vaadin.flow.server.VaadinRequest;
import com.vaadin.flow.server.VaadinRequestInterceptor;
import com.vaadin.flow.server.VaadinResponse;
import com.vaadin.flow.server.VaadinServiceInitListener;
import com.vaadin.flow.server.VaadinSession;
import com.vaadin.flow.spring.annotation.SpringComponent;
import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkPermit;
import io.faultline.coordination.gate.WorkRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Admits each navigation, and builds only as many pages at once as the gate has slots.
///
/// When an exam begins or a server fails, a whole class loads its lab in the same second. Built all at once on a
/// server that has just started, the pages repeat each other's one-time work and starve the JIT compiler.
@SpringComponent
final class NavigationAdmission implements VaadinServiceInitListener, VaadinRequestInterceptor {
    private static final long serialVersionUID = 1L;
    /// A slower page, such as one with a long replay, continues without its slot.
    private static final long SLOT_SECONDS = 5;

    /// Has no value outside a request.
    private static final ThreadLocal<@Nullable RequestState> CURRENT_REQUEST = new ThreadLocal<>();
    private final transient PageAdmission admission;
    private final transient WorkGate gate;

    private static final class RequestState {
        final CompletableFuture<Boolean> ended = new CompletableFuture<>();
        boolean admitted;
    }

    NavigationAdmission(PageAdmission admission, WorkGate gate) {
        this.admission = admission;
        this.gate = gate;
    }

    @Override
    public void serviceInit(ServiceInitEvent service) {
        service.addVaadinRequestInterceptor(this);
        service.getSource().addUIInitListener(init -> {
            ComponentUtil.setData(init.getUI(), PageAdmission.class, admission);
            init.getUI().addBeforeEnterListener(this::beforeEnter);
        });
    }

    private void beforeEnter(BeforeEnterEvent event) {
        Class<?> target = event.getNavigationTarget();
        Location location = event.getLocation();
        PageType type = admission.typeOf(location.getPath(), location.getQueryParameters());
        var shown = event.getUI().getInternals().getActiveRouterTargetsChain();
        // Another step of the advisor or of a workshop is not a new page.
        boolean samePage = type != PageType.PRACTICE && shown.stream().anyMatch(target::isInstance);
        if (!samePage && !HasErrorParameter.class.isAssignableFrom(target)) {
            try {
                enter(type, shown.isEmpty());
            } catch (ServerBusyException busy) {
                event.rerouteToError(busy, ServerBusyException.MESSAGE);
            }
        }
    }

    /// Admits the request of this thread once, however often it is forwarded.
    ///
    /// @param pageLoad whether [BusyPageFilter] has already counted the page
    void enter(PageType type, boolean pageLoad) {
        RequestState state = CURRENT_REQUEST.get();
        if (state != null && state.admitted) {
            return;
        }
        WorkRequest request = admission.requestFor(type);
        if (pageLoad) {
            gate.requireCapacity(request);
        } else {
            admission.admit(request);
        }
        if (state != null && type.needsSlot()) {
            // Before the wait, in which this thread can run updates of the session that navigate too.
            state.admitted = true;
            WorkPermit permit = PageWait.forSlot(listener -> gate.enter(request, listener));
            var _ = state.ended
                    .completeOnTimeout(false, SLOT_SECONDS, TimeUnit.SECONDS)
                    .thenRun(permit::close);
        }
    }

    @Override
    public void requestStart(@Nullable VaadinRequest request, @Nullable VaadinResponse response) {
        release();
        CURRENT_REQUEST.set(new RequestState());
    }

    @Override
    public void handleException(VaadinRequest request, VaadinResponse response, VaadinSession session, Exception t) {}

    @Override
    public void requestEnd(
            @Nullable VaadinRequest request, @Nullable VaadinResponse response, @Nullable VaadinSession session) {
        release();
    }

    private void release() {
        RequestState state = CURRENT_REQUEST.get();
        if (state != null) {
            state.ended.complete(true);
        }
        CURRENT_REQUEST.remove();
    }
}
