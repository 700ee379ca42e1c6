package io.faultline.ui.lab;

import com.vaadin.flow.server.ServiceInitEvent;
import com.vaadin.flow.server.VaadinRequest;
import com.vaadin.flow.server.VaadinRequestInterceptor;
import com.vaadin.flow.server.VaadinResponse;
import com.vaadin.flow.server.VaadinServiceInitListener;
import com.vaadin.flow.server.VaadinSession;
import com.vaadin.flow.spring.annotation.SpringComponent;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Builds only as many lab pages at once as there are cores, in the order of their requests.
///
/// When an exam begins or a server fails, a whole class loads its lab in the same second. Built all at once on a
/// server that has just started, the pages repeat each other's one-time work and starve the JIT compiler.
@SpringComponent
final class LabPageAdmission implements VaadinServiceInitListener, VaadinRequestInterceptor {
    private static final long serialVersionUID = 1L;

    /// Marks the lab page. If this listener named its class, Vaadin would load the lab's scripts on every page.
    interface Limited {}

    /// Whether the request of this thread has a permit; no value outside a request.
    private final transient ThreadLocal<@Nullable Boolean> admitted = new ThreadLocal<>();

    private final Semaphore permits;
    private final Duration longestWait;

    LabPageAdmission() {
        this(Math.max(2, Runtime.getRuntime().availableProcessors()), Duration.ofSeconds(10));
    }

    /// Creates it with other limits.
    ///
    /// @param longestWait after this time a page is built without a permit, so slow pages cannot block the others
    LabPageAdmission(int pagesAtOnce, Duration longestWait) {
        this.permits = new Semaphore(pagesAtOnce, true);
        this.longestWait = longestWait;
    }

    @Override
    public void serviceInit(ServiceInitEvent service) {
        service.addVaadinRequestInterceptor(this);
        service.getSource()
                .addUIInitListener(init -> init.getUI().addBeforeEnterListener(navigation -> {
                    if (Limited.class.isAssignableFrom(navigation.getNavigationTarget())) {
                        var _ = admit();
                    }
                }));
    }

    /// Waits for a permit, which the request keeps until it ends, and returns whether it has one.
    boolean admit() {
        if (Boolean.FALSE.equals(admitted.get())) {
            try {
                admitted.set(permits.tryAcquire(longestWait.toNanos(), TimeUnit.NANOSECONDS));
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
        }
        return Boolean.TRUE.equals(admitted.get());
    }

    @Override
    public void requestStart(@Nullable VaadinRequest request, @Nullable VaadinResponse response) {
        release();
        admitted.set(false);
    }

    @Override
    public void handleException(VaadinRequest request, VaadinResponse response, VaadinSession session, Exception t) {}

    @Override
    public void requestEnd(
            @Nullable VaadinRequest request, @Nullable VaadinResponse response, @Nullable VaadinSession session) {
        release();
    }

    private void release() {
        if (Boolean.TRUE.equals(admitted.get())) {
            permits.release();
        }
        admitted.remove();
    }
}
