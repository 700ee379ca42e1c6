package io.faultline.ui.shell;

import com.vaadin.flow.component.ComponentUtil;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.server.ServiceInitEvent;
import com.vaadin.flow.server.VaadinServiceInitListener;
import com.vaadin.flow.spring.annotation.SpringComponent;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.RestrictedException;
import io.faultline.workbench.model.Restrictions;
import io.faultline.workbench.model.Subscription;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/// Closes the pages that an exam withholds: the advisor with its what-if pages, the workshops, the environments, the
/// simulation notes, the glossary and the rule catalog, and any page that was already open when the restriction began.
@SpringComponent
public final class PageGuard implements VaadinServiceInitListener {

    private static final long serialVersionUID = 1L;
    private static final List<String> ADVISOR_PACKAGES =
            List.of("io.faultline.ui.advisor", "io.faultline.ui.whatif", "io.faultline.ui.workshop");
    private static final List<String> REFERENCE_PACKAGES =
            List.of("io.faultline.ui.ledger", "io.faultline.ui.glossary", "io.faultline.ui.rules");
    private static final String ENVIRONMENTS_PACKAGE = "io.faultline.ui.builder";

    private final transient Workbench workbench;
    private final transient Visitor visitor;

    PageGuard(Workbench workbench, Visitor visitor) {
        this.workbench = workbench;
        this.visitor = visitor;
    }

    @Override
    public void serviceInit(ServiceInitEvent service) {
        service.getSource().addUIInitListener(init -> {
            UI ui = init.getUI();
            ui.addBeforeEnterListener(this::beforeEnter);
            ui.addDetachListener(_ -> stopWatching(ui));
        });
    }

    private void beforeEnter(BeforeEnterEvent event) {
        stopWatching(event.getUI());
        String target = event.getNavigationTarget().getPackageName();
        if (ADVISOR_PACKAGES.stream().anyMatch(target::startsWith)) {
            guard(event, Restrictions::advisor);
        } else if (target.startsWith(ENVIRONMENTS_PACKAGE)) {
            guard(event, Restrictions::sandbox);
        } else if (REFERENCE_PACKAGES.contains(target)) {
            guard(event, Restrictions::references);
        }
    }

    private void guard(BeforeEnterEvent event, Function<Restrictions, Optional<String>> restriction) {
        if (visitor.isIn() && !visitor.teaches()) {
            restriction
                    .apply(workbench.restrictions())
                    .ifPresentOrElse(
                            reason -> event.rerouteToError(new RestrictedException(reason), reason),
                            () -> closeWhen(event.getUI(), workbench, restriction));
        }
    }

    /// Reloads the page that is being entered as soon as there is a reason to refuse it.
    public static void closeWhen(UI ui, Workbench workbench, Function<Restrictions, Optional<String>> reason) {
        stopWatching(ui);
        var closing = new AtomicBoolean();
        Subscription watch = workbench.watchRestrictions(restrictions -> {
            if (reason.apply(restrictions).isPresent() && closing.compareAndSet(false, true)) {
                Later.show(ui, CompletableFuture.completedFuture(ui), PageGuard::close);
            }
        });
        ComponentUtil.setData(ui, Subscription.class, watch);
    }

    /// Disabled first, so that a browser that ignores the reload can do nothing more.
    private static void close(UI ui) {
        stopWatching(ui);
        ui.setEnabled(false);
        ui.getPage().reload();
    }

    private static void stopWatching(UI ui) {
        Subscription watch = ComponentUtil.getData(ui, Subscription.class);
        if (watch != null) {
            watch.close();
            ComponentUtil.setData(ui, Subscription.class, null);
        }
    }
}
